package io.sentinelha.core.sim.check;

import io.sentinelha.core.sim.SimulatedHost;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationRun;
import java.util.Arrays;
import java.util.List;

/**
 * Records since when each supervisor has been able to talk to each host, and to save what it
 * learns. It looks at the processes and the network, and not at any supervisor's opinion.
 */
final class Reachability {

  static final long NEVER = Long.MAX_VALUE;

  private final SimulationRun world;
  private final List<SimulatedHost> hosts;
  private final long[][] since;
  private final int[] incarnations;

  Reachability(SimulationRun world) {
    this.world = world;
    this.hosts = List.copyOf(world.allHosts());
    this.since = new long[hosts.size() + 1][hosts.size() + 1];
    this.incarnations = new int[hosts.size() + 1];
    Arrays.stream(since).forEach(row -> Arrays.fill(row, NEVER));
  }

  /** Call it more often than the shortest fault lasts. */
  void sample() {
    for (SimulatedSentinel member : world.members()) {
      long[] row = since[member.index];
      for (SimulatedHost host : hosts) {
        row[host.index] =
            isConnected(member, host)
                ? Math.min(since(member, host), world.scheduler.now())
                : NEVER;
      }
    }
    hosts.forEach(host -> incarnations[host.index] = host.incarnation());
  }

  /** The start of the time in which the supervisor has reached the host without a break. */
  long since(SimulatedSentinel member, SimulatedHost host) {
    boolean areSameProcesses =
        incarnations[member.index] == member.incarnation()
            && incarnations[host.index] == host.incarnation();
    return areSameProcesses && isConnected(member, host) ? since[member.index][host.index] : NEVER;
  }

  boolean hasReachedFor(SimulatedSentinel member, SimulatedHost host, long millis) {
    return since(member, host) <= world.scheduler.now() - millis;
  }

  boolean isMajority(long supervisors) {
    return 2 * supervisors > world.members().size();
  }

  private boolean isConnected(SimulatedSentinel member, SimulatedHost host) {
    return member.isSound()
        && host.isRunning()
        && !world.network.isDisturbed()
        && !world.network.isCut(member, host)
        && !world.network.isCut(host, member);
  }
}
