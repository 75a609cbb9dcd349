/**
 * The comparison with redis-sentinel: {@link io.sentinelha.it.checker.compare.ScenarioGenerator}
 * draws a scenario, {@link io.sentinelha.it.checker.compare.ScenarioRun} runs it once under each
 * kind of supervisor, and {@link io.sentinelha.it.checker.compare.ComparisonVerdict} compares the
 * results. All processes run on the loopback address, so any user can run it.
 */
@NullMarked
package io.sentinelha.it.checker.compare;

import org.jspecify.annotations.NullMarked;
