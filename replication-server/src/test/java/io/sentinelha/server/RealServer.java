package io.sentinelha.server;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A redis-server from the machine, of its own for a test: what we compare ourselves with. */
public final class RealServer implements AutoCloseable {

  private final Process process;
  private final int port;

  private RealServer(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  /** Starts one that loads what is in the folder and saves nothing by itself. */
  public static RealServer start(Path folder, String... directives) throws IOException {
    int port = FreePorts.next();
    List<String> command =
        new ArrayList<>(
            List.of(
                "redis-server",
                "--port",
                Integer.toString(port),
                "--bind",
                "127.0.0.1",
                "--save",
                "",
                "--dir",
                folder.toString(),
                "--enable-debug-command",
                "yes"));
    command.addAll(List.of(directives));
    return start(folder, port, command);
  }

  /** Starts one with a configuration file, at a port of its own. */
  public static RealServer of(Path file, Path folder) throws IOException {
    int port = FreePorts.next();
    return start(
        folder, port, List.of("redis-server", file.toString(), "--port", Integer.toString(port)));
  }

  private static RealServer start(Path folder, int port, List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("redis.log").toFile())
            .start();
    await().until(() -> answers(port));
    return new RealServer(process, port);
  }

  private static boolean answers(int port) {
    try (RawClient client = new RawClient(port)) {
      return !client.call("PING").startsWith("-LOADING"); // Some commands are run before.
    } catch (IOException e) {
      return false; // Not yet.
    }
  }

  public int port() {
    return port;
  }

  /** Stops the process where it is, or lets it go on. */
  public void freeze(boolean on) throws IOException, InterruptedException {
    new ProcessBuilder("kill", on ? "-STOP" : "-CONT", Long.toString(process.pid()))
        .start()
        .waitFor();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
