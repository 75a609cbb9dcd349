/** Counters and latency histograms for INFO. */
@NullMarked
package io.sentinelha.resp.server.stats;

import org.jspecify.annotations.NullMarked;
