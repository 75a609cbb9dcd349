package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedHost;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationRun;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells whether a master's level should have stopped its writes by now. A guard stops a master that
 * has no replica. With no level set, a supervisor stops it if it reaches that master, but neither a
 * majority nor another node.
 */
final class SplitBrainBound {

  /** Replicas acknowledge once a second, servers count whole seconds, and clocks drift. */
  private static final long SLACK_MILLIS = 3_000;

  /** The lag that the guard of a master without a level allows. */
  private static final long STANDARD_LAG_MILLIS = 3_000;

  private final SimulationRun world;
  private final Reachability reachability;
  private final ErasureChecker.Bounds bounds;

  /** By master: when it last had a replica. One that has never had any is missing. */
  private final Map<SimulatedDataServer, Long> replicatedAt = new HashMap<>();

  /** By master: since when a supervisor beside it has been cut off from the rest. */
  private final Map<SimulatedDataServer, Long> isolatedSince = new HashMap<>();

  SplitBrainBound(SimulationRun world, Reachability reachability, ErasureChecker.Bounds bounds) {
    this.world = world;
    this.reachability = reachability;
    this.bounds = bounds;
  }

  void sample() {
    long now = world.scheduler.now();
    for (SimulatedDataServer node : world.servers()) {
      if (!node.isMaster() || !node.isRunning()) {
        replicatedAt.remove(node);
        isolatedSince.remove(node);
      } else if (world.servers().stream().anyMatch(other -> replicates(other, node))) {
        replicatedAt.put(node, now);
        isolatedSince.remove(node);
      } else if (world.members().stream().anyMatch(member -> isIsolatedWith(member, node))) {
        isolatedSince.putIfAbsent(node, now);
      } else {
        isolatedSince.remove(node);
      }
    }
  }

  boolean isExceededBy(SimulatedDataServer master) {
    PrimarySettings settings = bounds.settings();
    long now = world.scheduler.now();
    long alone = now - replicatedAt.getOrDefault(master, now);
    if (settings.enforcedGuard().isOn()) {
      return alone > 1_000L * settings.enforcedGuard().maxLagSeconds() + SLACK_MILLIS;
    }
    long isolated = Math.min(alone, now - isolatedSince.getOrDefault(master, now));
    return !bounds.isLevelNone()
        && isolated > settings.downAfterMillis() + STANDARD_LAG_MILLIS + SLACK_MILLIS;
  }

  private boolean replicates(SimulatedDataServer replica, SimulatedDataServer master) {
    return replica.follows().filter(master.address::equals).isPresent()
        && hasContact(replica, master);
  }

  private boolean isIsolatedWith(SimulatedSentinel member, SimulatedDataServer master) {
    return reachability.hasReachedFor(member, master, SLACK_MILLIS)
        && member.persistedState(master.group).address().equals(master.address)
        && !reachability.isMajority(
            world.members().stream().filter(peer -> hasContact(peer, member)).count())
        && world.dataOf(master.group).stream()
            .noneMatch(node -> node != master && hasContact(node, member));
  }

  private boolean hasContact(SimulatedHost host, SimulatedHost with) {
    return host.isRunning()
        && !(world.network.isCut(host, with) && world.network.isCut(with, host));
  }
}
