package io.sentinelha.cli;

import io.sentinelha.testkit.ChildProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs Sentinel HA and redis-cli as child processes. */
final class Programs {

  private Programs() {}

  /** The command that runs Sentinel HA from the test's class path. */
  static List<String> sentinel(String... arguments) {
    return ChildProcess.javaCommand(
        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), Main.class, arguments);
  }

  static ChildProcess startSentinel(Path directory, String... arguments) throws IOException {
    return ChildProcess.start(directory, sentinel(arguments));
  }

  /** What redis-cli prints, errors included. */
  static String redisCli(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("redis-cli"));
    command.addAll(List.of(arguments));
    Process client = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    client.waitFor();
    return output.strip();
  }
}
