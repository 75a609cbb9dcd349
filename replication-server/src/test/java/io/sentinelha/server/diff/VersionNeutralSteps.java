package io.sentinelha.server.diff;

import io.sentinelha.testkit.ServerBinary;
import java.util.ArrayList;
import java.util.List;

/**
 * Adapts a command sequence so that it leads to the same data in Redis 7.0 and in a newer server.
 */
final class VersionNeutralSteps {

  private VersionNeutralSteps() {}

  static List<Step> of(ServerBinary reference, List<Step> steps) {
    if (reference == ServerBinary.REDIS) {
      return steps.stream().filter(step -> !usesNewerOption(step)).toList();
    }
    List<Step> neutral = new ArrayList<>();
    for (Step step : steps) {
      if (step.isRest()) {
        neutral.add(step);
      } else if (!diverges(step)) {
        Step adapted = reference == ServerBinary.VALKEY_9 ? withoutHexadecimal(step) : step;
        neutral.addAll(consumersOf(adapted));
        neutral.add(adapted);
      }
    }
    return neutral;
  }

  /** Ends pipelines at blocking commands, because Valkey 9.1 can leave the rest unanswered. */
  static List<Step> withoutStalls(ServerBinary reference, List<Step> steps) {
    List<Step> all = new ArrayList<>();
    for (Step step : steps) {
      all.add(step);
      if (reference == ServerBinary.VALKEY_9 && !step.isRest() && step.name().matches("b[lrz].*")) {
        all.add(new Step(0, List.of()));
      }
    }
    return all;
  }

  /** Valkey refuses hexadecimal scores. */
  private static Step withoutHexadecimal(Step step) {
    return new Step(
        step.client(),
        step.words().stream().map(word -> word.equals("0x10") ? "16" : word).toList());
  }

  /** Redis 7.0 refuses the ID + and a third argument of ZRANK, also in a script. */
  private static boolean usesNewerOption(Step step) {
    List<String> words = step.words();
    int rank = Math.max(words.indexOf("zrank"), words.indexOf("zrevrank"));
    return (rank >= 0 && words.size() > rank + 3)
        || (words.contains("xread") && words.contains("+"));
  }

  private static boolean diverges(Step step) {
    List<String> words = step.words();
    return switch (step.name()) {
      // Newer scripts may call blocking commands. The others have errors in another order, which
      // cannot be recognized once a script has encoded the reply.
      case "eval", "eval_ro" ->
          words.size() > 3 && words.get(3).matches("b[lr].*|bitcount|bitpos|getex");
      // Newer servers refuse an ID below the greatest deleted one.
      case "xsetid" -> true;
      default -> false;
    };
  }

  /** Newer servers create a consumer even if it gets no entry, so it is created in advance. */
  private static List<Step> consumersOf(Step step) {
    List<String> words = step.words();
    if (words.size() < 4) {
      return List.of();
    }
    List<String> keys =
        switch (step.name()) {
          case "xclaim", "xautoclaim" -> words.subList(1, 2);
          case "xreadgroup" -> {
            int first = words.indexOf("streams") + 1;
            yield words.subList(first, (first + words.size()) / 2);
          }
          default -> List.of();
        };
    return keys.stream()
        .map(
            key ->
                new Step(0, List.of("xgroup", "createconsumer", key, words.get(2), words.get(3))))
        .toList();
  }
}
