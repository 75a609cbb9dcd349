/**
 * Supervisors that join, leave, crash and are cut off from each other, while they elect leaders:
 * the machine that keeps their list of members, under a virtual clock. Masters and replicas are not
 * needed for that.
 */
@NullMarked
package io.sentinelha.core.sim.cluster;

import org.jspecify.annotations.NullMarked;
