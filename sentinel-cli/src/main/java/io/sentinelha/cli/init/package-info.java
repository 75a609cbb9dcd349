/** The {@code init} command, which writes the files of a new, secured group. */
@NullMarked
package io.sentinelha.cli.init;

import org.jspecify.annotations.NullMarked;
