package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The incidents of a simulation with two sites. Each ends by itself. */
final class SiteFaults {

  enum Incident {
    SOURCE_MASTER_DIES(true),
    SOURCE_MASTER_IS_CUT_OFF(true),
    SOURCE_FAILS_OVER(true),
    SOURCE_SWITCHES_OVER_TWICE(true),
    STANDBY_MISSES_A_SWITCHOVER(true),
    SOURCE_REPLICA_LAGS(true),
    SOURCE_LOSES_ITS_REPLICAS(true),
    SOURCE_RESTARTS_CLEANLY(true),
    SITES_ARE_CUT(true),
    LINK_RESTARTS(true),
    HEAD_DIES(true),
    HEAD_IS_PROMOTED_BY_HAND(true),
    STANDBY_FAILS_OVER(true),
    STANDBY_RESTARTS(true),
    STANDBY_IS_PARTITIONED(true),
    SUPERVISORS_FAIL(true),
    SOURCE_RETURNS_EMPTY(false),
    SOURCE_RETURNS_OLD(false),
    SOURCE_RETURNS_WITH_NEW_IDS(false),
    SOURCE_PROMOTES_AN_OLD_REPLICA(false);

    /** Whether the standby must get through it without an operator, if nothing else happens. */
    final boolean isHarmless;

    Incident(boolean isHarmless) {
      this.isHarmless = isHarmless;
    }

    /** Whether an operator would do this on purpose. */
    boolean isMaintenance() {
      return switch (this) {
        case SOURCE_FAILS_OVER,
            SOURCE_SWITCHES_OVER_TWICE,
            STANDBY_MISSES_A_SWITCHOVER,
            SOURCE_RESTARTS_CLEANLY,
            SOURCE_RETURNS_WITH_NEW_IDS,
            SITES_ARE_CUT,
            LINK_RESTARTS,
            STANDBY_FAILS_OVER,
            STANDBY_RESTARTS ->
            true;
        default -> false;
      };
    }
  }

  private final SimulationRun world;
  private final SimulatedSite source;
  private final SimulatedSite standby;
  private final SimulatedLink link;
  private final SplittableRandom random;
  private long endsAt;

  SiteFaults(TwoSites sites) {
    this.world = sites.world;
    this.source = sites.source;
    this.standby = sites.standby;
    this.link = sites.link;
    this.random = world.newRandom();
  }

  void inject(Incident incident) {
    long millis = 200L + random.nextInt(random.nextBoolean() ? 1_500 : 9_000);
    if (world.journal.writesLines()) {
      world.journal.line("----", incident + " for " + millis + " ms");
    }
    switch (incident) {
      case SOURCE_MASTER_DIES -> crash(source.master(), StartupData.DATA, millis);
      case SOURCE_MASTER_IS_CUT_OFF -> isolate(source, 1 + random.nextInt(2), millis);
      case SOURCE_FAILS_OVER -> force(source);
      case SOURCE_SWITCHES_OVER_TWICE -> {
        if (random.nextBoolean()) {
          restart(link, 6_000 + millis);
        }
        switchSource();
        later(1_500 + random.nextInt(3_000), this::switchSource);
      }
      case STANDBY_MISSES_A_SWITCHOVER -> {
        restartStandby(3_000 + millis);
        later(500, this::switchSource);
      }
      case SOURCE_REPLICA_LAGS -> lag(millis);
      case SOURCE_LOSES_ITS_REPLICAS ->
          replicas(source).forEach(replica -> crash(replica, anyData(), millis));
      case SOURCE_RESTARTS_CLEANLY -> restartSource(StartupData.DATA, false, millis);
      case SITES_ARE_CUT -> cut(source.hosts(), withLink(standby.hosts()), millis);
      case LINK_RESTARTS -> restart(link, millis);
      case HEAD_DIES -> crashHead(millis);
      case HEAD_IS_PROMOTED_BY_HAND -> standby.master().receive(standby.master()::promoteByHand);
      case STANDBY_FAILS_OVER -> force(standby);
      case STANDBY_RESTARTS -> restartStandby(millis);
      case STANDBY_IS_PARTITIONED -> isolate(standby, 1 + random.nextInt(2), millis);
      case SUPERVISORS_FAIL -> failSupervisors(standby, millis);
      case SOURCE_RETURNS_EMPTY ->
          restartSource(StartupData.EMPTY, false, random.nextBoolean() ? 1 : millis);
      case SOURCE_RETURNS_OLD -> restartSource(StartupData.OLD, false, millis);
      case SOURCE_RETURNS_WITH_NEW_IDS -> restartSource(anyData(), true, millis);
      case SOURCE_PROMOTES_AN_OLD_REPLICA -> promoteOldReplica();
    }
  }

  /** Runs until all incidents have ended. */
  void awaitEnd() {
    while (world.scheduler.now() <= endsAt) {
      world.run(endsAt + 1 - world.scheduler.now());
    }
  }

  private void later(long millis, Runnable repair) {
    endsAt = Math.max(endsAt, world.scheduler.now() + millis);
    world.scheduler.in(millis, repair);
  }

  private <T> T one(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private StartupData anyData() {
    return one(List.of(StartupData.DATA, StartupData.OLD, StartupData.EMPTY));
  }

  private static List<SimulatedDataServer> replicas(SimulatedSite site) {
    return site.servers().stream().filter(s -> s != site.master()).toList();
  }

  private List<SimulatedHost> withLink(List<SimulatedHost> hosts) {
    List<SimulatedHost> all = new ArrayList<>(hosts);
    all.add(link);
    return all;
  }

  private void crash(SimulatedDataServer server, StartupData with, long millis) {
    if (server.isAlive()) {
      server.kill();
      later(millis, () -> server.restart(with));
    }
  }

  private void restart(SimulatedHost host, long millis) {
    if (host.isAlive()) {
      host.kill();
      later(millis, host::restart);
    }
  }

  private void cut(List<? extends SimulatedHost> left, List<SimulatedHost> right, long millis) {
    left.forEach(a -> right.forEach(b -> world.network.cut(a, b)));
    later(millis, () -> left.forEach(a -> right.forEach(b -> world.network.restore(a, b))));
  }

  /**
   * Cuts the master, and perhaps a replica, off from the rest of the site but not from the link.
   */
  private void isolate(SimulatedSite site, int nodes, long millis) {
    List<SimulatedHost> apart = new ArrayList<>(List.of(site.master(), one(replicas(site))));
    apart.subList(nodes, apart.size()).clear();
    if (random.nextBoolean()) {
      apart.add(one(site.supervisors));
    }
    cut(apart, site.hosts().stream().filter(host -> !apart.contains(host)).toList(), millis);
  }

  private void force(SimulatedSite site) {
    one(site.supervisors).ask(id -> new Event.ForceFailover(id, site.name), reply -> {});
  }

  private void switchSource() {
    source.switchOver(one(source.supervisors));
  }

  /** The link loses its replica just when the other one has fallen behind unnoticed. */
  private void lag(long millis) {
    for (SimulatedDataServer replica : replicas(source)) {
      if (link.sessions.values().stream().anyMatch(session -> session.server() == replica)) {
        later(1_500, () -> crash(replica, StartupData.DATA, millis));
      } else {
        cut(List.of(replica), List.of(source.master()), 1_500 + millis);
      }
    }
  }

  private void restartSource(StartupData with, boolean isAppendOnly, long millis) {
    for (SimulatedDataServer server : source.servers()) {
      server.isAppendOnly |= isAppendOnly;
      crash(server, with, server.isMaster() ? millis : millis + Math.min(500, millis));
    }
  }

  private void crashHead(long millis) {
    SimulatedDataServer head = standby.master();
    if (head.isAlive() && random.nextInt(3) == 0) {
      head.kill();
      head.forgetMaster();
      StartupData with = anyData();
      later(millis, () -> head.restart(with));
    } else {
      crash(head, anyData(), millis);
    }
  }

  private void restartStandby(long millis) {
    boolean isAppendOnly = random.nextBoolean();
    for (SimulatedDataServer server : standby.servers()) {
      server.isAppendOnly = isAppendOnly;
      crash(server, one(List.of(StartupData.DATA, StartupData.OLD)), millis);
    }
    withLink(List.copyOf(standby.supervisors)).forEach(host -> restart(host, millis));
  }

  /** One or two of them fail. */
  void failSupervisors(SimulatedSite site, long millis) {
    int first = random.nextInt(3);
    for (int i = random.nextInt(2); i >= 0; i--) {
      failSupervisor(site.supervisors.get((first + i) % 3), millis);
    }
  }

  void failSupervisor(SimulatedSupervisor supervisor, long millis) {
    switch (random.nextInt(4)) {
      case 0 -> restart(supervisor, millis);
      case 1 -> {
        supervisor.pause();
        later(millis, supervisor::resume);
      }
      case 2 -> {
        supervisor.failDisk(true);
        later(millis, () -> supervisor.failDisk(false));
      }
      default ->
          cut(
              List.of(supervisor),
              world.allHosts().stream().filter(host -> host != supervisor).toList(),
              millis);
    }
  }

  /** An operator promotes a replica that has been cut off for over a minute, and drops the rest. */
  private void promoteOldReplica() {
    SimulatedDataServer old = one(replicas(source));
    List<SimulatedHost> others = withLink(source.hosts());
    others.remove(old);
    cut(List.of(old), others, 75_000);
    later(
        75_000,
        () -> {
          if (old.isRunning()) {
            old.promoteByHand();
            source.servers().stream()
                .filter(server -> server != old && server.isRunning())
                .forEach(server -> server.replicaOf(Optional.of(old.address)));
          }
        });
  }
}
