package io.sentinelha.core.discovery;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A server process on a local port, which runs until it is closed. */
final class LocalServer implements AutoCloseable {

  private final Process process;

  private LocalServer(Process process) {
    this.process = process;
  }

  /** Starts it and waits until it listens. */
  static LocalServer start(List<String> command, int port, Path log) throws IOException {
    Process process;
    try {
      process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
    } catch (IOException e) {
      throw new AssertionError(
          "these tests need "
              + command.get(0)
              + " (Debian: apt-get install --no-install-recommends dnsmasq-base etcd-server)",
          e);
    }
    LocalServer server = new LocalServer(process);
    try {
      await(command.get(0) + " listens")
          .atMost(Duration.ofSeconds(30))
          .pollInterval(Duration.ofMillis(20))
          .until(
              () -> {
                if (!process.isAlive()) {
                  throw new AssertionError("it has ended: " + Files.readString(log));
                }
                return listens(port);
              });
      return server;
    } catch (RuntimeException | Error e) {
      server.close();
      throw e;
    }
  }

  private static boolean listens(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false; // Not yet.
    }
  }

  /** Asks it to read its files again. */
  void hangUp() throws IOException, InterruptedException {
    new ProcessBuilder("kill", "-HUP", Long.toString(process.pid())).start().waitFor();
  }

  /** Kills it. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
