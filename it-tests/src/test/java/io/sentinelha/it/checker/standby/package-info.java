/**
 * The check of standbys. {@code StandbyScheduleGenerator} draws a source, maintenance and an
 * outcome, which {@code FirstFollow}, {@code MaintenanceSteps} and {@code OutcomeSteps} apply to
 * real processes. After each step, {@code CopyVerdict} compares both sites with the {@code
 * ClientModel}.
 */
@NullMarked
package io.sentinelha.it.checker.standby;

import org.jspecify.annotations.NullMarked;
