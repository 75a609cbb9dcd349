package io.sentinelha.server.replication.master;

import io.sentinelha.server.engine.Engine;
import java.util.List;
import java.util.function.Supplier;

/**
 * Tells replicas the term of this master, in the stream, before anything that they acknowledge is
 * confirmed. A term begins only when writes could be confirmed, so that a master which never could
 * outranks nobody.
 */
public final class Terms {

  private final Engine engine;
  private final OwnParts parts;
  private final SyncedWrites synced;
  private final Supplier<String> term;

  /**
   * @param term begins a term unless there is one, and names it
   */
  public Terms(Engine engine, OwnParts parts, SyncedWrites synced, Supplier<String> term) {
    this.engine = engine;
    this.parts = parts;
    this.synced = synced;
    this.term = term;
  }

  /** At the end of a turn. In a pause nothing goes into the stream, so that offsets stand still. */
  public void endOfTurn() {
    if (!synced.isOn() || !isDue() || !synced.mayConfirm() || engine.pause().isActive()) {
      return;
    }
    List<Replica> online = parts.replicas().connected().stream().filter(Terms::confirms).toList();
    if (online.size() >= parts.settings().syncReplicas.value()) {
      long before = parts.history().offset();
      parts.own().askForAcks(term.get());
      online.forEach(replica -> replica.knowsTermAt = Math.min(replica.knowsTermAt, before + 1));
      parts.own().askForAcks(); // An answer tells the offset before its question.
    }
  }

  private boolean isDue() {
    List<Replica> all = parts.replicas().all();
    for (int i = 0; i < all.size(); i++) {
      if (confirms(all.get(i)) && all.get(i).knowsTermAt == Long.MAX_VALUE) {
        return parts.own().isActive();
      }
    }
    return false;
  }

  private static boolean confirms(Replica replica) {
    return replica.isOnline() && !replica.isOld();
  }
}
