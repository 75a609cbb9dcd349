package io.sentinelha.cli.control;

import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.cli.base.ConnectionOptions;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Applies a change to several supervisors in turn, and reports the result of each. */
final class SupervisorResults {

  static final Duration TIMEOUT = Duration.ofSeconds(10);
  static final String OK = "OK";

  private final Map<String, String> answers = new LinkedHashMap<>();

  private SupervisorResults() {}

  /** If the first supervisor rejects the change, the command fails and the others are not tried. */
  static SupervisorResults apply(
      ConnectionOptions first,
      List<ConnectionOptions> others,
      Function<ConnectionOptions, String> change) {
    SupervisorResults results = new SupervisorResults();
    String answer = change.apply(first);
    results.answers.put(first.address(), answer);
    for (ConnectionOptions other : others) {
      results.answers.computeIfAbsent(other.address(), address -> attempt(other, change));
    }
    return results;
  }

  private static String attempt(
      ConnectionOptions supervisor, Function<ConnectionOptions, String> change) {
    try {
      return change.apply(supervisor);
    } catch (CommandFailedException e) {
      return e.text();
    }
  }

  /** Prints a table, and fails with the advice unless every supervisor answered OK. */
  void report(ConnectionOptions target, PrintWriter out, String kind, String advice) {
    target.print(
        out,
        kind,
        answers.entrySet().stream()
            .map(a -> Map.of("supervisor", a.getKey(), "answer", a.getValue()))
            .toList(),
        List.of("supervisor", "answer"));
    if (!answers.values().stream().allMatch(OK::equals)) {
      throw new CommandFailedException("not every supervisor applied the change; " + advice);
    }
  }
}
