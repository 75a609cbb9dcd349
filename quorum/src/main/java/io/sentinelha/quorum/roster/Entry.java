package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * This node's way into another cluster.
 *
 * @param target whom it asks
 * @param request the command that wants it; 0 when it is not a command, or no longer waits
 * @param force whether the old cluster need not agree that it goes
 * @param phase how far it has come
 * @param until when the present phase is given up, or the command told that it takes longer
 * @param nextAt when to say it again
 * @param welcome what the other cluster has said to it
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
    /** Nothing has been promised: if there is no answer, everything is as before. */
    ASKING,
    /** The old cluster is agreeing that this node goes. */
    LEAVING,
    /** This node has pledged itself, and may be a member already. */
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

  /** Whether it waits for the other cluster, and nobody for it. */
  boolean isUnattended() {
    return phase == Phase.READY && request == 0;
  }

  Entry unattended() {
    return new Entry(target, 0, force, phase, Long.MAX_VALUE, nextAt, welcome);
  }
}
