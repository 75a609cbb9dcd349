package io.sentinelha.server.command.admin;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.stats.LatencyHistogram;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.observe.LatencyMonitor;
import io.sentinelha.server.observe.LatencyMonitor.Sample;
import io.sentinelha.server.observe.LatencyMonitor.Series;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Implements LATENCY: latency spikes by event, and histograms by command. */
record LatencyCommands(LatencyMonitor latency) {
  /** The first histogram bucket in nanoseconds. Each following bucket doubles it. */
  private static final long FIRST_STEP = 1024;

  void register(DataCommandRegistry registry) {
    registry
        .on("latency|latest", this::latest)
        .on("latency|history", this::history)
        .on("latency|reset", this::reset)
        .on("latency|graph", this::graph)
        .on("latency|doctor", this::doctor)
        .on("latency|histogram", LatencyCommands::histogram);
  }

  private void latest(DataCall call) {
    Map<String, Series> events = latency.events();
    ReplyBuffer reply = call.reply().array(events.size());
    events.forEach((name, series) -> {
      reply.array(4).bulk(name).integer(series.latest().seconds());
      reply.integer(series.latest().millis()).integer(series.longest());
    });
  }

  private void history(DataCall call) {
    Series series = latency.events().get(call.args().text(2));
    List<Sample> samples = series == null ? List.of() : series.samples();
    ReplyBuffer reply = call.reply().array(samples.size());
    samples.forEach(s -> reply.array(2).integer(s.seconds()).integer(s.millis()));
  }

  private void reset(DataCall call) {
    List<String> names = CommandArguments.texts(call.args(), 2);
    call.reply().integer(latency.reset(names));
  }

  private void graph(DataCall call) {
    String name = call.args().text(2);
    Series series = latency.events().get(name);
    if (series == null) {
      throw CommandError.of("ERR No samples available for event '" + name + "'");
    }
    call.reply().verbatim("txt", LatencyGraph.of(name, series, call.now() / 1000));
  }

  private void doctor(DataCall call) {
    StringBuilder text = new StringBuilder();
    if (!latency.isOn()) {
      text.append("Latency monitoring is disabled. Enable it with")
          .append(" CONFIG SET latency-monitor-threshold <milliseconds>.\n");
    } else if (latency.events().isEmpty()) {
      text.append("No latency spikes have been recorded.\n");
    } else {
      latency.events().forEach((name, series) -> describe(text, name, series));
      text.append("\nRun SLOWLOG GET to find slow commands. Deleting large values, KEYS, SORT and")
          .append(" large range queries block all clients. So do swapping and a lack of CPU.\n");
    }
    call.reply().verbatim("txt", text.toString());
  }

  private static void describe(StringBuilder text, String name, Series series) {
    List<Sample> samples = series.samples();
    double mean = samples.stream().mapToLong(Sample::millis).average().orElse(0);
    text.append(
        String.format(
            Locale.ROOT,
            "%s: %d samples, %.0f ms on average, all-time maximum %d ms.%n",
            name,
            samples.size(),
            mean,
            series.longest()));
  }

  private static void histogram(DataCall call) {
    Args args = call.args();
    Set<Command> wanted = new LinkedHashSet<>();
    if (args.count() == 2) {
      wanted.addAll(call.engine().commands().withSubcommands());
    }
    for (int i = 2; i < args.count(); i++) {
      Command command = call.engine().commands().named(args.text(i));
      if (command != null) {
        wanted.add(command);
        wanted.addAll(command.subcommands());
      }
    }
    wanted.removeIf(command -> command.stats().latencies() == null);
    ReplyBuffer reply = call.reply().map(wanted.size());
    for (Command command : wanted) {
      write(reply.bulk(command.fullName()), Objects.requireNonNull(command.stats().latencies()));
    }
  }

  private static void write(ReplyBuffer reply, LatencyHistogram latencies) {
    List<long[]> steps = new ArrayList<>();
    long before = 0;
    for (long step = FIRST_STEP; before < latencies.total(); step *= 2) {
      long count = latencies.upTo(step);
      if (count > before) {
        steps.add(new long[] {LatencyHistogram.bucketUpperBound(step) / 1000, count});
        before = count;
      }
    }
    reply.map(2).bulk("calls").integer(latencies.total());
    reply.bulk("histogram_usec").map(steps.size());
    steps.forEach(step -> reply.integer(step[0]).integer(step[1]));
  }
}
