package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.report.StatusJson;
import io.sentinelha.quorum.stock.Obstacle;
import io.sentinelha.quorum.view.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** Three supervisors and some bundled servers at write-safety lossless, for scripted scenarios. */
public final class LosslessGroup {

  static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withFailoverTimeoutMillis(10_000)
          .withWriteSafety(WriteSafety.LOSSLESS);

  public final SimulationRun world;
  final AcknowledgedWrites writes;

  /** Every server has sync-replicas in its configuration. No time has passed yet. */
  LosslessGroup(SimulationRun world) {
    this.world = world;
    this.writes = new AcknowledgedWrites(world);
    world.servers().forEach(server -> server.setGuard(SETTINGS.enforcedGuard()));
  }

  static LosslessGroup of(int servers) {
    return new LosslessGroup(SimulationRun.of(7, 3, servers - 1, SETTINGS));
  }

  /** A running group of three Redis servers, set up as by {@code sentinel init}. */
  public static LosslessGroup ofStockServers() {
    LosslessGroup group = of(3);
    group.world.servers().forEach(LosslessGroup::makeStock);
    group.world.runUntil(
        "all supervisors know the group", group.world::isDiscoveryComplete, 15_000);
    group.writes.writeUntilAcknowledged(group.server(1));
    group.world.run(3_000);
    group.forgetEvents(); // Of the election that saves the replica set.
    return group;
  }

  static void makeStock(SimulatedDataServer server) {
    server.isAlwaysRedis = true;
    server.isAppendOnly = true;
    server.syncsEveryWrite = true;
    server.startsWithoutRole = true;
  }

  void writeEverywhere(long millis) {
    for (long left = millis; left > 0; left -= 100) {
      world.servers().forEach(writes::write);
      world.run(100);
    }
  }

  /** Runs until server 1 leads a view of all servers and has acknowledged a write. */
  LosslessGroup start() {
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    awaitFullReplicaSet();
    writes.writeUntilAcknowledged(server(1));
    world.run(3_000);
    forgetEvents();
    return this;
  }

  public SimulatedDataServer server(int n) {
    return world.data(n);
  }

  /** Starts a replica of server 1. It is a redis-server until it is given sync-replicas. */
  SimulatedDataServer addServer() {
    int n = world.dataOf(MASTER).size() + 1;
    Endpoint address = new Endpoint("10.0.0." + n, 6379);
    return new SimulatedDataServer(
        world, MASTER, MASTER + n, address, Optional.of(server(1).address));
  }

  List<String> events() {
    return world.supervisors().stream()
        .flatMap(supervisor -> supervisor.notices.stream())
        .map(Notice::event)
        .toList();
  }

  /** What the first running supervisor knows of a group of stock servers. */
  StockView stock() {
    return world.supervisors().stream()
        .filter(SimulatedHost::isRunning)
        .findFirst()
        .orElseThrow()
        .master(MASTER)
        .stock()
        .orElseThrow();
  }

  Optional<Obstacle> obstacle() {
    return stock().outage().map(StockView.Wait::obstacle);
  }

  public void forgetEvents() {
    world.supervisors().forEach(supervisor -> supervisor.notices.clear());
  }

  /** Runs until a supervisor has logged this event, and returns that supervisor. */
  SimulatedSupervisor awaitEvent(String event) {
    world.runUntil(event, () -> events().contains(event), 30_000);
    return world.supervisors().stream()
        .filter(s -> s.notices.stream().anyMatch(notice -> notice.event().equals(event)))
        .findFirst()
        .orElseThrow();
  }

  void awaitMaster(SimulatedDataServer server, long millis) {
    world.runUntil(server + " leads", () -> server.isLeading() && world.allAgreeOn(server), millis);
  }

  /** Runs until all servers have stored one view whose only replica set is all of them. */
  void awaitFullReplicaSet() {
    world.runUntil(
        "all servers are members",
        () ->
            world.dataOf(MASTER).stream()
                .flatMap(server -> server.participant.led().stream())
                .anyMatch(this::isStoredByAll),
        30_000);
  }

  private boolean isStoredByAll(View view) {
    List<SimulatedDataServer> servers = world.dataOf(MASTER);
    return view.sets().size() == 1
        && view.newestSet().members().size() == servers.size()
        && servers.stream()
            .map(server -> server.participant.state())
            .allMatch(own -> view.hasMember(own.id()) && own.view().equals(Optional.of(view)));
  }

  /** Has the master acknowledge a write that these replicas do not receive. */
  void writeWithout(SimulatedDataServer master, SimulatedDataServer... replicas) {
    for (SimulatedDataServer replica : replicas) {
      world.network.cut(master, replica);
    }
    writes.writeUntilAcknowledged(master);
  }

  /** Sends SENTINEL FAILOVER to supervisor 1. */
  EngineReply ask(LongFunction<Event> command) {
    List<EngineReply> replies = new ArrayList<>();
    world.supervisor(1).ask(command, replies::add);
    world.runUntil("the supervisor replies", () -> !replies.isEmpty(), 2_000);
    return replies.getFirst();
  }

  void keep(SimulatedDataServer server) {
    assertThat(ask(id -> new Event.KeepCopy(id, MASTER, server.address))).isEqualTo(EngineReply.OK);
  }

  void pauseFailovers() {
    ask(id -> new Event.PauseFailovers(id, MASTER, 600_000, 0, 0, ""));
    world.run(3_000);
  }

  String status() {
    SimulatedSupervisor supervisor = world.supervisor(1);
    return StatusJson.of(HealthChecks.report(supervisor.view(), supervisor.localNow()), "", 0);
  }

  void forceFailover() {
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), reply -> {});
  }

  /** Asks supervisor 1 for a switchover, and waits for the reply. */
  EngineReply switchOver(Optional<SimulatedDataServer> to) {
    List<EngineReply> replies = new ArrayList<>();
    world
        .supervisor(1)
        .ask(
            id -> new Event.Switchover(id, MASTER, to.map(server -> server.address), 10_000),
            replies::add);
    world.runUntil("the switchover is answered", () -> !replies.isEmpty(), 20_000);
    return replies.get(0);
  }

  /** Ends all faults. The group must become writable with every acknowledged write. */
  void assertRecovers() {
    world.network.heal();
    world.allHosts().forEach(SimulatedHost::resume);
    world.allHosts().stream().filter(host -> !host.isAlive()).forEach(SimulatedHost::restart);
    writes.assertAllSurvive();
    assertThat(events()).doesNotContain("+failover-unsafe");
  }
}
