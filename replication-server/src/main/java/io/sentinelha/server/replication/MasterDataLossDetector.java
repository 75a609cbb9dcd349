package io.sentinelha.server.replication;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.master.SynchronousWrites;
import io.sentinelha.server.replication.rank.RankTracker;
import io.sentinelha.server.replication.replica.LostWritesGuard;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.view.LosslessParticipant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that this master restarted with less data than a replica has, from the positions that
 * replicas report in the handshake. It then replies LOSTWRITES and stops confirming writes. Applies
 * only to an unmanaged master: a managed one needs a view change after a restart.
 *
 * @see LostWritesGuard the replica's side
 */
final class MasterDataLossDetector {

  /** A replication ID and offset that a replica reports. */
  private record Claim(String id, long offset) {}

  private static final Logger log = LoggerFactory.getLogger(MasterDataLossDetector.class);

  /** The most replica addresses to record; one is enough to block confirmations. */
  private static final int MAX_AWAITED = 16;

  private final DataEngine engine;
  private final ReplicationHistory history;
  private final RankTracker ranking;
  private final LosslessParticipant participant;
  private final SynchronousWrites synced;
  private Rank startRank = Rank.NONE;

  /** The offset at start-up. Offsets continue across IDs, so a replica with more is beyond it. */
  private long startOffset;

  private boolean hasWarned;

  MasterDataLossDetector(ReplicationContext parts, SynchronousWrites synced) {
    this.engine = parts.engine();
    this.history = parts.history();
    this.ranking = parts.ranking();
    this.participant = parts.participant();
    this.synced = synced;
  }

  /** Records the rank and offset of the loaded data. */
  void start(long fencedIn) {
    startRank = ranking.asMaster(fencedIn);
    startOffset = ranking.rank() == null ? history.offset() : startRank.offset();
    if (!synced.isUnproven()) {
      clear();
    } else if (!ranking.awaited().isEmpty()) {
      warn(ranking.awaited());
    }
  }

  /**
   * Clears the recorded replicas. The supervisor or operator who changed the role has already
   * compared their data.
   */
  void clear() {
    ranking.await(List.of());
  }

  /** A replica has agreed to sync, so it no longer holds writes that this master lacks. */
  void onReplicaSync(String replica) {
    ranking.await(ranking.awaited().stream().filter(other -> !other.equals(replica)).toList());
  }

  /** Checks the position of a replica that helped to confirm writes up to there. */
  void checkHistory(String replica, String text) {
    Claim claim = read(text);
    // Only the previous replication ID is known, but offsets continue across all restarts.
    if (claim != null
        && !history.has(claim.id, claim.offset)
        && claim.offset >= history.secondOffset()
        && !synced.isEstablished()) {
      throw outdated(replica);
    }
  }

  /**
   * Checks the position and rank of a replica that may never have replicated from this master. The
   * claim is trusted only while this master has confirmed no write since it started.
   */
  void checkHolding(String replica, String text) {
    int colon = text.lastIndexOf(':');
    Rank rank = ViewText.rank(text.substring(colon + 1)).orElse(null);
    Claim claim = colon < 0 ? null : read(text.substring(0, colon));
    if (claim == null
        || rank == null
        || !synced.isUnproven()
        || !RankTracker.isAbove(rank, startRank)) {
      return;
    }
    if (history.has(claim.id, claim.offset)) {
      // The rank file may be missing, as when only the RDB file was copied here.
      ranking.raiseTo(rank);
      startRank = rank;
    } else if (!claim.id.equalsIgnoreCase(history.id()) && claim.offset > startOffset) {
      throw outdated(replica);
    }
  }

  /** Parses {@code id:offset}. Returns null on a replica, a managed server, or while loading. */
  private @Nullable Claim read(String text) {
    int colon = text.lastIndexOf(':');
    if (engine.isReplica() || engine.keys().isLoading() || participant.isManaged() || colon < 0) {
      return null;
    }
    try {
      return new Claim(text.substring(0, colon), Long.parseLong(text.substring(colon + 1)));
    } catch (NumberFormatException e) {
      throw CommandError.NOT_AN_INTEGER;
    }
  }

  private CommandError outdated(String replica) {
    List<String> awaited = ranking.awaited();
    if (synced.isUnproven() && !awaited.contains(replica) && awaited.size() < MAX_AWAITED) {
      ranking.await(Stream.concat(awaited.stream(), Stream.of(replica)).toList());
    }
    if (!hasWarned) {
      warn(List.of(replica));
    }
    synced.markOutdated();
    return CommandError.of(
        LostWritesGuard.CODE + " This master restarted without writes that the replica has");
  }

  private void warn(List<String> replicas) {
    hasWarned = true;
    log.warn(
        "Replica {} has writes that this master lost in a restart, so no write is"
            + " confirmed. If no supervisor promotes that replica, run REPLICAOF NO ONE on it"
            + " to keep its data, or repeat REPLICAOF on it to discard those writes. If it is"
            + " permanently lost, run REPLICAOF NO ONE on this master",
        String.join(", ", replicas));
  }
}
