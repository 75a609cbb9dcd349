package io.sentinelha.core.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.check.OperatorStep;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the output and exit status of {@code bin/sim}, with stubbed simulation runs. */
final class SimulationCommandLineTest {

  @TempDir private Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Set<Long> seen = new ConcurrentSkipListSet<>();

  private int run(String... args) throws Exception {
    return Simulation.run(List.of(args), this::world, this::world, print(out), print(err));
  }

  private static PrintStream print(ByteArrayOutputStream to) {
    return new PrintStream(to, true, StandardCharsets.UTF_8);
  }

  private static String text(ByteArrayOutputStream of) {
    return of.toString(StandardCharsets.UTF_8);
  }

  private RunOutcome world(long seed) {
    seen.add(seed);
    if (seed == 3) {
      throw new StackOverflowError("too deep");
    }
    Optional<String> rule = Optional.of("a rule").filter(any -> seed == 100);
    List<OperatorStep> steps = seed % 2 == 0 ? List.of(OperatorStep.BETTER_COPY) : List.of();
    Optional<Availability> availability = Optional.of(new Availability(seed, steps, seed == 10));
    return new RunOutcome(
        seed, 0, 1, 0, 0, Map.of(), 0, 0, List.of(), availability, rule, "", List.of());
  }

  @Test
  void aViolationFailsTheRun() throws Exception {
    assertThat(run("--from", "100", "--seeds", "1")).isEqualTo(1);
    assertThat(text(out)).contains("\"a rule\" : 1");
  }

  @Test
  void theSummaryCountsSingleFaultsApart() throws Exception {
    assertThat(run("--from", "10", "--seeds", "3")).isZero();
    assertThat(text(out))
        .containsSubsequence(
            "\"millis_without_writes_mean\" : 11",
            "\"better_copy\" : 2",
            "availability_after_a_single_fault",
            "\"millis_without_writes_mean\" : 10",
            "\"better_copy\" : 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--seeds 0",
        "--seeds -1",
        "--seeds many",
        "--seeds",
        "--random-for -1",
        "--random-for 0",
        "--seeds 0 --random-for 1",
        "--threads 0",
        "--nosuch 1"
      })
  void invalidOptionsAreRejectedWithAMessage(String line) throws Exception {
    assertThat(run(line.split(" "))).isEqualTo(2);
    assertThat(text(err).lines().findFirst().orElse(""))
        .startsWith("sim: ")
        .containsPattern("must be a number|needs a value|unknown option");
    assertThat(text(out)).isEmpty();
    assertThat(seen).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing/out.json", "."})
  void aSummaryThatCannotBeWrittenIsRefusedBeforeTheRun(String name) throws Exception {
    Path file = folder.resolve(name);
    assertThat(run("--seeds", "2", "--json", file.toString())).isEqualTo(2);
    assertThat(text(err)).startsWith("sim: --json " + file + " cannot be written");
    assertThat(seen).isEmpty();
  }

  @Test
  void helpListsTheOptionsOnStandardOutput() throws Exception {
    assertThat(run("--help")).isZero();
    assertThat(text(out)).startsWith("Usage: sim").contains("--mutations", "--help", "--threads");
    assertThat(text(err)).isEmpty();
  }

  @Test
  void runThatThrowsFailsWithoutStoppingTheOthers() throws Exception {
    Path file = folder.resolve("out.json");
    int status = run("--seeds", "9", "--threads", "1", "--json", file.toString());
    assertThat(status).isEqualTo(1);
    assertThat(seen).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
    assertThat(text(err)).contains("BROKEN seed 3: ", "StackOverflowError");
    assertThat(text(out)).contains("\"worlds\" : 9", "\"violations\" : 1", "\"3\"");
    assertThat(Files.readString(file)).isEqualToIgnoringWhitespace(text(out));
  }

  @Test
  void passingRunsExitWithZero() throws Exception {
    assertThat(run("--from", "4", "--seeds", "5", "--threads", "2")).isZero();
    assertThat(seen).containsExactly(4L, 5L, 6L, 7L, 8L);
  }
}
