package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that an unrelated server is never made a replica, and plays the operator who resolves the
 * nodes that supervisors leave alone. A node that is left alone without cause is not resolved, so
 * the group then fails to converge.
 */
public final class LeftAloneNodes implements SimulationObserver {

  public static final String RULE = "an unrelated server is left alone";

  private final SimulationRun world;
  private final LossWindowChecker lossWindow;

  /** By supervisor: the unrelated servers that its current process has seen arrive. */
  private final Map<SimulatedSentinel, Set<SimulatedDataServer>> restarts = new HashMap<>();

  private final Set<SimulatedDataServer> formerMasters = new HashSet<>();

  public LeftAloneNodes(SimulationRun world, LossWindowChecker lossWindow) {
    this.world = world;
    this.lossWindow = lossWindow;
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
      throw new InvariantViolation(world, RULE, who + " erases " + node);
    }
  }

  /** Makes each node that is rightly left alone a replica of the master. */
  public void resolve() {
    for (SimulatedSentinel member : world.members()) {
      if (member instanceof SimulatedSupervisor supervisor) {
        world.groups().forEach(group -> resolve(supervisor.master(group)));
      }
    }
  }

  private void resolve(PrimaryView group) {
    SimulatedDataServer master = world.server(group.address()).orElseThrow();
    for (Endpoint address : group.leftAlone().keySet()) {
      SimulatedDataServer node = world.server(address).orElseThrow();

      if (master.isMaster()
          && node != master
          && (!lossWindow.protectedFrom(master, node).isEmpty()
              || !writesOf(node).intersects(writesOf(master)))) {
        node.replicaOf(Optional.of(master.address));
      }
    }
  }

  private static BitSet writesOf(SimulatedDataServer node) {
    BitSet writes = new BitSet();
    node.data().mark(writes);
    return writes;
  }
}
