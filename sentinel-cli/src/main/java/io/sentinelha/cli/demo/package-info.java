/** The {@code demo} command, which runs a failover on the local machine. */
@NullMarked
package io.sentinelha.cli.demo;

import org.jspecify.annotations.NullMarked;
