/**
 * The check of standbys. {@code StandbyScheduleGenerator} draws a source, maintenance and an
 * outcome, which {@code FirstFollow}, {@code MaintenanceSteps} and {@code OutcomeSteps} apply to
 * real processes. After each step, {@code CopyVerdict} compares both sites with the {@code
 * ClientModel}.
 *
 * <p>The standby has harmed its source if the link delays the source's shutdown, the first {@code
 * follow} costs more than one full sync, a file of the source is rewritten without need, or the
 * source does not start again.
 */
@NullMarked
package io.sentinelha.it.checker.standby;

import org.jspecify.annotations.NullMarked;
