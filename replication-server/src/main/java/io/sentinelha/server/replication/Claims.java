package io.sentinelha.server.replication;

import io.sentinelha.resp.CommandError;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.replication.master.SyncedWrites;
import io.sentinelha.server.replication.replica.LostWrites;
import io.sentinelha.server.replication.stream.History;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What replicas say that they have, before they ask for our data. If we were started again and one
 * has more than we came back with, it is told so, and others must not confirm what we write.
 *
 * @see LostWrites the replica's side
 */
final class Claims {

  /** A history up to an offset. */
  private record Claim(String id, long offset) {}

  private static final Logger log = LoggerFactory.getLogger(Claims.class);

  private final Engine engine;
  private final History history;
  private final SyncedWrites synced;
  private boolean hasWarned;

  Claims(Engine engine, History history, SyncedWrites synced) {
    this.engine = engine;
    this.history = history;
    this.synced = synced;
  }

  /** From one that helped to acknowledge writes up to there. */
  void checkHistory(String text) {
    Claim claim = read(text);
    // Only one history before ours is known by name; offsets go on through all restarts.
    if (claim != null
        && !history.has(claim.id, claim.offset)
        && claim.offset >= history.secondOffset()
        && !synced.isEstablished()) {
      throw outdated(claim);
    }
  }

  /**
   * From one that does not know whether anybody relies on its data. It is believed only where that
   * costs nothing: we have confirmed nothing, and began with a part of its data or with none.
   */
  void checkHolding(String text) {
    Claim claim = read(text);
    if (claim == null || !synced.isUnproven()) {
      return;
    }
    if (!claim.id.equalsIgnoreCase(history.id()) && hasMore(claim)) {
      throw outdated(claim);
    }
  }

  /**
   * A dump may be from several histories ago, and then only the offset tells. Against an
   * append-only file it does not: a former master counts writes that were never confirmed.
   */
  private boolean hasMore(Claim claim) {
    if (history.secondOffset() < 0) {
      return synced.beganEmpty();
    }
    return claim.offset >= history.secondOffset()
        && (synced.beganWithDump() || claim.id.equalsIgnoreCase(history.previousId()));
  }

  /** Null if it is not for us to say, or not yet. */
  private @Nullable Claim read(String text) {
    int colon = text.lastIndexOf(':');
    if (engine.isReplica() || engine.keys().isLoading() || colon < 0) {
      return null;
    }
    try {
      return new Claim(text.substring(0, colon), Long.parseLong(text.substring(colon + 1)));
    } catch (NumberFormatException e) {
      throw CommandError.NOT_AN_INTEGER;
    }
  }

  private CommandError outdated(Claim claim) {
    if (!hasWarned) {
      hasWarned = true;
      log.warn(
          "A replica has data up to offset {} that this master came back without, so no write is"
              + " confirmed. It has master_lost_writes:1 in INFO. Unless supervisors promote it: say"
              + " REPLICAOF NO ONE there to go on with its data, or REPLICAOF once more to drop them",
          claim.offset);
    }
    synced.isOutdated();
    return CommandError.of(
        LostWrites.CODE + " This master came back without writes that the replica has");
  }
}
