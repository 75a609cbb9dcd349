package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * The progress of this node's attempt to join another cluster.
 *
 * @param request the waiting command; 0 if there is none
 * @param force whether to leave without the old cluster's agreement
 * @param until when the current phase times out
 * @param nextAt when to resend the last message
 * @param offer the other cluster's offer, once received
 */
record PendingJoin(
    NodeName target,
    long request,
    boolean force,
    Phase phase,
    long until,
    long nextAt,
    Optional<DurableClusterState.Pledge> offer) {

  enum Phase {
    /** Waiting for an offer; a timeout leaves everything unchanged. */
    ASKING,
    /** Waiting for the old cluster to remove this node. */
    LEAVING,
    /** The pledge is made, and this node may already be a member. */
    READY
  }

  PendingJoin withOffer(DurableClusterState.Pledge by) {
    return new PendingJoin(target, request, force, phase, until, nextAt, Optional.of(by));
  }

  PendingJoin at(Phase next, long end) {
    return new PendingJoin(target, request, force, next, end, 0, offer);
  }

  PendingJoin resendAt(long next) {
    return new PendingJoin(target, request, force, phase, until, next, offer);
  }

  /** Whether the join continues in the background, with no command waiting. */
  boolean isUnattended() {
    return phase == Phase.READY && request == 0;
  }

  PendingJoin unattended() {
    return new PendingJoin(target, 0, force, phase, Long.MAX_VALUE, nextAt, offer);
  }
}
