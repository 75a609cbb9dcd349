package io.sentinelha.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A program that a test runs in the background, with its output in a file. Closing kills it. */
public class ChildProcess implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final int POLL_MILLIS = 20;
  private static final int LOG_TAIL_CHARS = 2_000;

  private final String program;
  private final Path log;
  private final Process process;

  ChildProcess(ProcessBuilder builder, Path log) throws IOException {
    this.program = builder.command().get(0);
    this.log = log;
    this.process =
        builder
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
  }

  /** Starts a program in a working directory, which also receives its log. */
  public static ChildProcess start(Path directory, List<String> command) throws IOException {
    return start(directory, command, new File("/dev/null"));
  }

  /** As {@link #start(Path, List)}, with a file as standard input. */
  public static ChildProcess start(Path directory, List<String> command, File input)
      throws IOException {
    return new ChildProcess(
        new ProcessBuilder(command).directory(directory.toFile()).redirectInput(input),
        Files.createTempFile(directory, "process", ".out"));
  }

  /** Starts a server of any protocol, and waits until it accepts connections on loopback. */
  public static ChildProcess listening(List<String> command, int port, Path log)
      throws IOException {
    ChildProcess server = new ChildProcess(new ProcessBuilder(command), log);
    server.awaitReady(() -> isListening(port));
    return server;
  }

  private static boolean isListening(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  /** The command that runs a main class of the test's class path, with these JVM options. */
  public static List<String> javaCommand(List<String> options, Class<?> main, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Waits for the condition. If the process exits or takes too long, kills it and throws. */
  final void awaitReady(BooleanSupplier isReady) throws IOException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    try {
      while (!isReady.getAsBoolean()) {
        if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)
            || System.nanoTime() - deadline > 0) {
          close();
          throw failure("did not start");
        }
      }
    } catch (InterruptedException e) {
      close();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while " + program + " was starting");
    }
  }

  private IllegalStateException failure(String problem) throws IOException {
    String output = output();
    String tail = output.substring(Math.max(0, output.length() - LOG_TAIL_CHARS));
    return new IllegalStateException(program + " " + problem + ". Its log ends with:\n" + tail);
  }

  /** Standard output and standard error so far. */
  public final String output() throws IOException {
    // The file may end in a partial character, which Files.readString would reject.
    return new String(Files.readAllBytes(log), UTF_8);
  }

  public final long pid() {
    return process.pid();
  }

  /** Sends a signal, such as STOP, CONT or HUP. */
  public final void signal(String name) throws IOException, InterruptedException {
    if (new ProcessBuilder("kill", "-" + name, Long.toString(pid())).start().waitFor() != 0) {
      throw new IOException("cannot send SIG" + name + " to " + program);
    }
  }

  /** Sends SIGTERM, waits, and returns the exit status. */
  public final int terminate() throws IOException, InterruptedException {
    process.destroy();
    return awaitExit();
  }

  /** Waits for the process to exit, and returns its status. */
  public final int awaitExit() throws IOException, InterruptedException {
    if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      throw failure("did not exit");
    }
    return process.exitValue();
  }

  @Override
  public final void close() {
    process.destroyForcibly().onExit().join();
  }
}
