package io.sentinelha.core.runtime;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.sentinelha.core.command.PendingScript;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Notice;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs notification and reconfiguration scripts in the background, without a shell, as {@link
 * ScriptQueue} schedules them. Their output goes to the log.
 */
final class ScriptExecutor implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("script");
  private static final int MAX_LINES = 100;
  private static final int LONGEST_LINE = 1_000;

  /** A script that redirects clients must run even if the disk hangs. */
  private static final long FILE_WAIT_MILLIS = 2_000;

  private static final File SHELL = new File("/bin/sh");
  private static final File CAT = new File("/bin/cat");

  /** Receives the numbers of running and queued scripts whenever they change. */
  @FunctionalInterface
  interface Counter {
    void count(int running, int waiting);
  }

  private final Path directory;
  private final LongSupplier clock;
  private final Consumer<Notice> announcer;
  private final Counter counter;
  private final LongConsumer awaitFile;
  private final ScriptQueue queue = new ScriptQueue();
  private final ThreadFactory readers = new DefaultThreadFactory("script-output", true);
  private final ScheduledThreadPoolExecutor thread;
  private @Nullable Future<?> nextRetry;

  /** The last start failure of each script, by path. Used only by the script thread. */
  private final Map<String, String> failures = new HashMap<>();

  /**
   * @param directory the scripts' working directory: {@code dir}, as in Redis
   * @param clock in milliseconds
   * @param announcer receives -script-error and -script-timeout, on the script thread
   * @param awaitFile waits for at most the given milliseconds until the configuration file is
   *     current, because scripts may read the master's address from it
   */
  ScriptExecutor(
      Path directory,
      LongSupplier clock,
      Consumer<Notice> announcer,
      Counter counter,
      LongConsumer awaitFile) {
    this.awaitFile = awaitFile;
    this.directory = directory;
    this.clock = clock;
    this.announcer = announcer;
    this.counter = counter;
    this.thread = new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("scripts", true));
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    thread.setRemoveOnCancelPolicy(true);
  }

  /** Thread-safe; never blocks. */
  void run(Effect.RunScript effect) {
    long deadline = clock.getAsLong() + FILE_WAIT_MILLIS;
    later(() -> {
      awaitFile.accept(deadline - clock.getAsLong());
      queue.add(effect, clock.getAsLong());
      startWhatIsDue();
    });
  }

  /** The running and queued scripts, oldest first. */
  List<PendingScript> pending() {
    return queue.pending(clock.getAsLong());
  }

  private void later(Runnable task) {
    try {
      thread.execute(task);
    } catch (RejectedExecutionException e) {
      log.atDebug().setCause(e).log("shutting down; no more scripts are started");
    }
  }

  private void startWhatIsDue() {
    long now = clock.getAsLong();
    queue.due(now).forEach(this::start);
    if (nextRetry != null) {
      nextRetry.cancel(false);
    }
    long wait = queue.nextTry(now);
    if (wait > 0) {
      nextRetry = thread.schedule(this::startWhatIsDue, wait, TimeUnit.MILLISECONDS);
    }
    counter.count(queue.running(), queue.waiting());
  }

  private void start(ScriptQueue.Job job) {
    List<String> argv = new ArrayList<>(job.script().command());
    if (argv.get(0).indexOf('/') < 0) {
      argv.set(0, "./" + argv.get(0)); // Do not search PATH.
    }
    ProcessBuilder builder =
        new ProcessBuilder(argv)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
    try {
      List<Process> started = ProcessBuilder.startPipeline(withRelay(builder));
      Process process = started.get(0);
      Process last = started.getLast();
      failures.remove(argv.get(0));
      queue.started(job, process.pid(), clock.getAsLong());
      readers.newThread(() -> read(last, job.script().command().get(0))).start();
      var unusedEnd = process.onExit().thenRun(() -> later(() -> ended(job, process.exitValue())));
      var unusedLimit =
          thread.schedule(
              () -> stopIfRunning(job, process),
              job.script().maxRuntimeMillis(),
              TimeUnit.MILLISECONDS);
    } catch (IOException e) {
      logStartFailure(argv.get(0), e);
      queue.started(job, 0, clock.getAsLong());
      later(() -> ended(job, ScriptQueue.NOT_STARTED)); // After the current batch has started.
    }
  }

  /**
   * Pipes the output through cat. Java closes a process's output when it exits, which would kill
   * its background children on their next write; cat lives as long as any writer does. If the
   * supervisor exits first, a second cat discards the rest.
   */
  static List<ProcessBuilder> withRelay(ProcessBuilder script) {
    String relay = CAT + " || exec " + CAT + " >/dev/null";
    return SHELL.canExecute() && CAT.canExecute()
        ? List.of(
            script,
            new ProcessBuilder(SHELL.getPath(), "-c", relay)
                .redirectError(ProcessBuilder.Redirect.DISCARD))
        : List.of(script);
  }

  /** Logs a start failure once until the script starts again; each run also publishes an event. */
  private void logStartFailure(String path, IOException e) {
    String reason =
        String.valueOf(e.getCause() == null ? e.getMessage() : e.getCause().getMessage());
    if (!reason.equals(failures.put(path, reason))) {
      log.warn(
          "cannot start {} in {}: {}; check that both exist, and the interpreter in its first line",
          path,
          directory,
          reason);
    }
  }

  private static void read(Process process, String name) {
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      int lines = 0;
      StringBuilder line = new StringBuilder();
      for (int next = output.read(); next >= 0; next = output.read()) {
        if (next != '\n' && line.length() < LONGEST_LINE) {
          line.append((char) next);
        } else if (next == '\n') {
          lines++;
          logLine(name, line, lines);
          line.setLength(0);
        }
      }
      if (line.length() > 0) {
        logLine(name, line, lines + 1);
      }
    } catch (IOException e) {
      log.atDebug().setCause(e).log("no more output of {}", name);
    }
  }

  private static void logLine(String name, StringBuilder line, int count) {
    if (count <= MAX_LINES) {
      log.info("{}: {}", name, line);
    } else if (count == MAX_LINES + 1) {
      log.info("{}: printed more than {} lines; the rest is not logged", name, MAX_LINES);
    }
  }

  private void stopIfRunning(ScriptQueue.Job job, Process process) {
    if (process.isAlive()) {
      String details = job.script().command().get(0) + " " + process.pid();
      announcer.accept(new Notice(Notice.Level.WARNING, "-script-timeout", details));
      process.destroyForcibly();
    }
  }

  private void ended(ScriptQueue.Job job, int status) {
    long now = clock.getAsLong();
    queue
        .ended(job, status, now)
        .ifPresent(details ->
            announcer.accept(new Notice(Notice.Level.WARNING, "-script-error", details)));
    startWhatIsDue();
  }

  /** Starts no more scripts; running ones may finish. */
  @Override
  public void close() {
    thread.shutdown();
  }
}
