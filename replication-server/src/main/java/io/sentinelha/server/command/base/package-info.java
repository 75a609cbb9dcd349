/** Argument parsing and reply helpers that several command families share. */
@NullMarked
package io.sentinelha.server.command.base;

import org.jspecify.annotations.NullMarked;
