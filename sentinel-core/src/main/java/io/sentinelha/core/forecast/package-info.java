/**
 * Forecasts the failure of a master or a zone by running a copy of the engine in simulated time.
 *
 * <p>It does no I/O and uses only the engine's public API, so any thread may call it.
 */
@NullMarked
package io.sentinelha.core.forecast;

import org.jspecify.annotations.NullMarked;
