package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the progress of the master's current and previous process, and when each replica last had
 * all of its writes.
 */
final class MasterProgressTracker {

  /** The replica had all writes made before this time. */
  record CaughtUp(Endpoint replica, long at) {}

  private Optional<Endpoint> masterAddress = Optional.empty();
  private Optional<MasterProgress> current = Optional.empty();
  private Optional<MasterProgress> previous = Optional.empty();
  private List<CaughtUp> caughtUp = List.of();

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
      caughtUp = List.of();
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
    long had =
        current
            .filter(p -> hasAllOf(replica, p))
            .map(MasterProgress::askedAt)
            .orElse(EngineTime.NEVER);
    if (had == EngineTime.NEVER || had == caughtUpAt(replica.address)) {
      return;
    }
    List<CaughtUp> all = new ArrayList<>();
    caughtUp.stream()
        .filter(c -> !c.replica().equals(replica.address))
        .filter(c -> master.replica(c.replica()).isPresent())
        .forEach(all::add);
    all.add(new CaughtUp(replica.address, had));
    caughtUp = List.copyOf(all);
  }

  private static boolean hasAllOf(DataNode replica, MasterProgress progress) {
    Optional<History> history = replica.info().history();
    return progress.offset().isPresent()
        && history.map(History::id).equals(progress.stream())
        && history.map(History::offset).orElse(EngineTime.NEVER) >= progress.offset().getAsLong();
  }

  long caughtUpAt(Endpoint replica) {
    return caughtUp.stream()
        .filter(c -> c.replica().equals(replica))
        .map(CaughtUp::at)
        .findFirst()
        .orElse(EngineTime.NEVER);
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
