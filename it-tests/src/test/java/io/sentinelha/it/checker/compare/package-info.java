/**
 * The comparison with redis-sentinel and the last release: {@link
 * io.sentinelha.it.checker.compare.ScenarioGenerator} draws a scenario and {@link
 * io.sentinelha.it.checker.compare.SurroundingsGenerator} its surroundings, {@link
 * io.sentinelha.it.checker.compare.ScenarioRun} runs it once under each kind of supervisor, and
 * {@link io.sentinelha.it.checker.compare.ComparisonVerdict} compares the results.
 *
 * <p>All processes run on the loopback address, in a network namespace that bin/checker makes. Each
 * run has a mock name server there, which only its supervisors use.
 *
 * <p>Half of the seeds draw one or two incidents, and the others a procedure: a template replaces
 * the supervisors' files, replicas become a new group, or a failover follows a full sync at once.
 * With surroundings, half of the seeds of incidents also become procedures, through {@code
 * LineChangeGenerator}.
 *
 * <p>Between its stages, a procedure waits until the group has settled. If it does not settle, the
 * remaining steps are left out. That also happens under redis-sentinel, for example if all its
 * processes start from a template that names a replica.
 */
@NullMarked
package io.sentinelha.it.checker.compare;

import org.jspecify.annotations.NullMarked;
