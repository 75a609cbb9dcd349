package io.sentinelha.server.replication.master;

import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.server.engine.Engine;
import java.util.List;
import java.util.function.Supplier;

/**
 * Announces this master's view or term in the replication stream. A replica's acknowledgements
 * count only after that. An unmanaged master starts a term only once it could confirm writes, so
 * that a master that never could does not outrank its replicas.
 */
public final class Terms {

  /** Announced in place of a view: the replicas leave the protocol. */
  public static final String DISSOLVED = "dissolved";

  private final Engine engine;
  private final OwnParts parts;
  private final SyncedWrites synced;
  private final Supplier<String> term;

  /**
   * Creates the announcer.
   *
   * @param term starts a term if there is none, and returns its text form
   */
  public Terms(OwnParts parts, SyncedWrites synced, Supplier<String> term) {
    this.engine = parts.engine();
    this.parts = parts;
    this.synced = synced;
    this.term = term;
  }

  /** Announces if necessary, unless writes are paused: the offset must not advance then. */
  public void endOfTurn() {
    if (!synced.isOn() || !isDue() || engine.pause().isActive()) {
      return;
    }
    List<Replica> online = parts.replicas().connected().stream().filter(Terms::confirms).toList();
    ServerState state = parts.participant().state();
    if (state.leading()) {
      announce(state.view().orElseThrow().toString(), online);
    } else if (!parts.participant().isManaged()
        && synced.mayConfirm()
        && online.size() >= parts.settings().syncReplicas.value()) {
      announce(term.get(), online);
    }
  }

  private void announce(String word, List<Replica> online) {
    long before = parts.history().offset();
    parts.own().askForAcks(word);
    online.forEach(replica -> replica.knowsTermAt = Math.min(replica.knowsTermAt, before + 1));
    parts.own().askForAcks(); // An ACK reports the offset before its GETACK, so ask again.
  }

  /** With sync-replicas 0 a server leaves its lossless group, and a master dissolves it. */
  public void switched() {
    if (synced.isOn()) {
      return;
    }
    if (parts.participant().state().leading()) {
      parts.own().askForAcks(DISSOLVED);
      parts.replicas().all().forEach(replica -> replica.knowsTermAt = Long.MAX_VALUE);
    }
    parts.participant().leave();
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
