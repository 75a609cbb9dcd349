package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Checks that a supervisor that has seen an unrelated server arrive does not make it a replica. */
public final class UnrelatedServerChecker implements SimulationObserver {

  public static final String RULE = "an unrelated server is left alone";

  private final SimulationRun world;
  private final Consumer<InvariantViolation> report;

  /** By supervisor: the unrelated servers that its current process has seen arrive. */
  private final Map<SimulatedSentinel, Set<SimulatedDataServer>> restarts = new HashMap<>();

  private final Set<SimulatedDataServer> formerMasters = new HashSet<>();

  public UnrelatedServerChecker(SimulationRun world, Consumer<InvariantViolation> report) {
    this.world = world;
    this.report = report;
    world.servers().stream().filter(SimulatedDataServer::isMaster).forEach(formerMasters::add);
  }

  @Override
  public void started(SimulatedSentinel who, DurableState loaded) {
    restarts.remove(who);
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (notice.event().equals("+selected-slave")) {
      world.server(EventPayloads.node(notice)).ifPresent(formerMasters::add);
    } else if (notice.event().equals("+reboot")) {
      world
          .server(EventPayloads.node(notice))
          .filter(SimulatedDataServer::hasJustTakenAddress)
          .ifPresent(node -> restarts.computeIfAbsent(who, any -> new HashSet<>()).add(node));
    }
  }

  @Override
  public void roleChangeSent(
      SimulatedSentinel who, SimulatedDataServer node, LinkRequest.ChangeRole command) {
    // A server that the group has had as its master shares a replication ID with the others.
    boolean isRecognizable =
        !formerMasters.contains(node) && restarts.getOrDefault(who, Set.of()).contains(node);
    if (node.isUnrelated() && isRecognizable && command.master().isPresent()) {
      report.accept(new InvariantViolation(world, RULE, who + " erases " + node));
    }
  }
}
