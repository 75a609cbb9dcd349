package io.sentinelha.core.sim;

import io.sentinelha.core.sim.SiteFaults.Incident;
import io.sentinelha.core.sim.fault.HelloForger;
import io.sentinelha.core.sim.run.RunOutcome;
import io.sentinelha.core.sim.run.Simulation;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * One seed of {@code bin/sim --standby}: a standby follows its source through up to three
 * incidents. Every other run ends with a switchover during which supervisors fail, and some with
 * one of the {@link SiteDisasters}.
 */
public final class StandbyRun {

  private final SimulationRun world;
  private final SplittableRandom random;
  private final TwoSites sites;
  private final SiteFaults faults;

  /** How the incidents ended, if all were maintenance and the source has lost no write. */
  private Optional<String> maintenance = Optional.empty();

  private StandbyRun(long seed, boolean writesLines) {
    world = new SimulationRun(seed);
    if (writesLines) {
      world.journal.writeLines();
    }
    random = world.newRandom();
    sites = new TwoSites(world, random.nextInt(3) == 0);
    faults = new SiteFaults(sites);
    world.network.latencyUpTo(2 + random.nextInt(8));
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Map<String, Integer> results = new ConcurrentSkipListMap<>();
    int status =
        Simulation.run(
            List.of(args),
            seed -> {
              StandbyRun run = new StandbyRun(seed, false);
              RunOutcome outcome = run.run();
              run.maintenance.ifPresent(result -> results.merge(result, 1, Integer::sum));
              return outcome;
            },
            seed -> new StandbyRun(seed, true).run(),
            System.out,
            System.err);
    results.forEach((result, seeds) ->
        System.out.println("maintenance without a loss: " + seeds + " " + result));
    System.exit(status);
  }

  public static RunOutcome of(long seed) {
    return new StandbyRun(seed, false).run();
  }

  /** Both sites authenticate hellos with one secret, and a client carries them between the two. */
  static RunOutcome withForgedHellos(long seed) {
    StandbyRun run = new StandbyRun(seed, false);
    run.world.supervisors().forEach(s -> s.authenticateHellos(HelloForger.REQUIRED));
    new HelloForger(run.world).start();
    return run.run();
  }

  private RunOutcome run() {
    Optional<InvariantViolation> violation = Optional.empty();
    try {
      sites.start();
      world.run(2_000 + random.nextInt(5_000));
      runIncidents();
      if (random.nextBoolean()) {
        switchOver();
      } else if (random.nextBoolean()) {
        runDisaster();
      }
    } catch (InvariantViolation e) {
      violation = Optional.of(e);
    }
    return new RunOutcome(
        world.seed,
        world.journal.hash(),
        world.scheduler.now(),
        world.writes(),
        sites.accepted.cardinality(),
        Map.of(),
        world.servers().stream().mapToInt(server -> server.promotions).sum(),
        0,
        List.of(),
        Optional.empty(),
        violation.map(InvariantViolation::rule),
        violation.map(e -> String.valueOf(e.getMessage())).orElse(""),
        world.journal.lines());
  }

  private void runIncidents() {
    int count = 1 + random.nextInt(3);
    boolean mayDiverge = count > 1;
    List<Incident> incidents = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Incident incident = List.of(Incident.values()).get(random.nextInt(Incident.values().length));
      mayDiverge |= !incident.isHarmless;
      incidents.add(incident);
      faults.inject(incident);
      world.run(random.nextInt(4_000));
    }
    faults.awaitEnd();
    world.run(3_000);
    boolean isExcused = mayDiverge;
    sites.await(
        "the end of the incidents",
        () -> {
          if (isExcused) {
            sites.source.attachLeftAlone();
          }

          return sites.isCurrent() || (isExcused && sites.source.isHealthy() && sites.isDiverged());
        });
    if (incidents.stream().allMatch(Incident::isMaintenance)) {
      noteMaintenance(incidents);
    }
    if (!sites.isCurrent()) {
      sites.follow();
    }
  }

  private void noteMaintenance(List<Incident> incidents) {
    // The link may refuse for a moment, until the source has published its latest fork.
    world.run(sites.isCurrent() ? 0 : 12_000);
    BitSet lost = sites.standby.writes();
    lost.andNot(sites.source.writes());
    if (lost.isEmpty()) {
      maintenance =
          Optional.of(
              sites.isDiverged()
                  ? "needed an operator (%s): %s"
                      .formatted(sites.link.lastVerdict.orElseThrow(), cause(incidents))
                  : "followed again");
    }
  }

  private static String cause(List<Incident> incidents) {
    return incidents.contains(Incident.SOURCE_RETURNS_WITH_NEW_IDS)
        ? "the whole source restarted from append-only files"
        : incidents.stream().sorted().distinct().toList().toString();
  }

  private void runDisaster() {
    world.run(11_000); // Every supervisor has read every node since the incidents.
    sites.await("a calm", () -> sites.isCurrent() && sites.standby.allReport(Kind.STANDBY));
    SiteDisasters disasters = new SiteDisasters(sites);
    switch (random.nextInt(3)) {
      case 0 -> disasters.loseSourceWhileSeeding(1 + random.nextInt(3_000));
      case 1 -> disasters.promoteBesideFullerCopy(random.nextInt(8_000));
      default -> disasters.forceWithLastSupervisor(random.nextInt(3), random.nextBoolean());
    }
  }

  private void switchOver() {
    SimulatedSite standby = sites.standby;
    world.run(3_000);
    sites.await("a calm", () -> sites.isCurrent() && standby.allReport(Kind.STANDBY));
    sites.accepted.clear();
    long version = standby.version();
    sites.stopSource();
    SimulatedSupervisor leader = standby.supervisors.get(random.nextInt(3));
    sites.checker.mayPromote(true);
    standby.request(leader, Kind.PRIMARY, version);
    world.run(random.nextInt(60));
    faults.failSupervisor(leader, 500 + random.nextInt(6_000));
    switch (random.nextInt(4)) {
      case 0 -> faults.failSupervisors(standby, 500 + random.nextInt(3_000));
      case 1 -> faults.failSupervisors(sites.source, 500 + random.nextInt(3_000));
      case 2 -> faults.inject(Incident.SOURCE_MASTER_DIES);
      default -> {}
    }
    faults.awaitEnd();
    SimulatedSite writer = random.nextBoolean() ? finish() : abort(leader, version);
    sites.await(writer.name + " takes writes", () -> writer.isHealthy() && takesWrites(writer));
    world.run(3_000);
    BitSet lost = (BitSet) sites.accepted.clone();
    BitSet kept = new BitSet();
    writer.master().data().mark(kept);
    lost.andNot(kept);
    // Replication is asynchronous, so an ordinary failover after the switchover can lose writes.
    ((BitSet) lost.clone()).stream().filter(sites.checker::isLeftToFailover).forEach(lost::clear);
    if (writer == standby && !lost.isEmpty()) {
      throw new InvariantViolation(world, StandbyChecker.ONE_WRITER, "lost " + lost);
    }
  }

  private SimulatedSite finish() {
    if (!sites.checker.isPromoted()) {
      sites.standby.changeRole(Kind.PRIMARY);
    }
    return sites.standby;
  }

  private SimulatedSite abort(SimulatedSupervisor leader, long version) {
    sites.abort();
    if (sites.checker.isPromoted()) {
      return sites.standby;
    }
    sites.checker.mayPromote(false);
    sites.standby.request(leader, Kind.PRIMARY, version); // From the interrupted command.
    return sites.source;
  }

  private boolean takesWrites(SimulatedSite site) {
    int last = sites.accepted.length() - 1;
    return last >= world.writes() - 1 && site.master().data().contains(last);
  }
}
