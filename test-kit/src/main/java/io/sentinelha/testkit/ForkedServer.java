package io.sentinelha.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A Redis-protocol server in a child process, on a free port. Closing it kills the process. */
public class ForkedServer extends ChildProcess {

  private final int port;

  /** Runs {@code command} with {@code --port} appended, and waits until the data is loaded. */
  ForkedServer(List<String> command, Path log) throws IOException {
    this(command, log, FreePorts.next());
  }

  private ForkedServer(List<String> command, Path log, int port) throws IOException {
    super(
        new ProcessBuilder(
            Stream.concat(command.stream(), Stream.of("--port", Integer.toString(port))).toList()),
        log);
    this.port = port;
    awaitReady(() -> isReady(port));
  }

  /** Starts a main class of the test's class path, logging to server.log in {@code directory}. */
  public static ForkedServer java(Class<?> main, Path directory, String... arguments)
      throws IOException {
    return java(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"), main, directory, arguments);
  }

  /** As {@link #java(Class, Path, String...)}, with these JVM options. */
  public static ForkedServer java(
      List<String> options, Class<?> main, Path directory, String... arguments) throws IOException {
    return new ForkedServer(javaCommand(options, main, arguments), directory.resolve("server.log"));
  }

  /**
   * Any reply but LOADING or a refused connection counts, because the server may require a
   * password.
   */
  private static boolean isReady(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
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
}
