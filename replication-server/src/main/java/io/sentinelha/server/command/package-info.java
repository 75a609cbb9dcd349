/**
 * The data server's commands, grouped into {@link io.sentinelha.server.engine.CommandFamily}
 * classes. Each family's arities, flags and key positions are in a text table among the resources.
 */
@NullMarked
package io.sentinelha.server.command;

import org.jspecify.annotations.NullMarked;
