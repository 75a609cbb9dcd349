/** One failover on this machine, from nothing. */
@NullMarked
package io.sentinelha.cli.demo;

import org.jspecify.annotations.NullMarked;
