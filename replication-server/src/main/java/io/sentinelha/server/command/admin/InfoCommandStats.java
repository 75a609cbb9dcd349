package io.sentinelha.server.command.admin;

import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandTable;
import io.sentinelha.resp.server.stats.CommandStats;
import io.sentinelha.resp.server.stats.LatencyHistogram;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.observe.InfoFieldProvider;
import io.sentinelha.server.observe.InfoText;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Writes the Commandstats and Latencystats sections of INFO. */
final class InfoCommandStats {

  private InfoCommandStats() {}

  static InfoFieldProvider counts(CommandTable commands) {
    return line -> commands.withSubcommands().forEach(command -> count(command, line));
  }

  static InfoFieldProvider latencies(DataCommandRegistry registry) {
    TextSetting shown =
        registry.setting(
            TextSetting.words(
                "latency-tracking-info-percentiles", "50 99 99.9", InfoCommandStats::percentiles));
    CommandTable commands = registry.engine().commands();
    return line ->
        commands.withSubcommands().forEach(command -> latency(command, shown.value(), line));
  }

  private static String percentiles(String text) {
    List<String> words = text.isBlank() ? List.of() : List.of(text.strip().split(" +"));
    if (!words.stream()
        .allMatch(
            word -> word.matches("\\d{1,3}(\\.\\d{0,20})?") && Double.parseDouble(word) <= 100)) {
      throw new IllegalArgumentException("percentiles must be numbers from 0 to 100");
    }
    return words.stream()
        .map(word -> new BigDecimal(word).stripTrailingZeros().toPlainString())
        .collect(Collectors.joining(" "));
  }

  private static void count(Command command, InfoText line) {
    CommandStats stats = command.stats();
    if (stats.calls() + stats.rejected() + stats.failed() == 0) {
      return;
    }
    double each = stats.calls() == 0 ? 0 : (double) stats.micros() / stats.calls();
    line.accept(
        "cmdstat_" + command.fullName(),
        String.format(
            Locale.ROOT,
            "calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
            stats.calls(),
            stats.micros(),
            each,
            stats.rejected(),
            stats.failed()));
  }

  private static void latency(Command command, String percentiles, InfoText line) {
    LatencyHistogram latencies = command.stats().latencies();
    if (latencies != null && !percentiles.isEmpty()) {
      StringJoiner values = new StringJoiner(",");
      for (String each : percentiles.split(" ")) {
        double micros = latencies.percentile(Double.parseDouble(each)) / 1000.0;
        values.add(String.format(Locale.ROOT, "p%s=%.3f", each, micros));
      }
      line.accept("latency_percentiles_usec_" + command.fullName(), values);
    }
  }
}
