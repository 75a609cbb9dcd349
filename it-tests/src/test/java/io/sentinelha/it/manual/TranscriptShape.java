package io.sentinelha.it.manual;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** What is left of a transcript without the parts that differ between two runs of one build. */
final class TranscriptShape {

  /** Where a line wraps depends on the length of the numbers in it. */
  private static final Pattern CONTINUATION = Pattern.compile("\n {10,}");

  private static final List<Map.Entry<String, String>> VALUES =
      List.of(
          Map.entry("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME"),
          Map.entry("\\d+:X \\d\\d \\w{3} \\d{4} [\\d:.]+", "PID:X TIME"),
          Map.entry("\\b\\d+(\\.\\d+)? (ms|s|min)\\b", "DURATION"),
          Map.entry("\\b\\d+(\\.\\d+)? (bytes|B|KiB|kB)\\b", "SIZE"),
          Map.entry("(?<![\\d.])\\d+\\.\\d+\\.\\d+(-SNAPSHOT)?(?![\\d.])", "VERSION"),
          Map.entry("(offset |RDB version )\\d+", "$1N"),
          Map.entry("(offset N of )\\p{XDigit}{8}", "$1ID"),
          // A vote that comes late costs an epoch.
          Map.entry("(epoch |mymaster:|\\+vote-for-leader \\w+ )\\d+", "$1N"));

  /** Lines whose presence depends on timing. */
  private static final Pattern OPTIONAL =
      Pattern.compile(
          String.join(
              "|",
              "waiting: .*",
              // A switchover prints the events that arrive before its reply.
              "DURATION [+-][a-z-]+ (master|slave|mymaster) .*",
              "\\+DURATION \\S+ (delays the election|aborts): .*",
              // These judge the machine that runs the test.
              "ADVICE .*(to do: run NTP on both|is partly in swap).*"));

  private TranscriptShape() {}

  static List<String> of(String transcript) {
    String text = CONTINUATION.matcher(transcript).replaceAll(" ").replaceAll(" +", " ");
    for (Map.Entry<String, String> value : VALUES) {
      text = text.replaceAll(value.getKey(), value.getValue());
    }
    return text.lines().map(String::strip).filter(OPTIONAL.asMatchPredicate().negate()).toList();
  }
}
