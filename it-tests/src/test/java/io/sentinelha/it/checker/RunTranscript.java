package io.sentinelha.it.checker;

import io.sentinelha.it.checker.SeededCheck.SeedReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a schedule that ends at its first violation, and logs its steps in transcript.txt. */
public final class RunTranscript {

  /** The steps of a run, which throw a {@link RuleViolation} to fail it. */
  public interface LoggedRun {
    void execute(Consumer<String> log) throws IOException, InterruptedException;
  }

  private RunTranscript() {}

  /** The report of a failure adds the violation and the transcript to the title. */
  public static SeedReport report(
      long seed, String title, String schedule, Path directory, LoggedRun run)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    StringBuilder transcript = new StringBuilder();
    Optional<String> violation = Optional.empty();
    try {
      run.execute(line -> transcript.append("  %s %s%n".formatted(secondsSince(start), line)));
    } catch (RuleViolation e) {
      violation = Optional.of("violation: " + e.getMessage());
    } catch (IOException | RuntimeException e) {
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      violation = Optional.of("aborted: " + trace);
    }
    boolean passed = violation.isEmpty();
    String summary =
        "%s: %s | %s".formatted(passed ? "PASSED" : "FAILED", title, secondsSince(start));
    Files.writeString(directory.resolve("transcript.txt"), schedule + "\n" + transcript);
    String failure = violation.map(text -> "\n" + text + "\n" + transcript).orElse("");
    return new SeedReport(seed, passed, summary + failure);
  }

  private static String secondsSince(long start) {
    return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - start) / 1e9);
  }
}
