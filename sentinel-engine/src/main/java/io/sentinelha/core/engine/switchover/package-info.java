/**
 * Plans a switchover: {@link SwitchoverPlan} maps a request and a group's facts to a target or a
 * refusal. The command line, the supervisor's commands and failback all call it.
 *
 * <p>It knows only the engine's values. Package {@code engine.failover} carries the switchover out,
 * and refuses an ineligible replica whatever a request waives.
 */
@NullMarked
package io.sentinelha.core.engine.switchover;

import org.jspecify.annotations.NullMarked;
