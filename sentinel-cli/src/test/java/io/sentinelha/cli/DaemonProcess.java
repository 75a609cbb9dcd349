package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs Sentinel HA or redis-server as a child process that logs to a file. */
final class DaemonProcess implements AutoCloseable {

  private static final int PATIENCE_SECONDS = 60;

  private final Process process;
  private final Path output;

  private DaemonProcess(Process process, Path output) {
    this.process = process;
    this.output = output;
  }

  /** Starts Sentinel HA with these arguments and this working directory. */
  static DaemonProcess ours(Path folder, String... arguments) throws IOException {
    return start(folder, command(arguments));
  }

  /** The same, with a file as its standard input. */
  static DaemonProcess fed(Path input, Path folder, String... arguments) throws IOException {
    return start(folder, command(arguments), input.toFile());
  }

  static List<String> command(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp"));
    // Surefire hides the class path in a jar of its own.
    command.add(
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));
    command.add(Main.class.getName());
    command.addAll(List.of(arguments));
    return command;
  }

  static DaemonProcess start(Path folder, List<String> command) throws IOException {
    return start(folder, command, new File("/dev/null"));
  }

  private static DaemonProcess start(Path folder, List<String> command, File input)
      throws IOException {
    Path output = Files.createTempFile(folder, "process", ".out");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .redirectInput(input)
            .start();
    return new DaemonProcess(process, output);
  }

  /** What redis-cli prints, errors included. */
  static String cli(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("redis-cli"));
    command.addAll(List.of(arguments));
    Process client = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    client.waitFor();
    return said.strip();
  }

  String output() throws IOException {
    return Files.readString(output);
  }

  long pid() {
    return process.pid();
  }

  /** SIGTERM; returns the exit status. */
  int terminate() throws InterruptedException {
    process.destroy();
    return await();
  }

  /** Waits for the end; returns the exit status. */
  int await() throws InterruptedException {
    assertThat(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).as("it ends").isTrue();
    return process.exitValue();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
