package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the progress of the master's current and previous process, and when each replica last had
 * all of its writes.
 */
final class Lives {

  /** The replica had all writes made before this time. */
  record CaughtUp(Endpoint replica, long at) {}

  private Optional<Endpoint> whose = Optional.empty();
  private Optional<Life> present = Optional.empty();
  private Optional<Life> previous = Optional.empty();
  private List<CaughtUp> caughtUp = List.of();

  Optional<Life> previous() {
    return previous;
  }

  /** Applies a node's INFO; returns whether it is the master's first after a restart. */
  boolean reported(WatchedPrimary primary, DataNode node) {
    if (node != primary.node()) {
      compare(node);
      return false;
    }
    if (node.role().reported() != Role.PRIMARY
        || node.info().isLoading()
        || node.info().runId().isEmpty()) {
      return false; // The stream is another master's, or is not fully loaded.
    }
    if (!whose.equals(Optional.of(node.address))) {
      whose = Optional.of(node.address);
      present = Optional.empty();
      previous = Optional.empty();
      caughtUp = List.of();
    }
    Life now = Life.of(node);
    boolean isAnother = present.filter(p -> !p.runId().equals(now.runId())).isPresent();
    if (isAnother) {
      previous = present;
      present = Optional.of(now);
    } else {
      present = Optional.of(present.map(p -> p.then(now)).orElse(now));
    }
    return isAnother;
  }

  private void compare(DataNode replica) {
    long had = present.filter(p -> hasAllOf(replica, p)).map(Life::askedAt).orElse(Times.NEVER);
    if (had == Times.NEVER || had == caughtUpAt(replica.address)) {
      return;
    }
    List<CaughtUp> all = new ArrayList<>();
    caughtUp.stream()
        .filter(c -> !c.replica().equals(replica.address))
        .filter(c -> replica.primary.replica(c.replica()).isPresent())
        .forEach(all::add);
    all.add(new CaughtUp(replica.address, had));
    caughtUp = List.copyOf(all);
  }

  private static boolean hasAllOf(DataNode replica, Life life) {
    Optional<History> history = replica.info().history();
    return life.offset().isPresent()
        && history.map(History::id).equals(life.stream())
        && history.map(History::offset).orElse(Times.NEVER) >= life.offset().getAsLong();
  }

  long caughtUpAt(Endpoint replica) {
    return caughtUp.stream()
        .filter(c -> c.replica().equals(replica))
        .map(CaughtUp::at)
        .findFirst()
        .orElse(Times.NEVER);
  }

  /**
   * The process whose data the new master continues: the last one, unless the master restarted with
   * other data and the new master kept the earlier data.
   */
  Life endedFor(WatchedPrimary primary, Endpoint successor) {
    DataNode former = primary.node();
    Optional<Life> last = present.filter(p -> whose.equals(Optional.of(former.address)));
    Optional<DataNode> next = primary.replica(successor);
    boolean isOlder =
        last.isPresent()
            && next.filter(n -> !last.get().isContinuedBy(n)).isPresent()
            && next.filter(n -> previous.filter(p -> p.isContinuedBy(n)).isPresent()).isPresent();
    return (isOlder ? previous : last).orElseGet(() -> Life.of(former));
  }

  void pass(Archive archive) {
    whose = archive.optional(Endpoint.class, whose);
    present = archive.optional(Life.class, present);
    previous = archive.optional(Life.class, previous);
    caughtUp = archive.list(CaughtUp.class, caughtUp);
  }
}
