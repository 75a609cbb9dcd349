/** The string commands, including bitmaps and HyperLogLogs. */
@NullMarked
package io.sentinelha.server.command.string;

import org.jspecify.annotations.NullMarked;
