/** The set commands. */
@NullMarked
package io.sentinelha.server.command.set;

import org.jspecify.annotations.NullMarked;
