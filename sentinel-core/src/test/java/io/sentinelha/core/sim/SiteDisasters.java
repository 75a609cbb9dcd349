package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import java.util.BitSet;
import java.util.List;

/**
 * The losses that need an operator's command. Each begins with two healthy sites, and ends a run.
 */
record SiteDisasters(
    TwoSites sites, SimulationRun world, SimulatedSite source, SimulatedSite standby) {

  SiteDisasters(TwoSites sites) {
    this(sites, sites.world, sites.source, sites.standby);
  }

  /** The source is lost between {@code follow --discard} and its sync, and returns without data. */
  void loseSourceWhileSeeding(long millis) {
    sites.link.kill();
    world.run(2_000);
    BitSet before = standby.writes();
    sites.beginFollow();
    source.servers().forEach(SimulatedHost::kill);
    sites.link.restart();
    world.run(millis);
    source.servers().forEach(server -> server.restart(StartupData.EMPTY));
    world.run(8_000);
    requireKept(before);
  }

  /** The source is lost, and stale replicas return from append-only files before the head does. */
  void leaveStaleHead(long millis) {
    SimulatedDataServer head = standby.master();
    List<SimulatedDataServer> stale = standby.servers().stream().filter(s -> s != head).toList();
    standby.servers().forEach(server -> server.isAppendOnly = true);
    stale.forEach(SimulatedHost::kill);
    world.run(1_000 + millis);
    source.hosts().forEach(SimulatedHost::powerOff);
    head.kill();
    stale.forEach(server -> server.restart(StartupData.DATA));
    sites.await("a new head", () -> standby.master() != head && standby.allReport(Kind.STANDBY));
    head.restart(StartupData.DATA);
    world.run(3_000 + millis);
  }

  void promoteBesideFullerCopy(long millis) {
    leaveStaleHead(millis);
    BitSet before = standby.writes();
    sites.promote();
    sites.await("the replicas", standby::isHealthy);
    requireKept(before);
  }

  /** The primary loses its master and two supervisors, and the last one forces a failover. */
  void forceWithLastSupervisor(int index, boolean restarts) {
    SimulatedSupervisor last = source.supervisors.get(index);
    SimulatedDataServer former = source.master();
    former.kill();
    source.supervisors.stream().filter(s -> restarts || s != last).forEach(SimulatedHost::kill);
    if (restarts) {
      last.restart();
    }
    world.run(3_000);
    last.ask(id -> new Event.ForceFailover(id, source.name), reply -> {});
    sites.await(
        "the forced failover", () -> source.master() != former && source.master().isMaster());
  }

  private void requireKept(BitSet writes) {
    writes.andNot(standby.writes());
    if (!writes.isEmpty()) {
      throw new InvariantViolation(
          world, StandbyChecker.SHOWN, "the standby lost " + writes.cardinality() + " writes");
    }
  }
}
