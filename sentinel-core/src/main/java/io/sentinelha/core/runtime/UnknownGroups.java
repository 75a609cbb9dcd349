package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The groups whose nodes keep asking for their roles, although they are not monitored. Nothing else
 * shows that a supervisor has lost them with its state.
 */
final class UnknownGroups {

  /** Nodes also ask for a moment before their group joins, and after it has left. */
  private static final long USUAL_MILLIS = 15_000;

  private static final int MAX_NAMES = 1_000;
  private static final int SHOWN_NAMES = 5;

  private record Questions(long firstAt, long lastAt) {}

  private final LongSupplier clock;
  private final Map<String, Questions> questions = new TreeMap<>();

  UnknownGroups(LongSupplier clock) {
    this.clock = clock;
  }

  synchronized void asked(String name) {
    long now = expire();
    boolean fits = questions.size() < MAX_NAMES || questions.containsKey(name);
    if (fits && TextValidator.masterNameError(name).isEmpty()) {
      questions.merge(name, new Questions(now, now), (old, any) -> new Questions(old.firstAt, now));
    }
  }

  synchronized Optional<Finding> finding(Set<String> monitored) {
    expire();
    List<String> names =
        questions.entrySet().stream()
            .filter(entry -> entry.getValue().lastAt - entry.getValue().firstAt >= USUAL_MILLIS)
            .map(Map.Entry::getKey)
            .filter(name -> !monitored.contains(name))
            .toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    String listed =
        String.join(", ", names.subList(0, Math.min(SHOWN_NAMES, names.size())))
            + (names.size() > SHOWN_NAMES ? " and " + (names.size() - SHOWN_NAMES) + " more" : "");
    return Optional.of(
        FindingCode.GROUP_UNKNOWN.warning(
            "does not monitor " + listed + ", whose data nodes ask it for their roles",
            "add each group again, with 'sentinel monitor' or by an upgrade of its Helm release"));
  }

  private long expire() {
    long now = clock.getAsLong();
    questions.values().removeIf(asked -> now - asked.lastAt > USUAL_MILLIS);
    return now;
  }
}
