package io.sentinelha.cli.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.Terminal;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.ShellCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Output for a terminal of 80 columns. */
final class NarrowTerminalTest {

  private static final Terminal TERMINAL = new Terminal(80);

  private final StringWriter text = new StringWriter();
  private final PrintWriter out = new PrintWriter(text);

  @Test
  void findingsBreakBetweenWordsAndTheirCommandsCanStillBePasted() {
    String problem =
        "the master refuses writes: " + "too few replicas keep up, ".repeat(6) + "and so on";
    ShellCommand erase =
        ShellCommand.of(
            "redis-cli -h a-rather-long-name.example.org -p 6379 --tls REPLICAOF another-long-name.example.org 6379"
                .split(" ", -1));
    ShellCommand keep =
        ShellCommand.of(
            "sentinel",
            "remove-replica",
            "a name with   spaces in it, which must stay together",
            "10.0.0.3:6379",
            "-p",
            "26379");

    new StatusFormatter(out, false, TERMINAL)
        .problems(
            List.of(
                new DiagnosticFinding(
                    "m",
                    FindingCode.LEFT_ALONE.critical(
                        problem,
                        Remedy.of("to erase it: ")
                            .then(erase)
                            .then(". To keep it")
                            .withLastResort(keep)))),
            "");

    assertThat(text.toString().lines()).allMatch(line -> line.length() <= 80);
    assertThat(text.toString().replaceAll("\\s+", " ")).contains(problem);
    assertThat(text.toString().replaceAll(" \\\\\n +", " ").lines().map(String::strip))
        .contains(erase.toString(), keep.toString());
  }

  @Test
  void aHistoryBecomesParagraphs() {
    new HistoryFormatter(out, TERMINAL)
        .print(
            List.of(
                Map.of(
                    "id",
                    "orders:7",
                    "began",
                    "2026-01-02T03:04:05.006Z",
                    "outcome",
                    "switched",
                    "old-address",
                    "10.0.0.1:6379",
                    "new-address",
                    "10.0.0.2:6379",
                    "outage-ms",
                    "1250",
                    "loss",
                    "at-least",
                    "lost-bytes-at-least",
                    "70")));

    assertThat(text.toString().lines())
        .containsExactly(
            "orders:7  2026-01-02T03:04:05.006Z  switched",
            "  master  10.0.0.1:6379 -> 10.0.0.2:6379",
            "  outage  1250 ms",
            "  lost    at least 70 bytes");
  }
}
