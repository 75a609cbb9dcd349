package io.sentinelha.cli.control;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.ListedReplica;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Waits after a switchover until the old master, and each replica that replicated from it,
 * replicates from the new master.
 *
 * @param before the group before the switchover
 * @param tooNew the masters from which the old one need not replicate, since it is upgraded next
 * @param reach the options that reach the supervisor, for the advice
 */
record ReplicationWait(
    SupervisorClient supervisor, GroupStatus before, Set<String> tooNew, String reach) {

  private static final Duration POLL = Duration.ofMillis(50);

  /** A replica retries its connection once a second. */
  private static final long MIN_WAIT_MILLIS = 3_000;

  /** A full sync extends the wait, up to failover-timeout. */
  void await(long timeoutMillis) {
    String longest = before.settings().getOrDefault("failover-timeout", "0");
    Poll sync = Poll.every(POLL).atMost(Duration.ofMillis(Long.parseLong(longest)));
    Poll poll =
        Poll.every(POLL).atMost(Duration.ofMillis(Math.max(MIN_WAIT_MILLIS, timeoutMillis)));
    while (true) {
      GroupStatus now = supervisor.group(before.name());
      List<String> missing =
          unlinked(before, now).stream().filter(node -> !isExcused(node, now)).toList();
      if (missing.isEmpty()) {
        return;
      }
      if (!sync.isOver() && isSyncing()) {
        poll.restart();
      }
      if (!poll.awaitNext()) {
        throw new CommandFailedException(
            CommandFailedException.NOT_REPLICATING,
            "%s is the master now, but replication from it has not started on %s. See the log there, and run: sentinel doctor %s %s"
                .formatted(
                    now.address(),
                    String.join(" and ", missing),
                    RemedyCommands.quote(before.name()),
                    reach));
      }
    }
  }

  /**
   * The nodes that were linked and are not now. A former master that announces another address is
   * listed under that one instead.
   */
  static List<String> unlinked(GroupStatus before, GroupStatus now) {
    List<String> linked = linked(now);
    boolean isComplete = linked.size() >= linked(before).size();
    List<String> listed = now.nodes().stream().map(GroupStatus.Node::address).toList();
    return linked(before).stream()
        .filter(node -> !linked.contains(node) && (listed.contains(node) || !isComplete))
        .toList();
  }

  private boolean isExcused(String node, GroupStatus now) {
    return node.equals(before.address()) && tooNew.contains(now.address());
  }

  private boolean isSyncing() {
    return showsFullSync(supervisor.request("INFO-CACHE", before.name()).value());
  }

  /** Searches the nested INFO-CACHE reply. */
  private static boolean showsFullSync(RespValue cached) {
    NodeFacts node = NodeInfo.parse(RespClient.text(cached));
    return node.upstream().sync().isRunning()
        || node.replication().listed().stream()
            .anyMatch(line -> line.state() == ListedReplica.State.AWAITS_SNAPSHOT)
        || RespClient.elements(cached).stream().anyMatch(ReplicationWait::showsFullSync);
  }

  /** The master, and the replicas that replicate from it. */
  private static List<String> linked(GroupStatus group) {
    return group.nodes().stream()
        .filter(GroupStatus.Node::isLinked)
        .map(GroupStatus.Node::address)
        .toList();
  }
}
