/**
 * Forecasts the failure of a master or a zone by running a copy of the engine in simulated time,
 * and judges whether a server could stop.
 *
 * <p>It does no I/O and uses only the engine's public API. Package {@code command} calls it from
 * any thread.
 */
@NullMarked
package io.sentinelha.core.whatif;

import org.jspecify.annotations.NullMarked;
