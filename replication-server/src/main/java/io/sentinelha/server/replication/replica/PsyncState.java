package io.sentinelha.server.replication.replica;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.persist.file.SavedReplicationPosition;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.replica.MasterLinkOwner.CloseReason;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a replica can request a partial resync, and updates the replication ID and backlog
 * on syncs and role changes.
 */
public final class PsyncState {

  private static final Logger log = LoggerFactory.getLogger(PsyncState.class);

  private final ReplicationContext parts;
  private final DataEngine engine;
  private final MissedCommandTracker missedCommand;
  private boolean canResume;

  /** Whether the offset is only an estimate, as after loading a truncated AOF. */
  private boolean isEstimated;

  /** The database that the stream has selected at the current offset. */
  private int database;

  PsyncState(ReplicationContext parts) {
    this.parts = parts;
    this.engine = parts.engine();
    this.missedCommand = new MissedCommandTracker(engine.stats(), engine.pubSub());
  }

  /** Whether a partial resync may be requested. */
  boolean canResume() {
    return canResume;
  }

  /** The replication ID to send with PSYNC; {@code ?} requests a full sync. */
  String id() {
    return canResume ? parts.history().id() : "?";
  }

  /** Whether the data is exactly that of the replication ID and offset. */
  public boolean isExact() {
    return !isEstimated && !missedCommand.isPartlyApplied();
  }

  MissedCommandTracker missedCommand() {
    return missedCommand;
  }

  int database() {
    return database;
  }

  /** Adopts the position of the data loaded at start-up. */
  public void restored(SavedReplicationPosition position) {
    begin(position.id(), position.offset());
    canResume = position.isExact();
    isEstimated = !position.isExact();
    database = Math.min(position.database(), engine.databases().size() - 1);
  }

  /** Adopts the position of the snapshot that has replaced the data. */
  void onFullSync(MasterLink from, int streamDatabase) {
    begin(from.snapshotId(), from.snapshotOffset());
    canResume = !from.isLegacySync();
    database = streamDatabase;
    missedCommand.clear();
  }

  /** Adopts a replication ID and offset, with an empty backlog. */
  private void begin(String id, long offset) {
    isEstimated = false;
    parts.stream().free();
    parts.history().adopt(id, offset);
    parts.stream().create();
  }

  /** Keeps the replication ID on demotion, so that PSYNC with the new master can be partial. */
  void onDemotion() {
    parts.stream().createIfAbsent();
    canResume = true;
    database = 0;
    log.info(
        "Before turning into a replica, using my own master parameters to synthesize a cached"
            + " master: I may be able to synchronize with the new master with just a partial"
            + " transfer.");
  }

  /** Applies a partial resync, under the master's new replication ID if it sent one. */
  void onPartialResync(@Nullable String id) {
    if (id != null && !id.equalsIgnoreCase(parts.history().id())) {
      parts.history().shift(id);
      log.info("Master replication ID changed to {}", id);
      parts.replicas().disconnectAll();
    }
    parts.stream().createIfAbsent();
    log.info("Successful partial resynchronization with master.");
  }

  /** The command stream has started. */
  void onLinkUp(MasterLink from) {
    canResume = !from.isLegacySync();
  }

  /** The command stream has ended. */
  void onLinkDown(MasterLink from, CloseReason loss) {
    database = from.database();
    canResume = canResume && loss != CloseReason.UNUSABLE && loss != CloseReason.COMMAND_FAILED;
  }

  /** Switches to a new replication ID. If the data is exact, the old ID remains valid for PSYNC. */
  void onPromotion() {
    boolean wasExact = isExact();
    missedCommand.clear();
    canResume = false;
    isEstimated = false;
    ReplicationHistory history = parts.history();
    if (!wasExact) {
      history.renew(engine.newId());
      return;
    }
    history.shift(engine.newId());
    log.info(
        "Setting secondary replication ID to {}, valid up to offset: {}. New replication ID is {}",
        history.previousId(),
        history.secondOffset(),
        history.id());
  }
}
