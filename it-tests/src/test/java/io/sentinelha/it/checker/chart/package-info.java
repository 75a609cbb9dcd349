/**
 * The check of a release's life: the Helm chart's own scripts, run without a cluster.
 *
 * <p>{@code LifeSchedule} lists what a seed draws. {@code LifeRun} requires that the group returns
 * without an operator, with every write and its role, and that no pod lowers its recorded epoch.
 */
@NullMarked
package io.sentinelha.it.checker.chart;

import org.jspecify.annotations.NullMarked;
