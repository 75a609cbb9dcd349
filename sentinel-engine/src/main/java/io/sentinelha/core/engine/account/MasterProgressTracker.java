package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the progress of the master's current and previous process, and when each replica last had
 * all of its writes.
 */
final class MasterProgressTracker {

  private Optional<Endpoint> masterAddress = Optional.empty();
  private Optional<MasterProgress> current = Optional.empty();
  private Optional<MasterProgress> previous = Optional.empty();

  /** Each replica had all writes made before this time. */
  private final Map<Endpoint, Long> caughtUp = new HashMap<>();

  Optional<MasterProgress> previous() {
    return previous;
  }

  /** Applies a node's INFO; returns whether it is the master's first after a restart. */
  boolean infoReceived(MonitoredMaster master, DataNode node) {
    if (node != master.node()) {
      compare(master, node);
      return false;
    }
    if (node.role.reported != Role.PRIMARY
        || node.info().isLoading()
        || node.info().runId().isEmpty()) {
      return false; // The stream is another master's, or is not fully loaded.
    }
    if (!masterAddress.equals(Optional.of(node.address))) {
      masterAddress = Optional.of(node.address);
      current = Optional.empty();
      previous = Optional.empty();
      caughtUp.clear();
    }
    MasterProgress now = MasterProgress.of(master, node);
    boolean isAnother = current.filter(p -> !p.runId().equals(now.runId())).isPresent();
    if (isAnother) {
      previous = current;
      current = Optional.of(now);
    } else {
      current = Optional.of(current.map(p -> p.updatedBy(now)).orElse(now));
    }
    return isAnother;
  }

  private void compare(MonitoredMaster master, DataNode replica) {
    current
        .filter(p -> hasAllOf(replica, p) && p.askedAt() != EngineTime.NEVER)
        .ifPresent(p -> caughtUp.put(replica.address, p.askedAt()));
    if (caughtUp.size() > master.replicas().size()) {
      caughtUp.keySet().removeIf(address -> master.replica(address).isEmpty());
    }
  }

  private static boolean hasAllOf(DataNode replica, MasterProgress progress) {
    Optional<History> history = replica.info().history();
    return progress.offset().isPresent()
        && history.map(History::id).equals(progress.stream())
        && history.map(History::offset).orElse(EngineTime.NEVER) >= progress.offset().getAsLong();
  }

  long caughtUpAt(Endpoint replica) {
    return caughtUp.getOrDefault(replica, EngineTime.NEVER);
  }

  /**
   * The process whose data the new master continues: the last one, unless the master restarted with
   * other data and the new master kept the earlier data.
   */
  MasterProgress endedFor(MonitoredMaster master, Endpoint successor) {
    DataNode former = master.node();
    Optional<MasterProgress> last =
        current.filter(p -> masterAddress.equals(Optional.of(former.address)));
    Optional<DataNode> next = master.replica(successor);
    boolean isOlder =
        last.isPresent()
            && next.filter(n -> !last.get().isContinuedBy(n)).isPresent()
            && next.filter(n -> previous.filter(p -> p.isContinuedBy(n)).isPresent()).isPresent();
    return (isOlder ? previous : last).orElseGet(() -> MasterProgress.of(master, former));
  }
}
