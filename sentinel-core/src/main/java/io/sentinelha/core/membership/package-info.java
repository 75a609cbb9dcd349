/**
 * Runs the membership state machine, {@link io.sentinelha.quorum.roster.ClusterNode}, and connects
 * it to the disk, the other members and the engine.
 */
@NullMarked
package io.sentinelha.core.membership;

import org.jspecify.annotations.NullMarked;
