package io.sentinelha.core.sim.fault;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.sim.SimulatedHost;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Injects the faults of a {@link FaultPlan}, and heals them all when the fault phase ends. */
public final class SimulatedFaults implements SimulationObserver {

  private static final List<String> TRIGGER_EVENTS =
      List.of(
          "+try-failover",
          "+vote-for-leader",
          "+elected-leader",
          "+selected-slave",
          "+failover-state-wait-promotion",
          "+promoted-slave",
          "+config-update-from");

  /** A fault that is triggered by the next occurrence of an event. */
  private record TriggeredFault(String event, boolean chosen, long duration) {}

  private final SimulationRun world;
  private final SplittableRandom random;
  private final List<TriggeredFault> triggeredFaults = new ArrayList<>();

  /** Whether to leave out data loss and manual role changes, as lossless runs do. */
  private final boolean preservesData;

  private boolean over;

  SimulatedFaults(SimulationRun world, boolean preservesData) {
    this.world = world;
    this.preservesData = preservesData;
    this.random = world.newRandom();
    world.observe(this);
  }

  /** Starts a fault. It heals after its duration or at the end of the fault phase. */
  void inject(FaultPlan.Fault fault) {
    if (over) {
      return;
    }
    if (world.journal.writesLines()) {
      world.journal.line("----", fault.kind() + " for " + fault.duration() + " ms");
    }
    switch (fault.kind()) {
      case KILL_PRIMARY, POWER_OFF_PRIMARY, PAUSE_PRIMARY, MASS_DEATH, STRAY_PRIMARY -> data(fault);
      case KILL_REPLICA, PAUSE_REPLICA, RACK, STRAY_REPLICA -> replicas(fault);
      case PARTITION, ISOLATE_PRIMARY, ISOLATE_SUPERVISOR, ONE_WAY, FLAKY -> network(fault);
      case AMBUSH, AMBUSH_CHOSEN ->
          triggeredFaults.add(
              new TriggeredFault(
                  TRIGGER_EVENTS.get(random.nextInt(TRIGGER_EVENTS.size())),
                  fault.kind() == FaultKind.AMBUSH_CHOSEN,
                  fault.duration()));
      default -> supervisors(fault);
    }
  }

  private <T> T one(List<T> of) {
    return of.get(random.nextInt(of.size()));
  }

  private boolean chance(int in) {
    return random.nextInt(in) == 0;
  }

  private Optional<SimulatedDataServer> master() {
    List<SimulatedDataServer> masters =
        world.servers().stream().filter(s -> s.isMaster() && s.isRunning()).toList();
    return masters.isEmpty() ? Optional.empty() : Optional.of(one(masters));
  }

  private Optional<SimulatedDataServer> replica() {
    List<SimulatedDataServer> replicas =
        world.servers().stream().filter(s -> !s.isMaster() && s.isRunning()).toList();
    return replicas.isEmpty() ? Optional.empty() : Optional.of(one(replicas));
  }

  private void later(long millis, Runnable work) {
    world.scheduler.in(
        millis,
        () -> {
          if (!over) {
            work.run();
          }
        });
  }

  // Data nodes.

  private void data(FaultPlan.Fault fault) {
    switch (fault.kind()) {
      case MASS_DEATH ->
          world.servers().stream()
              .filter(SimulatedDataServer::isMaster)
              .filter(SimulatedHost::isAlive)
              .toList()
              .forEach(node -> kill(node, false, fault.duration()));
      case STRAY_PRIMARY ->
          replica().filter(node -> !preservesData).ifPresent(SimulatedDataServer::promoteByHand);
      case PAUSE_PRIMARY -> master().ifPresent(node -> pause(node, fault.duration()));
      default ->
          master()
              .ifPresent(node ->
                  kill(node, fault.kind() == FaultKind.POWER_OFF_PRIMARY, fault.duration()));
    }
  }

  private void kill(SimulatedDataServer node, boolean silently, long duration) {
    if (silently) {
      node.powerOff();
    } else {
      node.kill();
    }
    StartupData with =
        chance(2)
            ? StartupData.DATA
            : one(List.of(StartupData.OLD, StartupData.EMPTY, StartupData.DATA));
    later(chance(3) ? duration / 10 : duration, () -> restartIfDead(node, with));
  }

  private void restartIfDead(SimulatedDataServer node, StartupData with) {
    if (!node.isAlive()) {
      node.restart(preservesData ? StartupData.DATA : with);
    }
  }

  private void pause(SimulatedHost host, long duration) {
    host.pause();
    later(duration, host::resume);
  }

  private void replicas(FaultPlan.Fault fault) {
    Optional<SimulatedDataServer> found = replica();
    if (found.isEmpty()) {
      return;
    }
    SimulatedDataServer node = found.get();
    switch (fault.kind()) {
      case PAUSE_REPLICA -> pause(node, fault.duration());
      case STRAY_REPLICA -> {
        // Stay within the group, or two groups would reconfigure the node forever.
        List<SimulatedDataServer> others =
            world.dataOf(node.group).stream().filter(s -> s != node).toList();
        Endpoint to = one(others).address;
        if (!preservesData) {
          node.replicaOf(Optional.of(to));
        }
      }
      case RACK -> rack(node, fault.duration());
      default -> {
        node.kill();
        StartupData with = one(List.of(StartupData.values()));
        later(fault.duration(), () -> restartIfDead(node, with));
      }
    }
  }

  /** Restarts a replica in isolation with arbitrary data, and then kills its master for a while. */
  private void rack(SimulatedDataServer node, long duration) {
    List<SimulatedDataServer> siblings = world.dataOf(node.group);
    node.kill();
    siblings.stream().filter(s -> s != node).forEach(s -> world.network.cut(s, node));
    StartupData with = one(List.of(StartupData.values()));
    node.setPriority(chance(2) ? 1 : 100);
    later(100, () -> restartIfDead(node, with));
    later(
        1_500 + random.nextInt(2_000),
        () ->
            siblings.stream()
                .filter(s -> s.isMaster() && s.isAlive())
                .forEach(s -> kill(s, chance(2), duration + 3_000)));
    later(
        4_000 + duration,
        () ->
            siblings.stream().filter(s -> s != node).forEach(s -> world.network.restore(s, node)));
  }

  // The network.

  private void network(FaultPlan.Fault fault) {
    switch (fault.kind()) {
      case PARTITION -> {
        List<SimulatedHost> left = new ArrayList<>();
        List<SimulatedHost> right = new ArrayList<>();
        world.allHosts().forEach(host -> (random.nextBoolean() ? left : right).add(host));
        cut(left, right, fault.duration());
      }
      case ISOLATE_PRIMARY ->
          master()
              .ifPresent(node -> {
                List<SimulatedHost> with = new ArrayList<>(List.of(node));
                if (chance(2)) {
                  with.add(one(world.members()));
                }
                if (chance(2)) {
                  with.add(one(world.clients()));
                }
                cut(with, rest(with), fault.duration());
              });
      case ISOLATE_SUPERVISOR -> {
        List<SimulatedHost> alone = List.of(one(world.members()));
        cut(alone, rest(alone), fault.duration());
      }
      case ONE_WAY -> {
        for (int i = 0; i < 2 + random.nextInt(6); i++) {
          SimulatedHost from = one(world.allHosts());
          SimulatedHost to = one(world.allHosts());
          world.network.cutOneWay(from, to);
          later(fault.duration(), () -> world.network.restoreOneWay(from, to));
        }
      }
      default -> {
        world.network.disturb(random.nextInt(800), random.nextInt(1_500));
        later(fault.duration(), () -> world.network.disturb(0, 0));
      }
    }
  }

  private List<SimulatedHost> rest(List<SimulatedHost> without) {
    return world.allHosts().stream().filter(h -> !without.contains(h)).toList();
  }

  private void cut(List<SimulatedHost> left, List<SimulatedHost> right, long duration) {
    left.forEach(a -> right.forEach(b -> world.network.cut(a, b)));
    later(duration, () -> left.forEach(a -> right.forEach(b -> world.network.restore(a, b))));
  }

  // Supervisors.

  private void supervisors(FaultPlan.Fault fault) {
    SimulatedSentinel member = one(world.members());
    long duration = fault.duration();
    switch (fault.kind()) {
      case KILL_SUPERVISOR -> kill(member, duration);
      case KILL_SUPERVISORS ->
          world.members().stream().filter(m -> !chance(3)).forEach(m -> kill(m, duration));
      case PAUSE_SUPERVISOR -> pause(member, duration);
      case CLOCK_JUMP -> member.jumpClock(chance(3) ? -duration : 3 * duration);
      case CLOCK_DRIFT -> member.driftClock(random.nextInt(100) - 50);
      case DISK_FAILURE ->
          world.members().stream().filter(m -> chance(2)).forEach(m -> failDisk(m, duration));
      case SLOW_DISK ->
          world.members().stream()
              .filter(m -> chance(2))
              .forEach(m -> {
                m.slowDisk(300 + random.nextInt(2_500));
                later(duration, () -> m.slowDisk(0));
              });
      default -> {
        failDisk(member, duration);
        later(random.nextInt(3_000), () -> kill(member, duration / 4));
      }
    }
  }

  private void failDisk(SimulatedSentinel member, long duration) {
    member.failDisk(true);
    later(duration, () -> member.failDisk(false));
  }

  private void kill(SimulatedSentinel member, long duration) {
    if (!member.isAlive()) {
      return;
    }
    if (chance(3)) {
      member.powerOff();
    } else {
      member.kill();
    }
    later(chance(2) ? duration : duration / 20, () -> restartIfDead(member));
  }

  private static void restartIfDead(SimulatedSentinel member) {
    if (!member.isAlive()) {
      member.restart();
    }
  }

  // Faults triggered by events.

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (triggeredFaults.isEmpty() || over) {
      return;
    }
    for (TriggeredFault triggered : triggeredFaults) {
      if (triggered.event.equals(notice.event())) {
        triggeredFaults.remove(triggered);
        long delay = chance(2) ? 0 : random.nextInt(40);
        world.scheduler.in(delay, () -> trigger(triggered, who));
        return;
      }
    }
  }

  private void trigger(TriggeredFault triggered, SimulatedSentinel who) {
    if (over) {
      return;
    }
    if (triggered.chosen) {
      replica()
          .ifPresent(node -> {
            if (chance(2)) {
              pause(node, triggered.duration);
            } else {
              kill(node, chance(2), triggered.duration);
            }
          });
      return;
    }
    switch (random.nextInt(4)) {
      case 0 -> pause(who, triggered.duration);
      case 1 -> cut(List.of(who), rest(List.of(who)), triggered.duration);
      default -> kill(who, triggered.duration);
    }
  }

  /**
   * Ends all faults: heals the network, disks and clock drift, and resumes or restarts every
   * process.
   */
  public void end() {
    endExceptForDeadServers();
    world.servers().forEach(node -> restartIfDead(node, StartupData.DATA));
  }

  public void endExceptForDeadServers() {
    over = true;
    world.network.heal();
    world.network.disturb(0, 0);
    for (SimulatedSentinel member : world.members()) {
      member.failDisk(false);
      member.slowDisk(0);
      member.driftClock(0);
      member.resume();
      restartIfDead(member);
    }
    world.servers().forEach(SimulatedHost::resume);
  }
}
