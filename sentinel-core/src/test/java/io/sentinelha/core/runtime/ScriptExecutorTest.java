package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Runs real scripts, and checks their arguments, output and exit handling. */
final class ScriptExecutorTest {

  private static final long PATIENCE_SECONDS = 30;

  @TempDir private Path folder;

  private final BlockingQueue<String> said = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> counts = new LinkedBlockingQueue<>();
  private ScriptExecutor scripts;

  @BeforeEach
  void start() {
    scripts =
        new ScriptExecutor(
            folder,
            System::currentTimeMillis,
            this::hear,
            (r, w) -> counts.add(r + " " + w),
            millis -> {});
  }

  private void hear(Notice notice) {
    said.add(notice.event() + " " + notice.details());
  }

  @AfterEach
  void end() {
    scripts.close();
  }

  private String script(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("script"), "#!/bin/sh\n" + text + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    return file.toString();
  }

  private void run(long longestMillis, String... words) {
    scripts.run(new Effect.RunScript(List.of(words), longestMillis, 10));
  }

  private static String next(BlockingQueue<String> queue) throws InterruptedException {
    return String.valueOf(queue.poll(PATIENCE_SECONDS, TimeUnit.SECONDS));
  }

  @Test
  void relativePathsAreResolvedAgainstDir() throws Exception {
    var _ = script("pwd -P > out; exit 3");
    run(60_000, "script");
    assertThat(next(said)).isEqualTo("-script-error script 0 3");
    assertThat(folder.resolve("out")).hasContent(folder.toRealPath().toString());
  }

  @Test
  void aMissingInterpreterIsOneLineInTheLog() throws Exception {
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    Logger log = (Logger) LoggerFactory.getLogger("script");
    log.addAppender(logged);
    try {
      Path file = Path.of(script(""));
      Files.writeString(file, "#!/no/such/shell\n");
      for (int i = 0; i < 2; i++) {
        run(60_000, file.toString());
        assertThat(next(said)).isEqualTo("-script-error " + file + " 0 2");
      }
      assertThat(logged.list)
          .singleElement()
          .satisfies(line -> {
            assertThat(line.getThrowableProxy()).isNull();
            assertThat(line.getFormattedMessage())
                .startsWith("cannot start " + file)
                .contains("No such file or directory")
                .doesNotContain("\n");
          });
    } finally {
      log.detachAppender(logged);
    }
  }

  @Test
  void argumentsArriveAsTheyAreWithoutAShellBetween() throws Exception {
    Path out = folder.resolve("out");
    run(60_000, script("printf '%s|' \"$@\" > " + out + "; exit 3"), "+sdown", "a b; $(id) *");
    assertThat(next(said)).isEqualTo("-script-error " + folder.resolve("script") + " 0 3");
    assertThat(out).hasContent("+sdown|a b; $(id) *|");
  }

  @Test
  void aScriptThatExitsWith1IsRetried() throws Exception {
    Path out = folder.resolve("out");
    run(
        60_000,
        script("echo x >> " + out + "; test $(wc -l < " + out + ") -lt 3 && exit 1; exit 4"));
    assertThat(next(said)).endsWith(" 0 4");
    assertThat(out).hasContent("x\nx\nx\n");
  }

  @Test
  void aRetryDoesNotWaitForTheRetryOfAnotherScript() throws Exception {
    new ProcessBuilder("mkfifo", "" + folder.resolve("go")).start().waitFor();
    // Each fails once. The first retry then runs until the second has started.
    String path = script("mkdir \"$1\" && exit 1; eval \"$2\"; exit 3");

    scripts.run(new Effect.RunScript(List.of(path, "a", "read word < go"), 60_000, 500));
    scripts.run(new Effect.RunScript(List.of(path, "b", "echo now > go"), 60_000, 1_000));

    assertThat(List.of(next(said), next(said))).containsOnly("-script-error " + path + " 0 3");
  }

  @Test
  void theStatusOfAFailedSshIsNoSignal() throws Exception {
    run(60_000, script("exit 255"));
    assertThat(next(said)).endsWith(" 0 255");
  }

  @Test
  void whatAScriptLeavesRunningMayGoOnPrinting() throws Exception {
    new ProcessBuilder("mkfifo", "" + folder.resolve("go")).start().waitFor();
    run(60_000, script("(read word < go; seq 100000 && touch done) & exit 3"));
    assertThat(next(said)).endsWith(" 0 3");
    Files.writeString(folder.resolve("go"), "now\n");

    await()
        .atMost(Duration.ofSeconds(PATIENCE_SECONDS))
        .until(() -> Files.exists(folder.resolve("done")));
  }

  @Test
  void aScriptMayGoOnPrintingAfterTheSupervisorHasExited() throws Exception {
    List<Process> started =
        ProcessBuilder.startPipeline(
            ScriptExecutor.withRelay(new ProcessBuilder(script("read word; seq 200000"))));
    started.get(1).getInputStream().close(); // As the supervisor's exit does.
    started.get(0).getOutputStream().close();

    assertThat(started.get(0).waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
    assertThat(started.get(0).exitValue()).isZero();
  }

  @Test
  void aScriptThatTimesOutIsKilled() throws Exception {
    run(50, script("exec sleep 600"));
    assertThat(next(said)).startsWith("-script-timeout " + folder.resolve("script") + " ");
    assertThat(next(counts)).isEqualTo("1 0");
    assertThat(next(counts)).isIn("0 1", "1 0"); // It was ended by a signal, so it is tried again.
  }

  @Test
  void aScriptThatCannotStartIsReported() throws Exception {
    run(60_000, folder.resolve("nosuch").toString());
    assertThat(next(said)).isEqualTo("-script-error " + folder.resolve("nosuch") + " 0 2");
  }
}
