package io.sentinelha.cli.replay;

import static io.sentinelha.cli.client.Timestamps.TIME;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.version.Version;
import io.sentinelha.core.recorder.Replay;
import io.sentinelha.core.recorder.ReplayReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The {@code replay} command: feeds a recording to the engine and compares its decisions. */
@Command(
    name = "replay",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Replays a recording made with 'run --record DIR'. Prints each published event"
          + " with its time (UTC), and whether the replay matched the recording at every step.",
      "",
      "A recording from another version is only listed: its events or, if it has none,"
          + " its inputs.",
      "",
      "The recording is not changed, and the supervisor may be running."
    },
    optionListHeading = "%nOptions:%n",
    parameterListHeading = "%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:the whole recording was read, and every replayed step matched",
      "1:a step differed or a part could not be read; the output says which",
      "2:invalid command line"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  sentinel replay /var/lib/sentinel-ha/recording",
      "  sentinel replay recording --from 12 --json",
      "  sentinel replay --inputs recording"
    })
public final class ReplayCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "DIR", description = "The directory that was passed to --record.")
  private Path directory;

  @Option(
      names = "--from",
      paramLabel = "SEGMENT",
      description = "Start at this segment, given by file name or number.")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--inputs",
      description =
          "Do not replay; list every recorded input and event, one per line. Reads recordings of"
              + " every released version.")
  private boolean inputs;

  @Option(names = "--json", description = "Print one JSON object per line, the summary last.")
  private boolean json;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    ReplayPrinter printer =
        json ? new JsonReplayPrinter(out) : new TextReplayPrinter(out, spec.commandLine().getErr());
    try {
      ReplayReport report =
          inputs
              ? Replay.list(directory, from, printer)
              : Replay.run(directory, from, Version.text(), printer);
      printer.printSummary(report);
      return report.isFaithful() ? 0 : CommandFailedException.FAILED;
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
  }

  /** Prints the replay as text or as JSON. */
  private interface ReplayPrinter extends Replay.Listener {
    void printSummary(ReplayReport report);
  }

  private record TextReplayPrinter(PrintWriter out, PrintWriter err) implements ReplayPrinter {
    @Override
    public void onSegment(String name, Instant when, String version) {
      out.println(TIME.format(when) + " # " + name);
    }

    @Override
    public void onAnnouncement(Instant when, String event, String details) {
      out.println(TIME.format(when) + " " + event + " " + details);
    }

    /** Values are printed as JSON, so a line break inside one is escaped. */
    @Override
    public void onInput(Instant when, String name, JsonNode fields) {
      StringBuilder line = new StringBuilder(TIME.format(when)).append(" < ").append(name);
      for (Map.Entry<String, JsonNode> field : fields.properties()) {
        line.append(' ').append(field.getKey()).append('=').append(field.getValue());
      }
      out.println(line);
    }

    @Override
    public void printSummary(ReplayReport report) {
      out.println();
      report.notes().forEach(note -> out.println("note: " + note));
      out.printf(
          "%d segments, %d events read, %d announced; effects compared at %d steps, state at %d"
              + " segments%n",
          report.segments(),
          report.events(),
          report.announced(),
          report.compared(),
          report.checkpoints());
      if (report.dropped() > 0) {
        out.println(report.dropped() + " events were not recorded");
      }
      out.println(verdict(report));
      out.flush();
      report.problems().forEach(problem -> err.println("error: " + problem));
      report.difference().ifPresent(d -> err.println("first difference: " + d));
    }

    private static String verdict(ReplayReport report) {
      if (report.difference().isPresent()) {
        return "the replay DIFFERS from the recording";
      } else if (!report.isFaithful()) {
        return "no step differed, but a part could not be read";
      } else if (report.listed() == 0) {
        return "the replay matches the recording";
      }
      return report.listed() == report.segments()
          ? "listed, not replayed"
          : "no step differed, but " + report.listed() + " segments were listed, not replayed";
    }
  }

  private record JsonReplayPrinter(PrintWriter out) implements ReplayPrinter {
    @Override
    public void onSegment(String name, Instant when, String version) {
      out.println(line(when).put("segment", name).put("version", version));
    }

    @Override
    public void onAnnouncement(Instant when, String event, String details) {
      out.println(line(when).put("event", event).put("details", details));
    }

    @Override
    public void onInput(Instant when, String name, JsonNode fields) {
      out.println(line(when).put("input", name).putPOJO("fields", fields));
    }

    private static ObjectNode line(Instant when) {
      return JsonNodeFactory.instance.objectNode().put("time", TIME.format(when));
    }

    @Override
    public void printSummary(ReplayReport report) {
      ObjectNode line = JsonNodeFactory.instance.objectNode();
      line.put("same", report.isFaithful());
      line.put("segments", report.segments());
      line.put("segments_not_replayed", report.listed());
      line.put("events", report.events());
      line.put("announced", report.announced());
      line.put("steps_compared", report.compared());
      line.put("states_compared", report.checkpoints());
      line.put("events_not_recorded", report.dropped());
      line.putPOJO("notes", report.notes());
      line.putPOJO("problems", report.problems());
      report.difference().ifPresent(d -> line.put("first_difference", d.toString()));
      out.println(line);
      out.flush();
    }
  }
}
