package io.sentinelha.it.checker.compare;

import static io.sentinelha.group.LocalGroup.NAME;

import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.SentinelWriter.Acknowledged;
import io.sentinelha.it.checker.Polling;
import io.sentinelha.it.checker.compare.ComparedScenario.Workload;
import io.sentinelha.it.checker.compare.ScenarioResult.Ending;
import io.sentinelha.it.checker.compare.ScenarioResult.Writes;
import io.sentinelha.it.checker.compare.Surroundings.NameOutage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Runs one scenario under one kind of supervisor. */
final class ScenarioRun {

  static final String STAGE_MISSED_IN_OUTAGE = "stage missed in an outage";
  static final String GIVEN_UP = "given up after step ";
  static final String COMMAND_REFUSED = "a supervisor refused a command";

  private static final int POLL_MILLIS = 250;
  private static final int COUNTER_REFRESH_MILLIS = 500;

  /** After an outage, so that the supervisors see a master whose counters have expired. */
  private static final int COUNTER_BACKOFF_MILLIS = 3_000;

  /** Enough for redis-sentinel to repeat an election after a split vote. */
  private static final int STAGE_MILLIS = 35_000;

  /** One INFO period, after which the supervisors have seen the last step. */
  private static final int NOTICE_MILLIS = 11_000;

  /** redis-sentinel corrects a wrong role at the first INFO that comes 8 s after it noticed. */
  private static final int CORRECTION_MILLIS = 22_000;

  private static final int SETTLE_MILLIS = 3_000;

  /** redis-sentinel replaces a master that reports itself a replica after up to this long. */
  static final int REFERENCE_LIMIT_MILLIS = 38_000;

  /** Looks after the group while the scenario runs; is called after each poll. */
  @FunctionalInterface
  interface Attendant {
    Attendant NONE = (group, observer, clock) -> {};

    void attend(ComparedGroup group, GroupObserver observer, ScenarioClock clock)
        throws IOException, InterruptedException;
  }

  private final ComparedScenario scenario;
  private final ComparedGroup group;
  private final Attendant attendant;
  private final ScenarioClock clock;
  private final GroupObserver observer;
  private final IncidentInjector injector;
  private final HealthCommands commands;
  private final List<String> course = new ArrayList<>();
  private final List<Long> incidentNanos = new ArrayList<>();
  private long refreshDueMillis;

  private ScenarioRun(
      ComparedGroup group, HealthCommands commands, Attendant attendant, PrintWriter timeline) {
    this.commands = commands;
    this.scenario = group.scenario;
    this.group = group;
    this.attendant = attendant;
    this.clock = new ScenarioClock(timeline);
    this.observer = new GroupObserver(group, clock);
    this.injector = new IncidentInjector(group, clock);
  }

  /**
   * Leaves the logs and timeline.txt in the directory.
   *
   * @param limitMillis how long after the last step an outage counts as permanent
   */
  static ScenarioResult execute(
      Supervisors supervisors, int limitMillis, Attendant attendant, Path directory)
      throws IOException, InterruptedException {
    ComparedScenario scenario = supervisors.scenario();
    Files.createDirectories(directory);
    try (var timeline =
            new PrintWriter(Files.newBufferedWriter(directory.resolve("timeline.txt")));
        var group = new ComparedGroup(supervisors, directory)) {
      timeline.println("seed " + scenario.seed() + ": " + scenario);
      group.servers.forEach(server -> timeline.println(server + " has port " + server.port));
      group.installSupervisors();
      var commands = new HealthCommands(group, supervisors.launcher(), directory);
      commands.askFirst();
      return new ScenarioRun(group, commands, attendant, timeline).run(limitMillis);
    }
  }

  private ScenarioResult run(int limitMillis) throws IOException, InterruptedException {
    Optional<SentinelWriter> writer =
        scenario.workload() == Workload.NO_WRITES
            ? Optional.empty()
            : Optional.of(
                new SentinelWriter(
                    group.processes,
                    "write",
                    Duration.ofMillis(GroupKeys.WRITE_PERIOD_MILLIS),
                    Duration.ofMillis(POLL_MILLIS)));
    try {
      play(limitMillis);
    } finally {
      writer.ifPresent(SentinelWriter::close);
    }
    Optional<ComparedServer> holder = holderOfData(writer);
    List<Writes> writes = writer.isPresent() ? writesByPhase(writer.get(), holder) : List.of();
    int keys = Math.max(holder.map(this::keysOn).orElse(0), rival().map(this::keysOn).orElse(0));
    if (observer.isComplete()) {
      clock.stoppedDuring(commands::askLast);
    }
    boolean hasTakenHeirs = observer.hasTakenHeirs();
    return new ScenarioResult(
        List.copyOf(course),
        writes,
        keys,
        List.copyOf(observer.failovers),
        observer.outages(),
        observer.hasErased(),
        observer.splitMillis(),
        hasVotedTwice(),
        observer.couldAcceptWrites(),
        ending(),
        endsUnited(),
        observer.undecidedMaster().isPresent(),
        observer.unnamedMillis(),
        hasTakenHeirs,
        group.failureStatuses(),
        Map.copyOf(commands.answers));
  }

  /**
   * A promoted server that lost to the saved master. Its data is not lost while it is left alone.
   */
  private Optional<ComparedServer> rival() {
    return observer.undecidedMaster().filter(server -> server.isContested);
  }

  private boolean hasVotedTwice() throws IOException {
    for (ComparedSupervisor supervisor : group.supervisors) {
      if (ComparedSupervisor.hasVotedTwice(supervisor.process().output())) {
        return true;
      }
    }
    return false;
  }

  private boolean endsUnited() throws IOException, InterruptedException {
    observer.poll();
    return observer.isWritable() && observe(CORRECTION_MILLIS, observer::isUnited);
  }

  private void play(int limitMillis) throws IOException, InterruptedException {
    observe(scenario.firstDelayMillis(), () -> false);
    inject(scenario.first());
    for (ComparedScenario.Sequel sequel : scenario.sequels()) {
      if (!awaitStage(sequel.stage(), limitMillis)) {
        course.add(observer.isWritable() ? "stage missed" : STAGE_MISSED_IN_OUTAGE);
      }
      if (scenario.isProcedure() && !course.isEmpty()) {
        course.add(GIVEN_UP + incidentNanos.size());
        break;
      }
      observe(sequel.delayMillis(), () -> false);
      inject(sequel.incident());
    }
    observe(Integer.MAX_VALUE, () -> isSettled() || clock.idleMillis() > limitMillis);
  }

  /** A procedure waits until the group has had as long to recover as at the end of a run. */
  private boolean awaitStage(ComparedScenario.Stage stage, int limitMillis)
      throws IOException, InterruptedException {
    if (!scenario.isProcedure()) {
      return observe(STAGE_MILLIS, () -> isAt(stage));
    }
    observe(Integer.MAX_VALUE, () -> isAt(stage) || clock.idleMillis() > limitMillis);
    return clock.idleMillis() <= limitMillis;
  }

  private void inject(Incident incident) throws IOException, InterruptedException {
    Optional<NameOutage> outage =
        scenario.surroundings().outage().filter(due -> due.step() == incidentNanos.size());
    if (outage.isPresent()) {
      new SurroundingsInjector(group, clock).begin(outage.get(), observer.actingMaster());
      observe(SurroundingsInjector.LEAD_MILLIS, () -> false);
    }
    incidentNanos.add(System.nanoTime());
    clock.after(
        0,
        () -> {
          // New supervisors follow a line that names a second master, but not one that names a
          // replica.
          if (incident.kind() == Incident.Kind.REDEPLOY && observer.hasSeveralMasters()) {
            course.add("redeployed beside a second master");
          }
          if (!injector.inject(incident, observer.actingMaster())) {
            boolean isRefused = scenario.isProcedure() && incident.kind().isSentinelCommand();
            course.add(isRefused ? COMMAND_REFUSED : incident + " was not possible");
          }
          // The master stops last, and how many writes it takes until then depends on the load.
          if (incident.kind().stopsAllServers()) {
            incidentNanos.set(incidentNanos.size() - 1, System.nanoTime());
          }
        });
    clock.runDueSteps();
    observer.poll();
  }

  private boolean isAt(ComparedScenario.Stage stage) {
    return switch (stage) {
      case BEGUN -> true;
      case SWITCHED -> !observer.failovers.isEmpty();
      case FULL_SYNC -> observer.isInFullSync();
      case ENDED -> injector.hasAnyEnded();
      case SYNCED -> clock.idleMillis() > 0 && observer.isSynced();
      case SETTLED ->
          Math.min(clock.idleMillis(), observer.unchangedMillis()) > SETTLE_MILLIS
              && observer.isSynced()
              && group.isKnownToSupervisors(observer.master());
    };
  }

  private boolean isSettled() {
    long idle = clock.idleMillis();
    if (idle > 0 && group.servers.stream().noneMatch(ComparedServer::isRunning)) {
      return true;
    }
    return observer.isWritable()
        && observer.unchangedMillis() > SETTLE_MILLIS
        && idle > (observer.isConverged() ? NOTICE_MILLIS : CORRECTION_MILLIS);
  }

  /** Keeps the scenario going until the condition holds, and returns whether it did in time. */
  private boolean observe(long millis, BooleanSupplier condition)
      throws IOException, InterruptedException {
    long end = clock.millis() + millis;
    while (!condition.getAsBoolean()) {
      if (clock.millis() >= end) {
        return false;
      }
      Thread.sleep(POLL_MILLIS);
      clock.runDueSteps();
      observer.poll();
      refreshCounters();
      attendant.attend(group, observer, clock);
    }
    return true;
  }

  private void refreshCounters() {
    if (!observer.isWritable()) {
      refreshDueMillis = clock.millis() + COUNTER_BACKOFF_MILLIS;
    } else if (scenario.workload() == Workload.EXPIRING_KEYS
        && clock.millis() >= refreshDueMillis) {
      refreshDueMillis = clock.millis() + COUNTER_REFRESH_MILLIS;
      group.refreshCounters(observer.master().port);
    }
  }

  /** The master; without a writable one, the data is only unavailable, so the best server. */
  private Optional<ComparedServer> holderOfData(Optional<SentinelWriter> writer) {
    if (observer.isWritable()) {
      return Optional.of(observer.master());
    }
    Optional<ComparedServer> best = Optional.empty();
    int most = Integer.MIN_VALUE;
    for (ComparedServer server : group.servers) {
      try {
        if (server.isRunning() && !server.isSplitOff) {
          int missing = writer.isPresent() ? writer.get().missingOn(server.port).size() : 0;
          int score = keysOn(server) - missing;
          best = score > most ? Optional.of(server) : best;
          most = Math.max(most, score);
        }
      } catch (IOException e) {
        clock.log(server + " does not show its data: " + e.getMessage());
      }
    }
    return best;
  }

  /** After an import on the master, its keys count in place of those that it was to replace. */
  private int keysOn(ComparedServer server) {
    boolean isImport = scenario.has(Incident::bringsKeys);
    List<GroupKeys> sets = isImport ? List.of(GroupKeys.values()) : List.of(GroupKeys.INITIAL);
    return sets.stream()
        .mapToInt(set -> Math.max(0, set.countOn(group.clients, server.port)))
        .sum();
  }

  private List<Writes> writesByPhase(SentinelWriter writer, Optional<ComparedServer> holder)
      throws IOException {
    // An import that succeeds discards the earlier writes, as the operator asked.
    Optional<Long> imported =
        injector.importNanos.filter(any ->
            holder.filter(h -> GroupKeys.OUTSIDE.countOn(group.clients, h.port) > 0).isPresent());
    List<Acknowledged> all =
        writer.acknowledged().stream()
            .filter(write -> clock.wasRunningAt(write.nanos()))
            .filter(write -> imported.map(at -> write.nanos() > at).orElse(true))
            .toList();
    Set<Acknowledged> lost =
        new HashSet<>(holder.isPresent() ? writer.missingOn(holder.get().port) : all);
    if (rival().isPresent()) {
      lost.retainAll(new HashSet<>(writer.missingOn(rival().get().port)));
    }
    List<Writes> phases = new ArrayList<>();
    for (int phase = 0; phase <= incidentNanos.size(); phase++) {
      int wanted = phase;
      List<Acknowledged> writes = all.stream().filter(write -> phaseOf(write) == wanted).toList();
      List<Acknowledged> missing = writes.stream().filter(lost::contains).toList();
      int onEmptied = (int) missing.stream().filter(this::isOnEmptiedMaster).count();
      phases.add(new Writes(writes.size() - missing.size(), missing.size(), onEmptied));
    }
    return phases;
  }

  private long phaseOf(Acknowledged write) {
    return incidentNanos.stream().filter(nanos -> nanos <= write.nanos()).count();
  }

  private boolean isOnEmptiedMaster(Acknowledged write) {
    return observer.emptiedMasters.stream()
        .anyMatch(master ->
            master.port() == write.port()
                && master.fromNanos() <= write.nanos()
                && write.nanos() <= master.toNanos());
  }

  /** Comes last, because the request can change the data. */
  private Ending ending() throws InterruptedException {
    if (observer.isWritable()) {
      return Ending.WRITABLE;
    }
    int supervisor = group.processes.supervisors().get(0).port;
    String reply = group.clients.text(supervisor, "SENTINEL", "FAILOVER", NAME);
    clock.log("SENTINEL FAILOVER: " + reply);
    return !reply.startsWith("NOGOODSLAVE")
            && Polling.until(Duration.ofSeconds(6), group::acceptsWrites)
        ? Ending.WRITABLE_ON_REQUEST
        : Ending.UNWRITABLE;
  }
}
