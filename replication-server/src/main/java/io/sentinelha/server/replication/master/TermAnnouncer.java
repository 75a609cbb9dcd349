package io.sentinelha.server.replication.master;

import io.sentinelha.quorum.view.ServerState;
import java.util.List;
import java.util.function.Supplier;

/**
 * For synchronous writes, announces in the replication stream under which leadership this master
 * writes: the view of its lossless group, or its own term if no supervisor manages it. A replica's
 * acknowledgements count only after that. An unmanaged master starts a term only once it could
 * confirm writes, so that a master that never could does not outrank its replicas.
 *
 * @param term starts a term if there is none, and returns its text form
 */
public record TermAnnouncer(
    ReplicationContext parts, SynchronousWrites synced, Supplier<String> term) {

  /** Announced in place of a view: the replicas leave the protocol. */
  public static final String DISSOLVED = "dissolved";

  /** Announces if necessary, unless writes are paused: the offset must not advance then. */
  public void endOfIteration() {
    if (!synced.isOn() || !isDue() || parts.engine().pause().isActive()) {
      return;
    }
    List<ConnectedReplica> online =
        parts.replicas().connected().stream().filter(TermAnnouncer::confirms).toList();
    ServerState state = parts.participant().state();
    if (state.leading()) {
      announce(state.view().orElseThrow().toString(), online);
    } else if (!parts.participant().isManaged()
        && synced.mayConfirm()
        && online.size() >= parts.settings().syncReplicas.value()) {
      announce(term.get(), online);
    }
  }

  private void announce(String announcement, List<ConnectedReplica> online) {
    long before = parts.history().offset();
    parts.masterStream().requestAcks(announcement);
    online.forEach(replica -> replica.knowsTermAt = Math.min(replica.knowsTermAt, before + 1));
    parts
        .masterStream()
        .requestAcks(); // An ACK reports the offset before its GETACK, so ask again.
  }

  /** With sync-replicas 0 a server leaves its lossless group, and a master dissolves it. */
  public void applySetting() {
    if (synced.isOn()) {
      return;
    }
    if (parts.participant().state().leading()) {
      parts.masterStream().requestAcks(DISSOLVED);
      parts.replicas().all().forEach(replica -> replica.knowsTermAt = Long.MAX_VALUE);
    }
    parts.participant().leave();
  }

  private boolean isDue() {
    List<ConnectedReplica> all = parts.replicas().all();
    for (int i = 0; i < all.size(); i++) {
      if (confirms(all.get(i)) && all.get(i).knowsTermAt == Long.MAX_VALUE) {
        return parts.masterStream().isActive();
      }
    }
    return false;
  }

  private static boolean confirms(ConnectedReplica replica) {
    return replica.isOnline() && !replica.isLegacySync();
  }
}
