package io.sentinelha.group;

import io.sentinelha.core.config.cluster.Variables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A server that runs as a child process, logs to a file, and is killed when this JVM exits. */
public final class ServerProcess implements Node {

  private static final int EXIT_TIMEOUT_SECONDS = 60;

  /** One shutdown hook kills them all; a hook per process could start thousands of threads. */
  private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

  /** Other threads go on during the hook, and what they start then would outlive the JVM. */
  private static final AtomicBoolean IS_EXITING = new AtomicBoolean();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(ServerProcess::endAll));
  }

  public final int port;
  private final ProcessBuilder builder;
  private final Path log;
  private final String name;
  private Process process;

  private ServerProcess(ProcessBuilder builder, Path log, String name, int port)
      throws IOException {
    this.builder = builder;
    this.log = log;
    this.name = name;
    this.port = port;
    this.process = startUnlessExiting(builder);
  }

  /** Starts a server in the given working directory, which is created if missing. */
  public static ServerProcess start(List<String> command, Path directory, String name, int port)
      throws IOException {
    Files.createDirectories(directory);
    Path log = directory.resolve(name + ".out");
    ProcessBuilder builder = new ProcessBuilder(List.copyOf(command));
    // Keep the user's cluster variables away from this server.
    builder.environment().keySet().removeIf(Variables::isPersonal);
    builder.directory(directory.toFile()).redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    return new ServerProcess(builder, log, name, port);
  }

  /** Starts a program whose port does not matter. The builder must send its output to the log. */
  public static ServerProcess start(ProcessBuilder builder, String name, Path log)
      throws IOException {
    return new ServerProcess(builder, log, name, 0);
  }

  private static synchronized void endAll() {
    IS_EXITING.set(true);
    RUNNING.forEach(ServerProcess::end);
  }

  private static synchronized Process startUnlessExiting(ProcessBuilder builder)
      throws IOException {
    if (IS_EXITING.get()) {
      throw new IOException("this JVM is exiting");
    }
    Process started = builder.start();
    RUNNING.add(started);
    var _ = started.onExit().thenAccept(RUNNING::remove);
    return started;
  }

  public long pid() {
    return process.pid();
  }

  @Override
  public boolean isAlive() {
    return process.isAlive();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String host() {
    return LoopbackFiles.HOST;
  }

  @Override
  public int port() {
    return port;
  }

  /** Sends SIGKILL and waits for the exit. */
  @Override
  public void kill() throws InterruptedException {
    process.destroyForcibly();
    process.waitFor();
  }

  /** Sends SIGKILL without waiting, for callers that measure time from the signal. */
  public void killNow() {
    process.destroyForcibly();
  }

  /** As in a power cut, the process cannot react to the death of its children. */
  public void killBeforeChildren() {
    if (process.isAlive()) {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly().onExit().join();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Sends SIGSTOP: connections stay open, but nothing replies. */
  public void pause() throws IOException, InterruptedException {
    signal("STOP");
  }

  public void resume() throws IOException, InterruptedException {
    signal("CONT");
  }

  private void signal(String signal) throws IOException, InterruptedException {
    // The shell's builtin, because minimal systems have no kill program.
    List<String> arguments = List.of("sh", "-c", "kill -" + signal + " " + process.pid());
    Process kill = new ProcessBuilder(arguments).inheritIO().start();
    if (kill.waitFor() != 0) {
      throw new IOException("cannot send SIG" + signal + " to " + name);
    }
  }

  /** Sends SIGTERM, waits, and returns the exit status. */
  public int terminate(int seconds) throws InterruptedException {
    process.destroy();
    return waitForEnd(seconds);
  }

  /** Sends SIGTERM without waiting. */
  public void terminateNow() {
    process.destroy();
  }

  public boolean endsWithin(long millis) throws InterruptedException {
    return process.waitFor(millis, TimeUnit.MILLISECONDS);
  }

  /** Waits without a limit, and returns the exit status. */
  public int waitForEnd() throws InterruptedException {
    return process.waitFor();
  }

  /** Waits for the process to exit, then runs the same command again. */
  @Override
  public void restart() throws IOException, InterruptedException {
    var _ = waitForEnd(EXIT_TIMEOUT_SECONDS);
    process = startUnlessExiting(builder);
  }

  /** Waits for the process to exit, and returns its status. */
  public int waitForEnd(int seconds) throws InterruptedException {
    if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
      throw new IllegalStateException(name + " did not end within " + seconds + " s");
    }
    return process.exitValue();
  }

  @Override
  public String output() throws IOException {
    // The file may end in a partial character, which Files.readString would reject.
    return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
  }

  /** CPU time used so far, in milliseconds; user and system together. */
  public long cpuMillis() {
    return process.toHandle().info().totalCpuDuration().map(d -> d.toMillis()).orElse(0L);
  }

  /** Resident memory in KiB. */
  public long residentKib() throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"))) {
      if (line.startsWith("VmRSS:")) {
        return Long.parseLong(line.replaceAll("\\D", ""));
      }
    }
    return 0;
  }

  /** Kills the process and waits, so that its directory can be deleted afterwards. */
  @Override
  public void close() {
    end(process);
  }

  private static void end(Process process) {
    List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
    all.add(process.toHandle());
    all.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }
}
