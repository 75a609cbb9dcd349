package io.sentinelha.it.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.control.RemoveCommands;
import io.sentinelha.cli.control.SetCommand;
import io.sentinelha.cli.standby.StandbyCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** Runs {@code sentinel standby} for one group and its source, in this JVM. */
record Operator(SiteGroup group, SiteGroup source) {

  record Result(int status, String output) {}

  /** What follows {@code sentinel standby}, for a subcommand and its options. */
  List<String> arguments(String line, List<Integer> supervisorPorts) throws IOException {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.addAll(List.of(group.name, "--profile", group.profile(supervisorPorts).toString()));
    if (line.startsWith("switchover")) {
      words.addAll(List.of("--source-profile", source.profile(List.of()).toString()));
    }
    return words;
  }

  Result attempt(String line) throws IOException {
    return execute(new StandbyCommand(), line);
  }

  private Result execute(Object subject, String line) throws IOException {
    return execute(subject, arguments(line, group.site.supervisorPorts()));
  }

  private static Result execute(Object subject, List<String> arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int status =
        new CommandLine(subject)
            .setOut(writer)
            .setErr(writer)
            .setExecutionExceptionHandler((failure, command, parsed) -> {
              if (failure instanceof CommandFailedException failed) {
                writer.println(failed.text());
                return failed.status();
              }
              throw failure;
            })
            .execute(arguments.toArray(String[]::new));
    assertThat(output.toString()).doesNotContain("secret-of");
    return new Result(status, output.toString());
  }

  /** Requires success, and returns the output. */
  String run(String line) throws IOException {
    Result result = attempt(line);
    assertThat(result.status).as("%s: %s", line, result.output).isZero();
    return result.output;
  }

  /** Requires a refusal, and returns the output. */
  String refused(String line) throws IOException {
    Result result = attempt(line);
    assertThat(result.status).as("%s: %s", line, result.output).isOne();
    return result.output;
  }

  /** Runs {@code sentinel remove}, and requires success. */
  void remove(String options) throws IOException {
    Result result = execute(new RemoveCommands.Master(), options);
    assertThat(result.status).as(result.output).isZero();
  }

  /** Runs the commands about supervisors that a refusal has printed, and requires success. */
  void followAdvice(String refusal) throws IOException {
    List<String> commands = refusal.lines().filter(line -> line.startsWith("  sentinel ")).toList();
    assertThat(commands).as(refusal).isNotEmpty();
    for (String command : commands) {
      List<String> words = new ArrayList<>(List.of(command.strip().split(" ")));
      words.addAll(List.of("--profile", group.profile(group.site.supervisorPorts()).toString()));
      Object subject =
          words.get(1).equals("set") ? new SetCommand() : new RemoveCommands.Supervisor();
      Result result = execute(subject, words.subList(2, words.size()));
      assertThat(result.status).as("%s: %s", command, result.output).isZero();
    }
  }

  Operator reversed() {
    return new Operator(source, group);
  }
}
