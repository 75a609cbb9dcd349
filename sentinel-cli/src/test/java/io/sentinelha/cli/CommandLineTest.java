package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests argument parsing, help and usage errors. */
final class CommandLineTest {

  @TempDir private Path folder;

  @Test
  void versionTellsWhatRunsAndOnWhat() {
    CliResult outcome = CliResult.of("--version");
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out())
        .startsWith("sentinel-ha 1.5.0")
        .contains("speaks the Redis Sentinel protocol", "Java " + Runtime.version().feature());
  }

  @Test
  void withoutArgumentsTheHelpIsShown() {
    CliResult outcome = CliResult.of();
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out()).isEqualTo(CliResult.of("--help").out()).contains("Exit status:");
  }

  @Test
  void theHelpGroupsEveryCommandAndFitsEightyColumns() {
    String help = CliResult.of("--help").out();

    assertThat(help)
        .containsSubsequence("Check a group:", "  status ", "Move the master:", "  switchover ");
    for (String name : Main.allCommands().getSubcommands().keySet()) {
      assertThat(help).containsOnlyOnce("\n  " + name + "  ");
    }
    assertThat(help.lines()).allMatch(line -> line.length() <= 80);
  }

  @ParameterizedTest
  @CsvSource({
    "run, Usage: sentinel run",
    "check-config, Usage: sentinel check-config",
    "demo, Usage: sentinel demo",
    "replay, Usage: sentinel replay",
    "masters, Usage: sentinel masters",
    "replicas, Usage: sentinel replicas",
    "sentinels, Usage: sentinel sentinels",
    "master-addr, Usage: sentinel master-addr"
  })
  void everyCommandExplainsItself(String command, String usage) {
    CliResult outcome = CliResult.of(command, "--help");
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out()).contains(usage);
    assertThat(CliResult.of("help", command).out()).isEqualTo(outcome.out());
    assertThat(CliResult.of("--help").out()).contains(command);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--nosuch", "masters --nosuch", "run --nosuch", "check-config --nosuch x"})
  void anUnknownOptionIsWrongUsage(String line) {
    CliResult outcome = CliResult.of(line.split(" "));
    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.err()).contains("Unknown option", "--nosuch", "Usage: sentinel");
    assertThat(outcome.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas", "master-addr", "check-config", "masters --port x"})
  void aUsageErrorPrintsTheUsage(String line) {
    CliResult outcome = CliResult.of(line.split(" "));
    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.err()).contains("Usage: sentinel");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          swichover m -h 127.0.0.1 -a hunter2 | Unknown command: 'swichover'
          swichover --help                    | sentinel switchover
          -h 127.0.0.1 status                 | -h HOST must follow the command
          cluster stauts -h 127.0.0.1         | Unknown command: 'stauts'
          cluster -h 127.0.0.1 status         | -h HOST must follow the command
          check-config -h 127.0.0.1           | takes no -h HOST
          masters --pasword hunter2           | Unknown option: '--pasword'
          masters --pasword=hunter2           | Unknown option: '--pasword'
          masters -h 127.0.0.1:1 -p 2         | different ports
          masters --key k -p 1                | --cert and --key
          status a --master b                 | name once
          pause m --for 25h                   | from 1s to 24h
          pause m --for 1500ms                | whole seconds
          switchover m --timeout 0            | from 1ms to 10m
          history --count 0                   | at least 1
          set m quorum                        | has no value
          set m failover-timeout soon         | a duration such as 5s
          monitor m 127.0.0.1:6379            | Missing QUORUM
          monitor m 127.0.0.1:6379 0          | 1 or more
          remove-replica m nowhere            | HOST:PORT
          reset                               | or --all
          cluster leave -h 127.0.0.1:1,127.0.0.1:2 | exactly one
          """)
  void everyUsageErrorExitsWith2AndAShortMessage(String line, String message) {
    CliResult outcome = CliResult.of(line.split(" "));
    assertThat(outcome.status()).as(outcome.err()).isEqualTo(2);
    assertThat(outcome.err()).contains(message).doesNotContain("hunter2");
    assertThat(outcome.err().lines()).hasSizeLessThan(6);
    assertThat(outcome.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-h",
        "--help status",
        "cluster -h",
        "cluster status --help",
        "check-config -h",
        "status -h x --help"
      })
  void aRequestForHelpSucceeds(String line) {
    CliResult outcome = CliResult.of(line.split(" "));
    assertThat(outcome.status()).as(outcome.err()).isZero();
    assertThat(outcome.out()).contains("Usage: sentinel");
  }

  @Test
  void theHelpBeginsWithItsExamples() {
    assertThat(CliResult.of("--help").out())
        .containsSubsequence("Usage: sentinel", "Examples:", "Options:", "Commands:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"demo --servers nosuch", "demo --servers redis --server redis-server"})
  void theDemoRunsOnOneKindOfServer(String line) {
    CliResult outcome = CliResult.of(line.split(" "));
    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.err()).contains("--servers", "Usage: sentinel demo");
    assertThat(outcome.out()).isEmpty();
  }

  @Test
  void aMissingDemoServerIsReportedWithTheBundledAlternative() {
    CliResult outcome = CliResult.of("demo", "--server", "no-such-server");
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err()).contains("no-such-server", "bundled server");
    assertThat(outcome.out()).isEmpty();
  }

  @Test
  void aMisspeltCommandIsAnsweredWithOnesThatAreAlike() {
    CliResult outcome = CliResult.of("mastres");
    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.err()).contains("mastres", "Did you mean", "sentinel masters");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "run "})
  void aFileThatIsNotThereIsNamed(String command) {
    Path file = folder.resolve("missing.conf");
    CliResult outcome = CliResult.of((command + file).split(" "));
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err()).contains("The configuration cannot be used", file.toString());
  }

  @Test
  void directivesAfterTheFileOverrideItAndAreValidated() throws Exception {
    String file = Files.writeString(folder.resolve("good.conf"), "port 26379\n").toString();
    CliResult unknown = CliResult.of(file, "--nosuch", "1");
    assertThat(unknown.status()).isEqualTo(1);
    assertThat(unknown.err()).contains("nosuch");

    CliResult value = CliResult.of("run", file, "--port", "70000");
    assertThat(value.status()).isEqualTo(1);
    assertThat(value.err()).contains("port", "70000");
    assertThat(folder.resolve("good.conf")).hasContent("port 26379\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run --record-max-megabytes 8 FILE",
        "--record-max-megabytes 8 FILE",
        "FILE --record-max-megabytes 8",
        "FILE --record DIR --record-max-megabytes 0",
        "run --record DIR --record-max-megabytes many FILE"
      })
  void aLimitForTheRecordingMustBeANumberAndHaveARecording(String line) throws Exception {
    String file = Files.writeString(folder.resolve("good.conf"), "port 0\n").toString();
    CliResult outcome =
        CliResult.of(
            line.replace("FILE", file).replace("DIR", "" + folder.resolve("r")).split(" "));
    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.err()).contains("--record-max-megabytes", "Usage: sentinel run");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--record DIR FILE",
        "--record=DIR FILE",
        "--state-dir DIR FILE",
        "--record-max-megabytes 8 --record DIR FILE",
        "run --record DIR FILE"
      })
  void anOptionOfRunMayComeFirst(String line) {
    String file = folder.resolve("missing.conf").toString();
    CliResult outcome =
        CliResult.of(
            line.replace("FILE", file).replace("DIR", "" + folder.resolve("r")).split(" "));
    assertThat(outcome.err()).contains("The configuration cannot be used", file);
    assertThat(outcome.status()).isEqualTo(1);
  }

  @Test
  void whereNothingWasRecordedThereIsNothingToReplay() {
    CliResult outcome = CliResult.of("replay", folder.toString());
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err()).contains(folder.toString(), "the directory given to --record");
  }

  @Test
  void aFileIsTakenInPlaceOfACommandOnlyIfItLooksLikeOne() throws Exception {
    Path file = Files.writeString(folder.resolve("broken"), "nosuch 1\n");
    assertThat(CliResult.of(file.toString()).status()).isEqualTo(1);
    assertThat(CliResult.of("nofile").status()).isEqualTo(2);
    assertThat(CliResult.of("nofile", "--sentinel").status()).as("as redis-server").isEqualTo(1);
  }
}
