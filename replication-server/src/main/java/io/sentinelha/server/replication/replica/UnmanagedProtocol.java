package io.sentinelha.server.replication.replica;

import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.replica.MasterLinkOwner.CloseReason;
import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * A replica's side of sync-replicas without promises: the fence, the rank, and the refusal to copy
 * a master that lost writes. It protects a server without supervisors, and a lossless group before
 * its first election. {@link RoleManager} and {@link MasterLinkManager} report what happens to the
 * role and the link.
 */
public final class UnmanagedProtocol {

  private final ReplicationContext parts;
  private final PsyncState psyncState;
  private final FenceState fence;
  private final LostWritesGuard lostWrites;

  /** Supplies the offset up to which writes were confirmed to clients. */
  private LongSupplier confirmed = () -> 0;

  private boolean wasPromoted;

  UnmanagedProtocol(ReplicationContext parts, PsyncState psyncState) {
    this.parts = parts;
    this.psyncState = psyncState;
    this.fence = new FenceState(parts.persistence());
    this.lostWrites = new LostWritesGuard(parts);
  }

  /** Sets the source of the confirmed offset, which a demoted master must not lose. */
  public void setConfirmedOffset(LongSupplier offset) {
    confirmed = offset;
  }

  /** Whether this process was promoted, as opposed to started as a master. */
  public boolean wasPromoted() {
    return wasPromoted;
  }

  public boolean isFenced() {
    return fence.isFenced();
  }

  /** The highest epoch in which this server was fenced, or 0. */
  public long fencedIn() {
    return fence.epoch();
  }

  /** On a master, starts a term if there is none, and returns its announcement for replicas. */
  public String term() {
    return parts.ranking().term(fence.epoch(), wasPromoted);
  }

  /** Whether the last handshake ended because the master lacks writes that this replica has. */
  boolean hasRefusedMaster() {
    return lostWrites.hasRefused();
  }

  /** With sync-replicas, even a fenced replica connects, to report its position. */
  boolean mayConnect() {
    return !fence.isFenced() || parts.settings().syncReplicas.value() > 0;
  }

  /** Writes nothing, because a check of the configuration calls this beside a running server. */
  void open() {
    fence.read();
  }

  /** Lifts the saved fence if this server starts as a master. */
  public void start() {
    fence.start(parts.engine().isReplica());
  }

  /**
   * Sets the fence, which is on disk when this returns.
   *
   * @throws IOException if the fence cannot be written; the state is then unchanged
   */
  void raiseFence(long epoch) throws IOException {
    fence.raise(epoch);
  }

  void liftFence() {
    fence.lift();
  }

  void onDemotion() {
    lostWrites.demoted(parts.history(), confirmed.getAsLong());
  }

  void onOtherMaster() {
    lostWrites.redirected(parts.history(), fence.isFenced() && psyncState.canResume());
  }

  /** An operator has chosen to sync with a master that this replica refused. */
  void onOverride() {
    lostWrites.override();
  }

  void onPromotion() {
    fence.lift();
    wasPromoted = true;
    lostWrites.reset();
  }

  void introduce(ReplicationHandshake handshake) {
    if (!parts.participant().isManaged()) {
      lostWrites.sendPositions(handshake, psyncState, parts.history());
    }
    if (fence.isFenced()) {
      // A fenced replica takes no data, but a master that lost writes must still learn of it.
      handshake.skipPsync();
    }
  }

  void onFullSync(long keys) {
    if (keys > 0) {
      parts.ranking().copied();
    }
  }

  void onTermAnnounced(String term) {
    parts.ranking().adoptTerm(term);
  }

  void onLinkUp() {
    lostWrites.onLinkUp();
  }

  void onLinkClosed(CloseReason reason, String master) {
    if (reason == CloseReason.OUTDATED) {
      lostWrites.onLostWrites(master, parts.history());
    } else if (reason == CloseReason.UNAVAILABLE
        && (parts.participant().isManaged() || fence.isFenced())) {
      lostWrites.accepted();
    }
  }
}
