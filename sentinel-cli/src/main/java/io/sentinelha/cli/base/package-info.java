/** What all commands share: asking a supervisor, printing, and failing with a status. */
@NullMarked
package io.sentinelha.cli.base;

import org.jspecify.annotations.NullMarked;
