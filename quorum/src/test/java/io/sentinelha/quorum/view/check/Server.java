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

  ServerState state;
  Data data;
  boolean masterRole = true;

  /** A copy of another server's data that is in transit. */
  @Nullable Data fetching;

  /** While leading: by member id, the offset acknowledged in the current version of the view. */
  Map<String, Integer> acknowledged = Map.of();

  /** Began a new link, on which its acknowledgements do not count yet. */
  boolean awaitsAnnouncement;

  /** Rebooted, and no master has caught it up since. */
  boolean rebooted;

  /** Lost its disk, and no master has committed a replica set with its new id since. */
  boolean replaced;

  Server(ServerState state, Data data) {
    this.state = state;
    this.data = data;
  }

  static String address(int index) {
    return ADDRESSES.get(index);
  }

  /** The index of the server with this address or id. An id is an address and a digit. */
  static int indexOf(String addressOrId) {
    return addressOrId.charAt(0) - 'A';
  }

  Server copy() {
    Server copy = new Server(state, data);
    copy.masterRole = masterRole;
    copy.fetching = fetching;
    copy.acknowledged = acknowledged;
    copy.awaitsAnnouncement = awaitsAnnouncement;
    copy.rebooted = rebooted;
    copy.replaced = replaced;
    return copy;
  }

  Member member() {
    return new Member(state.id(), address(indexOf(state.id())));
  }

  View view() {
    return state.view().orElseThrow();
  }

  boolean hasLostData() {
    return rebooted || replaced;
  }

  void leaveHistory() {
    state = state.leaveHistory(data.position());
  }

  void becomeMaster(String newHistory) {
    leaveHistory();
    data = new Data(newHistory, data.log());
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
        state.witness() ? " witness" : "",
        state.view().map(View::toString).orElse("none"));
  }
}
