package io.sentinelha.quorum.view.check;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.View;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A data server of the model. A step changes only a fresh {@link #copy}. */
final class Server {

  /** A data set: its replication ID, and one letter for each write. */
  record Data(String history, String log) {
    Position position() {
      return new Position(history, log.length());
    }

    Data prefix(int length) {
      return new Data(history, log.substring(0, length));
    }
  }

  private static final List<String> ADDRESSES = List.of("A", "B", "C", "D");

  /** Also its index in {@link GroupState#servers}. */
  int place;

  ServerState state;
  Data data;
  boolean masterRole = true;

  /** A copy of another server's data that is in transit. */
  @Nullable Data fetching;

  /** What a restart would load while the rewrite after a full sync is pending. */
  @Nullable Data staleFile;

  /** What {@link Action#RESTART_ALL} loads; null if the bounds do not allow that. */
  @Nullable Data snapshot;

  /** While leading: by member id, the offset acknowledged in the current version of the view. */
  Map<String, Integer> acknowledged = Map.of();

  /** Began a new link, on which its acknowledgements do not count yet. */
  boolean awaitsAnnouncement;

  /** Rebooted or had its files cut, and no master has caught it up since. */
  boolean rebooted;

  /** Lost its disk, and no master has committed a replica set with its new id since. */
  boolean replaced;

  Server(int place, ServerState state, Data data) {
    this.place = place;
    this.state = state;
    this.data = data;
  }

  static String address(int index) {
    return ADDRESSES.get(index);
  }

  /** The index of the server with this address. An id is its first address and a digit. */
  static int indexOf(String addressOrId) {
    return addressOrId.charAt(0) - 'A';
  }

  Server copy() {
    Server copy = new Server(place, state, data);
    copy.staleFile = staleFile;
    copy.snapshot = snapshot;
    copy.masterRole = masterRole;
    copy.fetching = fetching;
    copy.acknowledged = acknowledged;
    copy.awaitsAnnouncement = awaitsAnnouncement;
    copy.rebooted = rebooted;
    copy.replaced = replaced;
    return copy;
  }

  Member member() {
    return new Member(state.id(), address(place));
  }

  View view() {
    return state.view().orElseThrow();
  }

  boolean hasLostData() {
    return rebooted || replaced;
  }

  /** The data that a restart with intact files loads. */
  Data file() {
    return staleFile == null ? data : staleFile;
  }

  /** Takes other data, or another replication ID. */
  void continueWith(Data next) {
    state = state.continueAt(data.position(), next.position());
    data = next;
  }

  void becomeMaster(String newHistory) {
    continueWith(new Data(newHistory, data.log()));
    masterRole = true;
  }

  void becomeReplica() {
    if (masterRole) {
      state = state.stepDown();
      masterRole = false;
    }
  }

  @Override
  public String toString() {
    return String.format(
        "%s %s promised=%s data=%s[%s] rank=%s%s view=%s",
        state.id(),
        state.leading() ? "leading" : masterRole ? "master" : "replica",
        state.promised(),
        data.history(),
        data.log(),
        state.rankAt(data.position()),
        state.report(data.position()).witness() ? " witness" : "",
        state.view().map(View::toString).orElse("none"));
  }
}
