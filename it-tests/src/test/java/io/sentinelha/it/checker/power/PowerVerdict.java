package io.sentinelha.it.checker.power;

import static io.sentinelha.it.checker.power.PowerSchedule.seconds;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.sentinelha.it.checker.power.PowerOutcome.LedgerState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Compares the product's outcome with that of redis-sentinel and the plain unit. */
final class PowerVerdict {

  /** What the stop hook may add to a shutdown: the start of a JVM, and a switchover. */
  static final long SHUTDOWN_ALLOWANCE_MILLIS = 15_000;

  private PowerVerdict() {}

  static List<String> violations(PowerOutcome product, PowerOutcome reference) {
    List<String> violations = new ArrayList<>();
    Set<LedgerWrite> reported = new HashSet<>();
    for (int i = 0; i < product.checkpoints().size(); i++) {
      LedgerState state = product.checkpoints().get(i);
      if (state.outage().isPresent()) {
        violations.add("outage: %s: %s".formatted(state.name(), state.outage().get()));
        break;
      }
      Set<LedgerWrite> lost = new HashSet<>(state.acknowledged());
      lost.removeAll(state.kept());
      lost.removeAll(reported);
      // Where the reference did not get this far, only its earlier losses excuse one.
      List<LedgerState> control = reference.checkpoints();
      LedgerState same = control.get(Math.min(i, control.size() - 1));
      lost.removeIf(write -> same.acknowledged().contains(write) && !same.kept().contains(write));
      if (!lost.isEmpty()) {
        violations.add(
            "loss: %s: %d acknowledged writes are gone that redis-sentinel did not lose: %s"
                .formatted(state.name(), lost.size(), byBatch(lost)));
        reported.addAll(lost);
      }
    }
    new TreeMap<>(product.shutdownMillis())
        .forEach((step, millis) -> {
          long plain = reference.shutdownMillis().getOrDefault(step, 0L);
          if (millis > plain + SHUTDOWN_ALLOWANCE_MILLIS) {
            violations.add(
                "slow shutdown: %s: %s, and %s with the plain unit"
                    .formatted(step, seconds(millis), seconds(plain)));
          }
        });
    return violations;
  }

  private static Map<String, Long> byBatch(Set<LedgerWrite> writes) {
    return writes.stream()
        .collect(groupingBy(write -> write.batch() + " " + write.form(), TreeMap::new, counting()));
  }
}
