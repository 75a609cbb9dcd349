package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import java.time.Duration;
import java.util.List;

/**
 * The steps in which a standby takes over from its source. The source stops before the standby is
 * promoted, and resumes only after a new role record has ruled out that promotion. So whatever
 * interrupts them, at most one group takes writes.
 */
record TakeOver(ModeClient group, Nodes own, Source source, SourceFiles files) {

  /** The proxies go on after this time if the command is killed. */
  private static final Duration HOLD = Duration.ofSeconds(5);

  /**
   * @param from the status before the source is stopped. If the group changes later, an abort may
   *     have let the source write again
   * @return whether the group was promoted
   */
  boolean run(ModeStatus from, Duration timeout, boolean isForced) {
    Poll poll = Poll.every(ModeClient.INTERVAL).atMost(timeout);
    while (!group.hold(HOLD)) {
      group.pause(poll, "the proxies have not finished their clients' requests");
    }
    source.stop();
    group.hold(HOLD); // Each step at a distant source can use up most of a hold.
    files.saveBeforePromotion(source);
    NodeFacts.Keyspace before = Nodes.refreshed(source.master()).info().keyspace();
    awaitLastWrites(source.master().info().history().orElseThrow(), poll);
    if (!source.isStopped()) {
      throw new CommandFailedException("the source has failed over, or takes writes again");
    }
    new KeyCounts(before, own.master().info().keyspace(), source.master().info().keyspace())
        .requireEqual(group.name(), isForced);
    group.hold(HOLD);
    return group.tryChange(from, Kind.PRIMARY).role() == Kind.PRIMARY;
  }

  /** The replicas need them too, because the head may fail right after its promotion. */
  private void awaitLastWrites(History last, Poll poll) {
    for (NodeConnection node : linked()) {
      while (Nodes.refreshed(node).info().history().map(h -> h.heldOf(last.id())).orElse(0L)
          < last.offset()) {
        group.hold(HOLD);
        group.pause(poll, node.address() + " has not received the source's last writes");
      }
    }
  }

  private List<NodeConnection> linked() {
    return own.all().stream()
        .filter(node -> node == own.master() || node.info().upstream().link().isUp())
        .toList();
  }

  /** Lets the source write again; returns false and changes nothing if the group was promoted. */
  static boolean abort(ModeClient group, Source source, SourceFiles files) {
    ModeStatus status = group.settled();
    if (!status.role().followsSource()
        || !group.change(status, status.role()).role().followsSource()) {
      return false;
    }
    group.hold(HOLD); // The election has ended the hold, and the source still refuses writes.
    source.resume(files);
    group.hold(Duration.ZERO);
    return true;
  }
}
