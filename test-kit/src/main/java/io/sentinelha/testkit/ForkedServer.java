package io.sentinelha.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A Redis-protocol server in a child process, on a free port. Closing it kills the process. */
public class ForkedServer implements AutoCloseable {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final int POLL_MILLIS = 20;
  private static final int LOG_TAIL_CHARS = 2_000;

  private final int port = FreePorts.next();
  private final Process process;

  /** Runs {@code command} with {@code --port} appended, and waits until the data is loaded. */
  ForkedServer(List<String> command, Path log) throws IOException {
    List<String> withPort = new ArrayList<>(command);
    withPort.addAll(List.of("--port", Integer.toString(port)));
    process =
        new ProcessBuilder(withPort)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    if (!awaitReady()) {
      close();
      String output = Files.readString(log, ISO_8859_1);
      throw new IllegalStateException(
          command.get(0)
              + " did not start. Its log ends with:\n"
              + output.substring(Math.max(0, output.length() - LOG_TAIL_CHARS)));
    }
  }

  /** Starts a main class of the test's class path, logging to server.log in {@code directory}. */
  public static ForkedServer java(Class<?> main, Path directory, String... arguments)
      throws IOException {
    return java(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"), main, directory, arguments);
  }

  /** As {@link #java(Class, Path, String...)}, with these JVM options. */
  public static ForkedServer java(
      List<String> options, Class<?> main, Path directory, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(arguments));
    return new ForkedServer(command, directory.resolve("server.log"));
  }

  private boolean awaitReady() throws InterruptedIOException {
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    try {
      while (!isReady()) {
        if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)
            || System.nanoTime() - deadline > 0) {
          return false;
        }
      }
      return true;
    } catch (InterruptedException e) {
      close();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a server was starting");
    }
  }

  /**
   * Any reply but LOADING or a refused connection counts, because the server may require a
   * password.
   */
  private boolean isReady() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) START_TIMEOUT.toMillis());
      socket.getOutputStream().write("*1\r\n$4\r\nPING\r\n".getBytes(ISO_8859_1));
      String reply =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1)).readLine();
      return reply != null && !reply.startsWith("-LOADING") && !reply.startsWith("-ERR max number");
    } catch (IOException e) {
      return false; // Not listening yet.
    }
  }

  public final int port() {
    return port;
  }

  public final InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** Suspends the process with SIGSTOP, or resumes it. */
  public final void freeze(boolean on) throws IOException, InterruptedException {
    String signal = on ? "-STOP" : "-CONT";
    if (new ProcessBuilder("kill", signal, Long.toString(process.pid())).start().waitFor() != 0) {
      throw new IOException("kill " + signal + " failed for the server on port " + port);
    }
  }

  @Override
  public final void close() {
    process.destroyForcibly().onExit().join();
  }
}
