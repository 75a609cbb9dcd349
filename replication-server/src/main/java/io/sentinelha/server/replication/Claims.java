package io.sentinelha.server.replication;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.replication.master.SyncedWrites;
import io.sentinelha.server.replication.rank.Ranking;
import io.sentinelha.server.replication.replica.LostWrites;
import io.sentinelha.server.replication.stream.History;
import io.sentinelha.server.replication.view.Participant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What replicas say that they have, before they ask for our data. If we were started again and one
 * has more than we came back with, it is told so, and others must not confirm what we write. Only
 * for an unmanaged master: a managed one needs a view change after a restart.
 *
 * @see LostWrites the replica's side
 */
final class Claims {

  /** A history up to an offset. */
  private record Claim(String id, long offset) {}

  private static final Logger log = LoggerFactory.getLogger(Claims.class);

  /** Beyond so many, more addresses tell nothing new. */
  private static final int MOST_AWAITED = 16;

  private final Engine engine;
  private final History history;
  private final Ranking ranking;
  private final Participant participant;
  private final SyncedWrites synced;
  private Rank began = Rank.NONE;

  /** Offsets go on through all histories, so who has more is beyond this one. */
  private long beganAt;

  private boolean hasWarned;

  Claims(Replication.Parts parts, SyncedWrites synced) {
    this.engine = parts.engine();
    this.history = parts.history();
    this.ranking = parts.ranking();
    this.participant = parts.participant();
    this.synced = synced;
  }

  /** The data have been loaded. */
  void start(long fencedIn) {
    began = ranking.asMaster(fencedIn);
    beganAt = ranking.rank() == null ? history.offset() : began.offset();
    if (!synced.isUnproven()) {
      forget();
    } else if (!ranking.awaited().isEmpty()) {
      warn(ranking.awaited());
    }
  }

  /** We have another role: whoever chose it has looked at what the replicas have. */
  void forget() {
    ranking.await(List.of());
  }

  /** A replica follows, so it has nothing more to keep. */
  void follows(String replica) {
    ranking.await(ranking.awaited().stream().filter(other -> !other.equals(replica)).toList());
  }

  /** From one that helped to acknowledge writes up to there. */
  void checkHistory(String replica, String text) {
    Claim claim = read(text);
    // Only one history before ours is known by name; offsets go on through all restarts.
    if (claim != null
        && !history.has(claim.id, claim.offset)
        && claim.offset >= history.secondOffset()
        && !synced.isEstablished()) {
      throw outdated(replica);
    }
  }

  /**
   * From one that may never have met us. It is believed only where that costs nothing: we have
   * confirmed nothing since our start.
   */
  void checkHolding(String replica, String text) {
    int colon = text.lastIndexOf(':');
    Rank rank = ViewText.rank(text.substring(colon + 1)).orElse(null);
    Claim claim = colon < 0 ? null : read(text.substring(0, colon));
    if (claim == null || rank == null || !synced.isUnproven() || !Ranking.isAbove(rank, began)) {
      return;
    }
    if (history.has(claim.id, claim.offset)) {
      ranking.raiseTo(rank); // Its own may be lost, as when only the dump was moved here.
      began = rank;
    } else if (!claim.id.equalsIgnoreCase(history.id()) && claim.offset > beganAt) {
      throw outdated(replica);
    }
  }

  /** Null if it is not for us to say, or not yet. */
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
    if (synced.isUnproven() && !awaited.contains(replica) && awaited.size() < MOST_AWAITED) {
      ranking.await(Stream.concat(awaited.stream(), Stream.of(replica)).toList());
    }
    if (!hasWarned) {
      warn(List.of(replica));
    }
    synced.isOutdated();
    return CommandError.of(
        LostWrites.CODE + " This master came back without writes that the replica has");
  }

  private void warn(List<String> replicas) {
    hasWarned = true;
    log.warn(
        "Replica {} has writes that this master came back without, so no write is confirmed."
            + " Unless supervisors promote it: say REPLICAOF NO ONE there to go on with its data, or"
            + " REPLICAOF once more to drop them. If it is gone for good, say REPLICAOF NO ONE here",
        String.join(", ", replicas));
  }
}
