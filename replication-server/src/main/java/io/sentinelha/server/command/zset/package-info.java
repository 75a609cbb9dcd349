/** The sorted set commands. */
@NullMarked
package io.sentinelha.server.command.zset;

import org.jspecify.annotations.NullMarked;
