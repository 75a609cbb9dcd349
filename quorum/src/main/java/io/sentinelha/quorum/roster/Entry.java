package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * The progress of this node's attempt to join another cluster.
 *
 * @param request the waiting command; 0 if there is none
 * @param force whether to leave without the old cluster's agreement
 * @param until when the current phase times out
 * @param nextAt when to resend the last message
 * @param welcome the other cluster's offer, once received
 */
record Entry(
    NodeName target,
    long request,
    boolean force,
    Phase phase,
    long until,
    long nextAt,
    Optional<Saved.Pledge> welcome) {

  enum Phase {
    /** Waiting for an offer; a timeout leaves everything unchanged. */
    ASKING,
    /** Waiting for the old cluster to remove this node. */
    LEAVING,
    /** The pledge is made, and this node may already be a member. */
    READY
  }

  Entry welcomed(Saved.Pledge by) {
    return new Entry(target, request, force, phase, until, nextAt, Optional.of(by));
  }

  Entry at(Phase next, long end) {
    return new Entry(target, request, force, next, end, 0, welcome);
  }

  Entry saidAt(long next) {
    return new Entry(target, request, force, phase, until, next, welcome);
  }

  /** Whether the join continues in the background, with no command waiting. */
  boolean isUnattended() {
    return phase == Phase.READY && request == 0;
  }

  Entry unattended() {
    return new Entry(target, 0, force, phase, Long.MAX_VALUE, nextAt, welcome);
  }
}
