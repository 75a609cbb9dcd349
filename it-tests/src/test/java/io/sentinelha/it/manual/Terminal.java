package io.sentinelha.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Cli;
import io.sentinelha.it.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Runs {@code sentinel} for the group on one subnet, and keeps what the manual shows of it. */
final class Terminal {

  final Map<String, String> transcripts = new HashMap<>();

  private final ExampleNetwork network;
  private final Path home;

  Terminal(ExampleNetwork network, Path home, String subnet) throws IOException {
    this.network = network;
    this.home = home;
    Files.writeString(
        home.resolve("profile"),
        "supervisors %1$s1:26379,%1$s2:26379,%1$s3:26379\n".formatted(subnet));
  }

  /** Runs a command, and appends it and its output to a transcript. */
  void show(String name, int status, String arguments) throws IOException {
    add(name, arguments, run(status, arguments).replace(home.toRealPath().toString(), "/home/ops"));
  }

  /**
   * Repeats a query until it shows that the group has reached a state, and appends that output.
   *
   * @param isReached gets the output on one line
   */
  void showWhen(String name, String arguments, Predicate<String> isReached) {
    Waits.until(
        "the transcript " + name,
        () -> {
          String output = String.join("\n", network.run(arguments).out()) + "\n";
          if (!isReached.test(output.strip().replaceAll("\\s+", " "))) {
            throw new IOException("sentinel " + arguments + " prints:\n" + output);
          }
          add(name, arguments, output);
          return true;
        });
  }

  private void add(String name, String arguments, String output) {
    transcripts.merge(name, "$ sentinel " + arguments + "\n" + output, String::concat);
  }

  String run(int status, String arguments) throws IOException {
    Cli.Outcome outcome = network.run(arguments);
    String output = String.join("\n", outcome.out()) + "\n";
    assertThat(outcome.status()).as("sentinel %s:%n%s", arguments, output).isEqualTo(status);
    return output;
  }
}
