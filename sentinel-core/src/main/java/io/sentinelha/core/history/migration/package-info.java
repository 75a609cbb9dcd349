/** Reads the formats in which earlier releases have saved the history. */
@NullMarked
package io.sentinelha.core.history.migration;

import org.jspecify.annotations.NullMarked;
