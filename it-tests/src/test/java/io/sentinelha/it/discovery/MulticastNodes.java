package io.sentinelha.it.discovery;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.cluster.Secret;
import io.sentinelha.core.discovery.NodeFinder;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A program that runs multicast discovery for several nodes until it is killed. Each node prints
 * its name and the nodes that it has found: {@code s1@198.18.0.1 [s1@198.18.0.1, s2@198.18.0.2]}.
 */
final class MulticastNodes {

  private MulticastNodes() {}

  /**
   * Starts the nodes.
   *
   * @param args five for each node: its name, its group's port, the local address, the TTL, and
   *     whether multicast loopback is on
   */
  public static void main(String[] args) throws ExecutionException, InterruptedException {
    List<Future<?>> nodes = new ArrayList<>();
    ScheduledExecutorService threads = Executors.newScheduledThreadPool(args.length / 5);
    for (int i = 0; i < args.length; i += 5) {
      NodeName self = NodeName.parse(args[i]);
      Discovery.Multicast group =
          new Discovery.Multicast(
              "239.192.0.1",
              List.of(Integer.parseInt(args[i + 1])),
              args[i + 2],
              Integer.parseInt(args[i + 3]),
              Boolean.parseBoolean(args[i + 4]));
      NodeFinder finder = NodeFinder.of(settings(self, group));
      nodes.add(
          threads.scheduleWithFixedDelay(
              () -> System.out.println(self + " " + find(finder)), 0, 100, TimeUnit.MILLISECONDS));
    }
    for (Future<?> node : nodes) {
      node.get(); // It ends only with a failure.
    }
  }

  private static String find(NodeFinder finder) {
    try {
      return finder.find().toString();
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static ClusterSettings settings(NodeName self, Discovery discovery) {
    return new ClusterSettings(
        self,
        "a",
        new Secret("word"),
        BusPorts.DEFAULT,
        discovery,
        Duration.ofSeconds(5),
        2,
        2,
        Duration.ZERO,
        Duration.ZERO,
        3);
  }
}
