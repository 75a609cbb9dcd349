/** Writes the status document, for this supervisor or for a Redis Sentinel. */
@NullMarked
package io.sentinelha.core.status.report;

import org.jspecify.annotations.NullMarked;
