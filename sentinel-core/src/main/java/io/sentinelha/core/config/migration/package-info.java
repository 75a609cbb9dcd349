/** Reads the formats in which earlier releases have saved the state file. */
@NullMarked
package io.sentinelha.core.config.migration;

import org.jspecify.annotations.NullMarked;
