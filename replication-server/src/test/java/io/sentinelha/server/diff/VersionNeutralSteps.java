package io.sentinelha.server.diff;

import io.sentinelha.testkit.ServerBinary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Adapts a command sequence so that it leads to the same data in Redis 7.0 and in a newer server.
 */
final class VersionNeutralSteps {

  private static final Map<String, String> STRICT_SCORES = Map.of("0x10", "16", " 1", "1");

  private VersionNeutralSteps() {}

  static List<Step> of(ServerBinary reference, List<Step> steps) {
    if (reference == ServerBinary.REDIS) {
      return steps.stream().filter(step -> !usesNewerOption(step)).toList();
    }
    List<Step> neutral = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      if (step.isRest()) {
        neutral.add(step);
      } else if (!diverges(step) && !wakesWithSeveralKeys(steps, i)) {
        Step adapted = reference == ServerBinary.VALKEY_9 ? withStrictScores(step) : step;
        neutral.addAll(consumersOf(adapted));
        neutral.add(adapted);
        neutral.addAll(removalAfterNumericSort(step));
      }
    }
    return List.copyOf(neutral);
  }

  /** Leaves out what the newer servers get wrong, also when they are masters. */
  static List<Step> withoutDefects(ServerBinary reference, List<Step> steps) {
    if (reference == ServerBinary.REDIS) {
      return steps;
    }
    boolean isValkey = reference == ServerBinary.VALKEY_9;
    List<Step> all = new ArrayList<>();
    for (Step step : steps) {
      if (step.isRest() || !hitsDefect(withoutScript(step), isValkey)) {
        all.add(step);
      }
      if (isValkey && step.client() == 0 && !step.isRest() && step.name().matches("b[lrz].*")) {
        all.add(new Step(0, List.of())); // Valkey 9.1 can leave the rest of a pipeline unanswered.
      }
    }
    return all;
  }

  private static boolean hitsDefect(Step step, boolean isValkey) {
    List<String> words = step.words();
    return switch (step.name()) {
      // If all its writes overflow, it creates a key that no replica receives.
      case "bitfield" -> words.contains("fail");
      // The check of a library's name or version ends at a zero byte.
      case "client" -> words.contains("\0");
      // The index is cut to 32 bits.
      case "lset" -> words.size() > 2 && words.get(2).matches("-?\\d{10,}");
      // Valkey finds nothing if the newest entry was deleted, which never happens to this key.
      case "xread" -> isValkey && words.contains("+") && !words.contains("growing");
      // In Valkey, the result of a negative offset depends on the encoding of the sorted set.
      default ->
          isValkey && step.name().startsWith("z") && String.join(" ", words).contains(" limit -");
    };
  }

  /** The command that a generated script passes on, or the step itself. */
  private static Step withoutScript(Step step) {
    List<String> words = step.words();
    return step.name().startsWith("eval") && words.size() > 3
        ? new Step(0, words.subList(3, words.size()))
        : step;
  }

  /**
   * Redis 7.0 serves a blocked client from the key that woke it. Newer servers try all its keys.
   */
  private static boolean wakesWithSeveralKeys(List<Step> steps, int at) {
    Step step = steps.get(at);
    if (step.client() != 1) {
      return false;
    }
    List<String> keys = step.words().stream().filter(word -> word.matches("[a-z]\\d")).toList();
    return step.name().equals("xread")
        ? keys.stream().distinct().count() < keys.size()
        : keys.size() > 1 && at + 1 < steps.size() && steps.get(at + 1).words().contains("multi");
  }

  /** Valkey refuses hexadecimal scores, and bounds with a leading space. */
  private static Step withStrictScores(Step step) {
    return new Step(
        step.client(),
        step.words().stream().map(word -> STRICT_SCORES.getOrDefault(word, word)).toList());
  }

  /** Redis 7.0 refuses the ID + and a third argument of ZRANK, also in a script. */
  private static boolean usesNewerOption(Step step) {
    List<String> words = step.words().stream().map(word -> word.toLowerCase(Locale.ROOT)).toList();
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
          words.size() > 3
              && (words.get(3).matches("b[lr].*|bitcount|bitpos|getex")
                  || diverges(withoutScript(step)));
      // Newer servers refuse a count or rank that cannot be negated.
      case "lrem", "lpos" -> words.contains(Long.toString(Long.MIN_VALUE));
      // Newer servers refuse an ID below the greatest deleted one.
      case "xsetid" -> true;
      default -> false;
    };
  }

  /** Newer servers refuse to sort some texts as numbers, such as a zero byte, and store nothing. */
  private static List<Step> removalAfterNumericSort(Step step) {
    List<String> words = step.words();
    int target = words.indexOf("store") + 1;
    return step.name().equals("sort")
            && !words.contains("alpha")
            && target > 0
            && target < words.size()
        ? List.of(
            new Step(0, List.of("set", words.get(target), "either")),
            new Step(0, List.of("del", words.get(target))))
        : List.of();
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
        .map(key ->
            new Step(0, List.of("xgroup", "createconsumer", key, words.get(2), words.get(3))))
        .toList();
  }
}
