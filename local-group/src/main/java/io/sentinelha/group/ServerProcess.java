package io.sentinelha.group;

import io.sentinelha.core.config.cluster.Variables;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A server as a process of its own. Its output goes into a file of its folder. It never outlives
 * this JVM's orderly end.
 */
public final class ServerProcess implements Node {

  private static final int END_SECONDS = 60;

  /** One hook ends them all: a hook for each would start thousands of threads at the end. */
  private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(ServerProcess::end)));
  }

  public final int port;
  private final List<String> command;
  private final Path folder;
  private final String name;
  private Process process;

  private ServerProcess(List<String> command, Path folder, String name, int port)
      throws IOException {
    this.command = List.copyOf(command);
    this.folder = folder;
    this.name = name;
    this.port = port;
    this.process = launch();
  }

  /**
   * Starts a server.
   *
   * @param folder its working directory; made if missing
   */
  public static ServerProcess start(List<String> command, Path folder, String name, int port)
      throws IOException {
    Files.createDirectories(folder);
    return new ServerProcess(command, folder, name, port);
  }

  private Process launch() throws IOException {
    File out = folder.resolve(name + ".out").toFile();
    ProcessBuilder builder = new ProcessBuilder(command);
    // What the environment says about a cluster is not meant for this group.
    builder.environment().keySet().removeIf(Variables::isPersonal);
    Process started =
        builder
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(out))
            .start();
    RUNNING.add(started);
    var unused = started.onExit().thenAccept(RUNNING::remove);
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

  /** SIGKILL: no last words. */
  @Override
  public void kill() throws InterruptedException {
    process.destroyForcibly();
    process.waitFor();
  }

  /** SIGKILL without waiting for the end, for whoever takes the time from the signal on. */
  public void killNow() {
    process.destroyForcibly();
  }

  /** SIGSTOP: everything stays open and nothing answers. */
  public void pause() throws IOException, InterruptedException {
    signal("STOP");
  }

  public void resume() throws IOException, InterruptedException {
    signal("CONT");
  }

  private void signal(String signal) throws IOException, InterruptedException {
    List<String> words = List.of("kill", "-" + signal, Long.toString(process.pid()));
    Process kill = new ProcessBuilder(words).inheritIO().start();
    if (kill.waitFor() != 0) {
      throw new IOException("no signal " + signal + " to " + name);
    }
  }

  /** SIGTERM, then waits; returns the exit status. */
  public int terminate(int seconds) throws InterruptedException {
    process.destroy();
    if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
      throw new IllegalStateException(name + " did not end within " + seconds + " s");
    }
    return process.exitValue();
  }

  /** Starts the same command again after it ended. */
  @Override
  public void restart() throws IOException, InterruptedException {
    var unused = waitForEnd(END_SECONDS);
    process = launch();
  }

  /** Waits for the end by itself; returns the exit status. */
  public int waitForEnd(int seconds) throws InterruptedException {
    if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
      throw new IllegalStateException(name + " did not end within " + seconds + " s");
    }
    return process.exitValue();
  }

  /** Whatever the process printed so far. */
  @Override
  public String output() throws IOException {
    // It may be in the middle of a character, which a strict reader would take for damage.
    return new String(Files.readAllBytes(folder.resolve(name + ".out")), StandardCharsets.UTF_8);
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

  /** Ends it whatever it does, and returns when it has: it may write into its folder until then. */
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
