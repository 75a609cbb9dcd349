package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.World.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.quorum.view.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Three supervisors and some bundled servers at write-safety lossless, for scripted scenarios. */
final class LosslessGroup {

  static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withFailoverTimeoutMillis(10_000)
          .withWriteSafety(WriteSafety.LOSSLESS);

  final World world;
  final AcknowledgedWrites writes;

  /** Every server has sync-replicas in its configuration. No time has passed yet. */
  LosslessGroup(World world) {
    this.world = world;
    this.writes = new AcknowledgedWrites(world);
    world.servers().forEach(server -> server.setGuard(SETTINGS.enforcedGuard()));
  }

  static LosslessGroup of(int servers) {
    return new LosslessGroup(World.of(7, 3, servers - 1, SETTINGS));
  }

  /** Runs until server 1 leads a view of all servers and has acknowledged a write. */
  LosslessGroup start() {
    world.until("all supervisors know the group", world::isAcquainted, 15_000);
    awaitFullReplicaSet();
    writes.writeUntilAcknowledged(server(1));
    world.run(3_000);
    forgetEvents();
    return this;
  }

  DataServer server(int n) {
    return world.data(n);
  }

  /** Starts a replica of server 1. It is a redis-server until it is given sync-replicas. */
  DataServer addServer() {
    int n = world.dataOf(PRIMARY).size() + 1;
    Endpoint address = new Endpoint("10.0.0." + n, 6379);
    return new DataServer(world, PRIMARY, PRIMARY + n, address, Optional.of(server(1).address));
  }

  List<String> events() {
    return world.supervisors().stream()
        .flatMap(supervisor -> supervisor.notices.stream())
        .map(Notice::event)
        .toList();
  }

  void forgetEvents() {
    world.supervisors().forEach(supervisor -> supervisor.notices.clear());
  }

  /** Runs until a supervisor has logged this event, and returns that supervisor. */
  Supervisor awaitEvent(String event) {
    world.until(event, () -> events().contains(event), 30_000);
    return world.supervisors().stream()
        .filter(s -> s.notices.stream().anyMatch(notice -> notice.event().equals(event)))
        .findFirst()
        .orElseThrow();
  }

  void awaitMaster(DataServer server, long millis) {
    world.until(server + " leads", () -> server.isLeading() && world.allName(server), millis);
  }

  /** Runs until all servers have stored one view whose only replica set is all of them. */
  void awaitFullReplicaSet() {
    world.until(
        "all servers are members",
        () ->
            world.dataOf(PRIMARY).stream()
                .flatMap(server -> server.participant.led().stream())
                .anyMatch(this::isStoredByAll),
        30_000);
  }

  private boolean isStoredByAll(View view) {
    List<DataServer> servers = world.dataOf(PRIMARY);
    return view.sets().size() == 1
        && view.newestSet().members().size() == servers.size()
        && servers.stream()
            .map(server -> server.participant.state())
            .allMatch(own -> view.hasMember(own.id()) && own.view().equals(Optional.of(view)));
  }

  /** Has the master acknowledge a write that these replicas do not receive. */
  void writeWithout(DataServer master, DataServer... replicas) {
    for (DataServer replica : replicas) {
      world.network.cut(master, replica);
    }
    writes.writeUntilAcknowledged(master);
  }

  /** Sends SENTINEL FAILOVER to supervisor 1. */
  void forceFailover() {
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, PRIMARY), reply -> {});
  }

  /** Asks supervisor 1 for a switchover, and waits for the reply. */
  Reply switchOver(Optional<DataServer> to) {
    List<Reply> replies = new ArrayList<>();
    world
        .supervisor(1)
        .ask(
            id -> new Event.Switchover(id, PRIMARY, to.map(server -> server.address), 10_000),
            replies::add);
    world.until("the switchover is answered", () -> !replies.isEmpty(), 20_000);
    return replies.get(0);
  }

  /** Ends all faults. The group must become writable with every acknowledged write. */
  void assertRecovers() {
    world.network.heal();
    world.everybody().forEach(Host::resume);
    world.everybody().stream().filter(host -> !host.isAlive()).forEach(Host::restart);
    writes.assertAllSurvive();
    assertThat(events()).doesNotContain("+failover-unsafe");
  }
}
