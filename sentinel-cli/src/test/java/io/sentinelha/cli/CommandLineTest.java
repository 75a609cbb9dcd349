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
        .startsWith("sentinel-ha 0.1.0")
        .contains("speaks the Redis Sentinel protocol", "Java " + Runtime.version().feature());
  }

  @Test
  void withoutArgumentsTheHelpIsShown() {
    CliResult outcome = CliResult.of();
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out()).isEqualTo(CliResult.of("--help").out()).contains("Exit status:");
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
