package io.sentinelha.cli.remedy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.CliResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs a line in a real {@code sh}. There, {@code sentinel} is a function that hands its arguments
 * to this JVM, because a JVM for each command would take most of the time.
 */
final class Shell {

  private static final String PRELUDE =
      """
      exec 3>&1 >&2
      set -e
      sentinel() { printf '%s\\0' "$#" "$@" >&3; read -r status; return "$status"; }
      """;

  private Shell() {}

  /** Requires that every command of the line succeeds, and returns their output. */
  static String run(String line, Path directory) throws IOException, InterruptedException {
    Path script = Files.writeString(directory.resolve("pasted.sh"), PRELUDE + line + "\n");
    Path log = directory.resolve("pasted.out");
    ProcessBuilder builder =
        new ProcessBuilder("sh", script.toString())
            .directory(directory.toFile())
            .redirectError(log.toFile());
    builder.environment().put("MASTER_PASSWORD", RemedyGroup.PASSWORD);
    builder.environment().put("REPLICATION_PASSWORD", RemedyGroup.PASSWORD);
    Process shell = builder.start();
    StringBuilder output = new StringBuilder();
    try (InputStream calls = shell.getInputStream();
        OutputStream statuses = shell.getOutputStream()) {
      for (String count = word(calls); !count.isEmpty(); count = word(calls)) {
        List<String> arguments = new ArrayList<>();
        while (arguments.size() < Integer.parseInt(count)) {
          arguments.add(word(calls));
        }
        CliResult result = sentinel(arguments);
        output.append(result.out()).append(result.err());
        statuses.write((result.status() + "\n").getBytes(UTF_8));
        statuses.flush();
      }
    }
    int status = shell.waitFor();
    output.append(Files.readString(log));
    assertThat(status).as("%s%n%s", line, output).isZero();
    return output.toString();
  }

  /** This JVM has no terminal, so --yes stands for the operator's answer to a question. */
  private static CliResult sentinel(List<String> arguments) {
    CliResult result = CliResult.of(arguments.toArray(String[]::new));
    return result.err().contains("Add --yes to confirm")
        ? CliResult.of(Stream.concat(arguments.stream(), Stream.of("--yes")).toArray(String[]::new))
        : result;
  }

  private static String word(InputStream in) throws IOException {
    ByteArrayOutputStream word = new ByteArrayOutputStream();
    for (int next = in.read(); next > 0; next = in.read()) {
      word.write(next);
    }
    return word.toString(UTF_8);
  }
}
