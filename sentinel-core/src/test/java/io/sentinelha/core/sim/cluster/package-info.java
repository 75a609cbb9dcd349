/**
 * Deterministic simulation of the cluster membership protocol. Supervisors join, leave, crash and
 * are partitioned while they elect leaders. Data servers are not modelled.
 */
@NullMarked
package io.sentinelha.core.sim.cluster;

import org.jspecify.annotations.NullMarked;
