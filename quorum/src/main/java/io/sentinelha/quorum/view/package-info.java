/**
 * The failover protocol of a lossless group: the view change of Viewstamped Replication, with
 * supervisors as the source of epochs. {@link io.sentinelha.quorum.view.ServerState} holds the
 * rules of a data server and {@link io.sentinelha.quorum.view.ViewChange} those of the leader.
 * Everything is an immutable value, and no rule depends on time.
 *
 * <p>The data server, the supervisor's engine and the simulation all call this code. The argument
 * for its safety is in docs/failover-protocol.md.
 */
@NullMarked
package io.sentinelha.quorum.view;

import org.jspecify.annotations.NullMarked;
