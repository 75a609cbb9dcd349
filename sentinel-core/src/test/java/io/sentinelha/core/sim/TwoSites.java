package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.quorum.standby.DiscardConsent;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.SyncVerdict;
import io.sentinelha.quorum.view.Position;
import java.util.BitSet;
import java.util.function.BooleanSupplier;

/** A source under writes, its standby, and an operator who does what the commands do. */
final class TwoSites {

  static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);

  private static final long WRITE_MILLIS = 100;
  private static final long PATIENCE_MILLIS = 90_000;

  final SimulationRun world;
  final SimulatedSite source;
  final SimulatedSite standby;
  final SimulatedLink link;
  final StandbyChecker checker;

  /** The writes that either site has accepted since this was last cleared. */
  final BitSet accepted = new BitSet();

  TwoSites(SimulationRun world, boolean isGuarded) {
    this.world = world;
    world.configureReplication(6_000, 300, 1_000);
    PrimarySettings settings = isGuarded ? SETTINGS.withWriteSafety(WriteSafety.GUARDED) : SETTINGS;
    source = new SimulatedSite(world, "p", settings);
    standby = new SimulatedSite(world, "q", settings);
    link = new SimulatedLink(standby, source, standby.linkAddress);
    checker = new StandbyChecker(source, standby, link);
    world.scheduler.in(WRITE_MILLIS, this::write);
  }

  /** One client writes to the source's master, and one to the standby's once it is a primary. */
  private void write() {
    world.scheduler.in(WRITE_MILLIS, this::write);
    write(source.master());
    if (checker.isPromoted()) {
      write(standby.master());
    }
  }

  private void write(SimulatedDataServer server) {
    int id = world.newWrite();
    if (server.isRunning() && server.write(id) == SimulatedDataServer.WriteResult.TAKEN) {
      accepted.set(id);
    }
  }

  /** Runs until the standby follows. */
  TwoSites start() {
    await("discovery", () -> isAcquainted(source) && isAcquainted(standby));
    follow();
    return this;
  }

  private static boolean isAcquainted(SimulatedSite site) {
    return site.supervisors.stream()
        .allMatch(s -> s.peersOf(site.name) == 2 && s.replicasOf(site.name) == 2);
  }

  /** {@code standby follow --discard}. */
  void follow() {
    beginFollow();
    await("the first sync", () -> standby.allReport(Kind.STANDBY) && isCurrent());
    checker.follows();
  }

  /** The same, without the wait for the sync. */
  void beginFollow() {
    checker.discards();
    if (!standby.writes().isEmpty()) {
      Dataset shown = source.master().data();
      DiscardConsent consent =
          new DiscardConsent(
              standby.since(),
              source.master().runId(),
              new Position(shown.stream(), shown.offset()));
      standby.supervisors.forEach(
          s -> s.ask(id -> new Event.ConsentGiven(id, standby.name, consent), reply -> {}));
    }
    standby.changeRole(Kind.SEEDING);
  }

  /** {@code standby promote --force}. */
  void promote() {
    checker.mayPromote(true);
    standby.changeRole(Kind.PRIMARY);
    await("the promotion", () -> standby.master().isMaster() && standby.allReport(Kind.PRIMARY));
  }

  /** Whether both groups are healthy, and the standby receives the source's writes. */
  boolean isCurrent() {
    SimulatedDataServer head = standby.master();
    return source.isHealthy()
        && standby.isHealthy()
        && head.isLinked()
        && head.data().stream().equals(source.master().data().stream())
        && source.master().data().offset() - head.data().offset() <= 2;
  }

  boolean isDiverged() {
    return !standby.master().isLinked()
        && link.lastVerdict
            .filter(v -> v instanceof SyncVerdict.Refused refused && refused.isDiverged())
            .isPresent();
  }

  /** The steps of {@code standby switchover} before the promotion. */
  void stopSource() {
    source.changeRole(Kind.STOPPED);
    await("the stop", () -> source.allReport(Kind.STOPPED) && source.master().guard().isStopped());
    Dataset last = source.master().data().copy();
    await(
        "the last writes",
        () -> standby.servers().stream().allMatch(s -> s.data().offset() >= last.offset()));
  }

  /** {@code standby switchover --abort}, which has no effect after a promotion. */
  void abort() {
    await(
        "a settled role", () -> standby.allReport(Kind.STANDBY) || standby.allReport(Kind.PRIMARY));
    long before = standby.since();
    while (standby.allReport(Kind.STANDBY) && standby.since() == before) {
      standby.request(standby.supervisors.get(0), Kind.STANDBY, standby.version());
      world.run(500);
      await("the abort", () -> standby.allReport(Kind.STANDBY) || standby.allReport(Kind.PRIMARY));
    }
    if (standby.allReport(Kind.STANDBY)) {
      source.changeRole(Kind.PRIMARY);
    }
  }

  void await(String what, BooleanSupplier condition) {
    long end = world.scheduler.now() + PATIENCE_MILLIS;
    while (!condition.getAsBoolean()) {
      if (world.scheduler.now() >= end) {
        throw new InvariantViolation(world, StandbyChecker.RECOVERS, what + describe());
      }
      world.run(WRITE_MILLIS);
    }
  }

  private String describe() {
    return "; the link: "
        + link.lastVerdict
        + world.servers().stream().map(s -> "\n" + s.describe() + " " + s.guard()).toList();
  }
}
