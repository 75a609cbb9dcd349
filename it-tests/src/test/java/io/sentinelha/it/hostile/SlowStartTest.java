package io.sentinelha.it.hostile;

import static io.sentinelha.it.Waits.untilLogged;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Slow class loading at startup must not stall the engine thread on a loaded machine. */
final class SlowStartTest {

  /** The engine's first event, which starts its clock. */
  private static final String BEGIN = " io.sentinelha.core.engine.Event$Started source";

  private static final int MOST = 200;

  private static final String JAR =
      CheckedCommand.ROOT.resolve("sentinel-cli/target/sentinel.jar").toString();

  /**
   * The first connection loads over a thousand classes. On the engine thread that can take long
   * enough to trigger TILT mode, which disables failovers for 30 s.
   */
  @Test
  void networkClassesAreLoadedBeforeTheEngineStarts(@TempDir Path directory, TestReporter reporter)
      throws IOException {
    Path loaded = directory.resolve("loaded.txt");
    // Bypass the launcher, whose class data archive would preload the classes.
    List<String> program =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xlog:class+load:file=" + loaded,
            "-jar",
            JAR,
            "{conf}");
    String watched = "sentinel monitor other 127.0.0.1 7 1";
    String impatience = "sentinel down-after-milliseconds other 500";
    try (StandaloneSupervisor daemon =
        StandaloneSupervisor.startBy(program, directory, watched, impatience)) {
      untilLogged(daemon.process, "+sdown master other");
    }
    List<String> lines = Files.readAllLines(loaded);
    List<String> late =
        lines.stream()
            .dropWhile(line -> !line.contains(BEGIN))
            .filter(line -> line.contains(" io.lettuce.") || line.contains(" io.netty."))
            .toList();
    reporter.publishEntry("loaded late", late.size() + " of " + lines.size());
    assertThat(lines).anyMatch(line -> line.contains(BEGIN));
    assertThat(late).hasSizeLessThan(MOST);
  }
}
