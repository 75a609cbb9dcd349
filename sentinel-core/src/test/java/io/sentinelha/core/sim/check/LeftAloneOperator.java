package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Plays the operator who decides about the nodes that the supervisors leave alone, and records each
 * such step. It keeps the master's copy. If the positions show that the master has all of a node's
 * data, that node is left alone without cause: it is not resolved, so the group fails to converge.
 */
public final class LeftAloneOperator {

  /** A supervisor may leave a node alone until it has asked its peers, or has read an INFO. */
  private static final long PATIENCE_MILLIS = 12_000;

  private final SimulationRun world;
  private final ErasureChecker erasures;
  private final Map<SimulatedDataServer, Long> reportedSince = new HashMap<>();
  private final List<OperatorStep> steps = new ArrayList<>();

  public LeftAloneOperator(SimulationRun world, ErasureChecker erasures) {
    this.world = world;
    this.erasures = erasures;
  }

  public List<OperatorStep> steps() {
    return List.copyOf(steps);
  }

  /** Makes each node that is rightly left alone a replica of the master. Call it regularly. */
  public void resolve() {
    Set<SimulatedDataServer> reported = new HashSet<>();
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      for (PrimaryView group : supervisor.view().primaries().values()) {
        for (Endpoint address : group.leftAlone().keySet()) {
          if (world.server(address).isEmpty()) {
            continue; // A replica of another application's server, which is not simulated.
          }
          SimulatedDataServer node = world.server(address).orElseThrow();
          reported.add(node);
          long since = reportedSince.computeIfAbsent(node, any -> world.scheduler.now());
          if (world.scheduler.now() - since >= PATIENCE_MILLIS) {
            resolve(node, world.server(group.address()).orElseThrow());
          }
        }
      }
    }
    reportedSince.keySet().retainAll(reported);
  }

  private void resolve(SimulatedDataServer node, SimulatedDataServer master) {
    Optional<Endpoint> address = Optional.of(master.address);
    if (master.isMaster() && node != master && !node.follows().equals(address)) {
      causeOf(node, master)
          .ifPresent(step -> {
            steps.add(step);
            if (world.journal.writesLines()) {
              world.journal.line("----", "the operator resolves " + node + ": " + step);
            }
            node.replicaOf(address);
          });
    }
  }

  private Optional<OperatorStep> causeOf(SimulatedDataServer node, SimulatedDataServer master) {
    if (node.isUnrelated()) {
      return Optional.of(OperatorStep.UNRELATED_SERVER);
    }
    if (!erasures.protectedWrites(node, master).isEmpty()) {
      return Optional.of(OperatorStep.BETTER_COPY);
    }
    if (!erasures.acknowledgedOnlyIn(node.data(), master).isEmpty()) {
      return Optional.of(OperatorStep.EXCUSED_WRITES);
    }
    boolean isPlainlySafe = node.data().keys() == 0 || master.data().covers(node.data());
    return isPlainlySafe ? Optional.empty() : Optional.of(OperatorStep.UNORDERED_COPY);
  }
}
