package io.sentinelha.it.checker.power;

import static io.sentinelha.it.checker.power.PowerSchedule.seconds;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.setup.Machine;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs a service for one boot as systemd does: ExecStartPre and ExecStart with Restart=always, and
 * at the end ExecStop and SIGTERM. Deadlines are times of the timeline.
 */
final class SystemdUnit {

  /** A shell command for each hook. The start hook prints the server's role. */
  record UnitHooks(Optional<String> start, Optional<String> stop) {
    static final UnitHooks NONE = new UnitHooks(Optional.empty(), Optional.empty());
  }

  private static final int RESTART_MILLIS = 1_000;

  private final String name;
  private final Machine machine;
  private final List<String> command;
  private final UnitHooks hooks;
  private final Path log;
  private final PowerTimeline timeline;
  private final List<ServerProcess> processes = new ArrayList<>();
  private boolean isWanted = true;
  private boolean isKilled;
  private @Nullable ServerProcess main;

  SystemdUnit(
      String name,
      Machine machine,
      List<String> command,
      UnitHooks hooks,
      Path log,
      PowerTimeline timeline) {
    this.name = name;
    this.machine = machine;
    this.command = command;
    this.hooks = hooks;
    this.log = log;
    this.timeline = timeline;
  }

  void start() {
    Thread thread = new Thread(this::keepRunning, name);
    thread.setDaemon(true);
    thread.start();
  }

  private void keepRunning() {
    try {
      while (isWanted()) {
        runOnce();
        Thread.sleep(RESTART_MILLIS);
      }
    } catch (IOException | InterruptedException e) {
      timeline.add(name + " is not restarted: " + e);
    }
  }

  private void runOnce() throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(command);
    if (hooks.start().isPresent()) {
      long begin = timeline.millis();
      Path output = log.resolveSibling("role");
      ServerProcess hook;
      synchronized (this) {
        if (!isWanted) {
          return;
        }
        hook = spawn(List.of("sh", "-c", hooks.start().get()), Redirect.to(output.toFile()));
      }
      int status = hook.waitForEnd();
      String role = Files.readString(output, UTF_8).strip();
      timeline.add(
          "%s: start hook exits %d after %s: %s"
              .formatted(name, status, seconds(timeline.millis() - begin), role));
      if (status != 0) {
        return;
      }
      if (!role.isEmpty()) {
        arguments.addAll(List.of(("--" + role).split("\\s+", -1)));
      }
    }
    ServerProcess started;
    synchronized (this) {
      if (!isWanted) {
        return;
      }
      started = spawn(arguments, Redirect.appendTo(log.toFile()));
      main = started;
    }
    int status = started.waitForEnd();
    if (isWanted()) {
      timeline.add(name + " exits " + status + " unexpectedly");
    }
  }

  private synchronized boolean isWanted() {
    return isWanted;
  }

  private synchronized ServerProcess spawn(List<String> arguments, Redirect output)
      throws IOException {
    if (isKilled) {
      throw new IOException(name + " has no power");
    }
    ProcessBuilder builder =
        new ProcessBuilder(machine.inside(arguments))
            .redirectInput(new File("/dev/null"))
            .redirectOutput(output)
            .redirectError(Redirect.appendTo(log.toFile()));
    ServerProcess process = ServerProcess.start(builder, name, log);
    processes.add(process);
    return process;
  }

  /** Runs ExecStop if the service is up, and returns whether that ended before the deadline. */
  boolean runStopHook(long deadline) throws IOException, InterruptedException {
    long begin = timeline.millis();
    ServerProcess hook;
    synchronized (this) {
      isWanted = false;
      if (hooks.stop().isEmpty() || main == null || !main.isAlive()) {
        return true;
      }
      hook =
          spawn(
              List.of("env", "MAINPID=" + main.pid(), "sh", "-c", hooks.stop().get()),
              Redirect.appendTo(log.toFile()));
    }
    boolean ended = hook.endsWithin(deadline - begin);
    String result = ended ? "exits " + hook.waitForEnd() : "still runs";
    timeline.add(
        "%s: stop hook %s after %s".formatted(name, result, seconds(timeline.millis() - begin)));
    return ended;
  }

  /** Returns whether the unit stopped before the deadline. */
  boolean stop(long deadline) throws IOException, InterruptedException {
    if (!runStopHook(deadline)) {
      return false;
    }
    for (ServerProcess process : processes()) {
      process.terminateNow();
      if (!process.endsWithin(deadline - timeline.millis())) {
        timeline.add(name + " still runs after its SIGTERM");
        return false;
      }
    }
    return true;
  }

  private synchronized List<ServerProcess> processes() {
    return List.copyOf(processes);
  }

  synchronized void kill() {
    isWanted = false;
    isKilled = true;
    processes.forEach(ServerProcess::killBeforeChildren);
  }
}
