package io.sentinelha.core.sim.run;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Adds up the {@link Availability} of many runs. */
final class AvailabilitySummary {

  private final Map<String, Long> runsByStep = new TreeMap<>();
  private final Map<String, Long> firstSeedByStep = new TreeMap<>();
  private long runs;
  private long millisWithoutWrites;
  private long runsWithOperator;
  private long steps;

  void add(long seed, Availability run) {
    runs++;
    millisWithoutWrites += run.millisWithoutWrites();
    runsWithOperator += run.operatorSteps().isEmpty() ? 0 : 1;
    steps += run.operatorSteps().size();
    run.operatorSteps().stream()
        .distinct()
        .map(step -> step.name().toLowerCase(Locale.ROOT))
        .forEach(step -> {
          runsByStep.merge(step, 1L, Long::sum);
          firstSeedByStep.merge(step, seed, Math::min);
        });
  }

  /** Adds its fields to the JSON summary under this name, if it has counted any run. */
  void addTo(Map<String, Object> summary, String name) {
    if (runs == 0) {
      return;
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("worlds", runs);
    fields.put("millis_without_writes_mean", millisWithoutWrites / runs);
    fields.put("worlds_with_operator", runsWithOperator);
    fields.put("operator_steps", steps);
    fields.put("worlds_by_step", new TreeMap<>(runsByStep));
    fields.put("first_seed_by_step", new TreeMap<>(firstSeedByStep));
    summary.put(name, fields);
  }
}
