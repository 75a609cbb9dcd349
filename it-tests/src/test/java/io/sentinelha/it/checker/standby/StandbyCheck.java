package io.sentinelha.it.checker.standby;

import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.it.checker.RunTranscript;
import io.sentinelha.it.checker.SeededCheck;
import io.sentinelha.it.checker.standby.StandbySchedule.Maintenance;
import io.sentinelha.it.standby.SiteRelay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** {@code bin/checker standby}: follows a drawn source through maintenance to a change of role. */
public final class StandbyCheck extends SeededCheck<StandbySchedule> {

  /** By seed: the maintenance after which the standby needed an operator, and the finding. */
  private final Map<Long, String> interventions = new ConcurrentSkipListMap<>();

  StandbyCheck() {
    super(/* defaultCount= */ 100, /* defaultParallel= */ 4);
  }

  @Override
  protected StandbySchedule draw(long seed) {
    return StandbyScheduleGenerator.draw(seed);
  }

  @Override
  protected void requireServers(StandbySchedule schedule) {
    Stream.of(schedule.source(), schedule.standby())
        .forEach(site -> site.server().command(Path.of("")));
  }

  @Override
  protected SeedReport check(StandbySchedule schedule, Path launcher, Path directory)
      throws IOException, InterruptedException {
    String title = schedule.toString();
    return RunTranscript.report(
        schedule.seed(),
        title,
        title,
        directory,
        log -> runOnNewSites(schedule, launcher, directory, log));
  }

  private void runOnNewSites(
      StandbySchedule schedule, Path launcher, Path directory, Consumer<String> log)
      throws IOException, InterruptedException {
    try (CheckedSite source = new CheckedSite("a", schedule.source(), launcher, directory);
        CheckedSite standby = new CheckedSite("b", schedule.standby(), launcher, directory);
        SiteRelay relay =
            new SiteRelay(
                CheckedSite.ports(source.supervisors),
                CheckedSite.ports(source.nodes),
                schedule.delayMillis())) {
      SitePair pair =
          new SitePair(
              source,
              standby,
              schedule.needsRelay() ? Optional.of(relay) : Optional.empty(),
              new ClientModel(schedule.source()),
              launcher,
              log,
              new TreeSet<>());
      if (!new FirstFollow(pair).run()) {
        return;
      }
      MaintenanceSteps steps =
          new MaintenanceSteps(
              pair, cause -> interventions.merge(schedule.seed(), cause, (a, b) -> a + " | " + b));
      for (Maintenance step : schedule.maintenance()) {
        log.accept(step.name());
        steps.run(step);
      }
      log.accept(schedule.outcome().name());
      new OutcomeSteps(pair, schedule.hasWayBack()).run(schedule.outcome());
      RuleViolation.throwIfAny("at the source", List.copyOf(pair.harms()));
    }
  }

  @Override
  protected boolean runWithSummary(List<Long> seeds, int threads, Path launcher, boolean keepsLogs)
      throws IOException, InterruptedException, ExecutionException {
    boolean passed = super.runWithSummary(seeds, threads, launcher, keepsLogs);
    System.out.printf(
        "Maintenance without a loss needed an operator in %d of %d seeds%n",
        interventions.size(), seeds.size());
    interventions.forEach((seed, cause) -> System.out.printf("  seed %d: %s%n", seed, cause));
    return passed;
  }
}
