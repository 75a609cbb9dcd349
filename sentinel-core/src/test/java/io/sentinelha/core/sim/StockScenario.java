package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.report.StatusJson;
import java.util.ArrayList;
import java.util.List;

/** A group of stock servers under writes, for tests of the promises in docs/failover.md. */
abstract class StockScenario {

  static final long DELAY_MILLIS = 20_000;

  /** One ping period, down-after-milliseconds, and an election. */
  static final long FAILOVER_MILLIS = 2_000;

  static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withMaxFailoverDelayMillis(DELAY_MILLIS);

  SimulationRun world = SimulationRun.of(1, 0, 0, SETTINGS);

  SimulatedDataServer start(int replicas, PrimarySettings settings) {
    world = SimulationRun.of(1, 3, replicas, settings);
    world.configureReplication(60_000, 300, 1_000);
    world.addClient(MASTER, true, 100);
    world.run(25_000);
    return world.data(1);
  }

  void awaitMaster(SimulatedDataServer node, long millis) {
    world.runUntil(
        node + " is the master", () -> node.isMaster() && world.allAgreeOn(node), millis);
  }

  void awaitAnotherMaster(long millis) {
    world.runUntil(
        "a replica is the master",
        () -> world.servers().stream().skip(1).anyMatch(world::allAgreeOn),
        millis);
  }

  List<String> events() {
    return world.supervisors().stream()
        .flatMap(s -> s.notices.stream())
        .map(n -> n.event() + " " + n.details())
        .toList();
  }

  String status() {
    SimulatedSupervisor supervisor = world.supervisor(1);
    return StatusJson.of(HealthChecks.report(supervisor.view(), supervisor.localNow()), "", 0);
  }

  void force() {
    List<EngineReply> replies = new ArrayList<>();
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    world.runUntil("the supervisor replies", () -> !replies.isEmpty(), 1_000);
    assertThat(replies).containsExactly(EngineReply.OK);
  }

  /** The replicas keep their data, as while they wait for a full sync. */
  void cutReplicas() {
    world.servers().stream().skip(1).forEach(r -> world.network.cut(r, world.data(1)));
  }

  void keepExpiring(SimulatedDataServer master) {
    master.expire(1);
    world.scheduler.in(50, () -> keepExpiring(master));
  }

  /** A pair in which only the master has the data, and is dead. */
  SimulatedDataServer cacheThatRestartedEmpty(PrimarySettings settings) {
    start(1, settings).kill();
    world.data(2).kill();
    world.data(2).restart(StartupData.EMPTY);
    return world.data(2);
  }
}
