package io.sentinelha.it.recorder;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.GroupBuilder;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three supervisors record a failover, and each recording replays to the same events. */
@SharesCores
final class RecordedFailoverTest {

  /** What follows pid, time and level in a line of the log, or the time in a line of a replay. */
  private static final Pattern EVENT = Pattern.compile(" ([+-][a-z][a-z-]* .*)$");

  @TempDir private Path directory;

  private Path recording(int supervisor) {
    return directory.resolve("recording" + supervisor);
  }

  /** All supervisors record, each with {@code --record} at a different position. */
  private ProcessGroup start() throws IOException {
    String program = Product.launcher();
    List<List<String>> commands =
        List.of(
            List.of(program, "run", "--record", recording(0).toString(), "{conf}"),
            List.of(program, "{conf}", "--record", recording(1).toString()),
            List.of(
                program,
                "run",
                "{conf}",
                "--record-max-megabytes",
                "8",
                "--record",
                recording(2).toString()));
    return Product.patientGroup()
        .supervisors(commands)
        .withPasswords()
        .lines("loglevel verbose")
        .start(directory);
  }

  private static List<String> events(Stream<String> lines) {
    return lines.map(EVENT::matcher).filter(Matcher::find).map(found -> found.group(1)).toList();
  }

  private Cli.Outcome replay(int supervisor) throws IOException {
    Cli.Outcome outcome = Cli.run(directory, "replay", recording(supervisor).toString());
    assertThat(outcome.status()).as("%s %s", outcome.out(), outcome.err()).isZero();
    assertThat(outcome.out()).endsWith("the replay matches the recording");
    return outcome;
  }

  @Test
  void allThreeRecordingsReplayToTheSameEvents() throws IOException, InterruptedException {
    try (ProcessGroup group = start()) {
      ServerProcess failing = group.primary();
      failing.kill();
      int master = group.awaitSwitch(WAIT_MILLIS);
      failing.restart();
      until("the former master follows the new one", () -> group.follows(failing.port, master));
      group.awaitHealthy(WAIT_MILLIS);

      ServerProcess killed = group.supervisors().get(0);
      until(
          "the running supervisor has flushed the switch to its recording", this::hasFirstSwitched);
      killed.kill();
      group.supervisors().get(1).terminate(WAIT_MILLIS / 1_000);
      group.supervisors().get(2).terminate(WAIT_MILLIS / 1_000);

      List<String> ofKilled = events(replay(0).out().stream());
      assertThat(ofKilled).satisfies(RecordedFailoverTest::containsFailoverEvents);
      assertThat(events(killed.output().lines())).startsWith(ofKilled.toArray(String[]::new));
      assertThat(replay(0).out()).anyMatch(line -> line.contains("ends without an end mark"));
      for (int i = 1; i <= 2; i++) {
        List<String> again = events(replay(i).out().stream());
        assertThat(again).isEqualTo(events(group.supervisors().get(i).output().lines()));
        assertThat(again).satisfies(RecordedFailoverTest::containsFailoverEvents);
        Cli.Outcome listed = Cli.run(directory, "replay", "--inputs", recording(i).toString());
        assertThat(listed.status()).isZero();
        assertThat(events(listed.out().stream())).isEqualTo(again);
        assertThat(listed.out()).anyMatch(line -> line.contains(" < PingAnswered link="));
      }
    }
    assertNoPasswordWasRecorded();
  }

  private boolean hasFirstSwitched() throws IOException {
    return events(replay(0).out().stream()).stream()
        .anyMatch(event -> event.startsWith("+switch-master " + ProcessGroup.NAME));
  }

  private static void containsFailoverEvents(List<? extends String> events) {
    for (String name : List.of("+monitor", "+sdown", "+switch-master")) {
      assertThat(events).anyMatch(event -> event.startsWith(name + " "));
    }
  }

  private void assertNoPasswordWasRecorded() throws IOException {
    for (int i = 0; i < 3; i++) {
      try (Stream<Path> files = Files.list(recording(i))) {
        for (Path file : files.toList()) {
          assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
              .doesNotContain(GroupBuilder.SECRETS.server(), GroupBuilder.SECRETS.supervisor());
        }
      }
    }
  }

  @Test
  void anUnwritableRecordingDirectoryPreventsStartup() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("file"), "");
    Path conf = Files.writeString(directory.resolve("s.conf"), "port 0\nunixsocket s.sock\n");
    Cli.Outcome outcome = Cli.run(directory, conf.toString(), "--record", file.toString());
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(String.join("\n", outcome.err()))
        .contains("*** Cannot start ***", file.toString(), "--record needs a directory");
  }
}
