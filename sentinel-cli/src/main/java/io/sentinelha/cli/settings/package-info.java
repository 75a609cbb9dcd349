/** The commands that change settings, users and passwords in a whole group. */
@NullMarked
package io.sentinelha.cli.settings;

import org.jspecify.annotations.NullMarked;
