package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.sim.SimulatedClient;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationRun;
import java.util.Optional;

/**
 * Checks whether the system has converged: all supervisors and clients agree on one master, all
 * other servers replicate from it, and clients are being served.
 */
public final class ConvergenceChecker {

  private static final long SERVED_MILLIS = 1_500;

  private final SimulationRun world;

  public ConvergenceChecker(SimulationRun world) {
    this.world = world;
  }

  /** Describes what has not converged yet; empty if everything has. */
  public Optional<String> divergence() {
    for (String group : world.groups()) {
      Optional<String> divergence = divergence(group);
      if (divergence.isPresent()) {
        return divergence.map(text ->
            text + " " + world.dataOf(group).stream().map(SimulatedDataServer::describe).toList());
      }
    }
    return Optional.empty();
  }

  private Optional<String> divergence(String group) {
    Optional<Endpoint> named = world.members().getFirst().addressOf(group);
    if (named.isEmpty()) {
      return Optional.of(world.members().getFirst() + " reports no master");
    }
    Endpoint address = named.get();
    for (SimulatedSentinel member : world.members()) {
      if (!member.addressOf(group).equals(Optional.of(address))) {
        return Optional.of(
            member + " reports master " + member.addressOf(group) + ", not " + address);
      }
      if (member.isFailingOver(group)) {
        return Optional.of(member + " is in a failover of " + group);
      }
    }
    SimulatedDataServer master = world.server(address).orElseThrow();
    if (!master.isMaster()) {
      return Optional.of(master + " is reported as the master but is a replica");
    }
    for (SimulatedDataServer node : world.dataOf(group)) {
      boolean follows = node.follows().equals(Optional.of(address)) && node.isLinked();
      if (node != master && !follows) {
        return Optional.of(node + " does not replicate from " + master);
      }
    }
    for (SimulatedClient client : world.clients()) {
      boolean served = world.scheduler.now() - client.servedAt() <= SERVED_MILLIS;
      if (client.group.equals(group) && !(served && client.server().equals(Optional.of(master)))) {
        return Optional.of(client + " is not served by " + master);
      }
    }
    return Optional.empty();
  }
}
