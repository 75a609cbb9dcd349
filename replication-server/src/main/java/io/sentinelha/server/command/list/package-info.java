/** The list commands. */
@NullMarked
package io.sentinelha.server.command.list;

import org.jspecify.annotations.NullMarked;
