package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.core.engine.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the steps of a change, and records what became of each process. */
final class ChangeReport {

  /** A step on one process. */
  @FunctionalInterface
  interface Step {
    void run() throws IOException;
  }

  /** From best to worst. A process keeps its worst result. */
  enum Result {
    UNCHANGED("unchanged"),
    SAVED("saved"),
    UNSAVED("unsaved"),
    FAILED("failed"),
    UNREACHABLE("unreachable");

    private final String label;

    Result(String label) {
      this.label = label;
    }
  }

  private record Row(Result result, String detail) {}

  private final Map<Endpoint, Row> rows = new LinkedHashMap<>();
  private final List<String> secrets = new ArrayList<>();

  /** Keeps a value out of the errors that servers return. */
  void hide(String secret) {
    if (!secret.isEmpty()) {
      secrets.add(secret);
    }
  }

  /** The cause of a failure, without passwords or their hashes. */
  String reason(IOException e) {
    String reason = Connection.reason(e).replaceAll("\\p{XDigit}{64}", "...");
    for (String secret : secrets) {
      reason = reason.replace(secret, "...");
    }
    return reason;
  }

  /** Adds a detail to a process's result. */
  void note(Endpoint node, String detail) {
    rows.computeIfPresent(
        node, (key, row) -> row.detail().isEmpty() ? new Row(row.result(), detail) : row);
  }

  void record(Endpoint node, Result result, String detail) {
    rows.merge(
        node,
        new Row(result, detail),
        (old, next) -> next.result().compareTo(old.result()) > 0 ? next : old);
  }

  void unreachable(Map<Endpoint, String> reasons) {
    reasons.forEach((node, why) -> record(node, Result.UNREACHABLE, why));
  }

  /** Returns whether the step succeeded. */
  boolean apply(Endpoint node, Step step) {
    return run(node, step, Result.FAILED);
  }

  void save(Endpoint node, Step step) {
    if (run(node, step, Result.UNSAVED)) {
      record(node, Result.SAVED, "");
    }
  }

  private boolean run(Endpoint node, Step step, Result onFailure) {
    try {
      step.run();
      return true;
    } catch (IOException e) {
      record(node, onFailure, reason(e));
      return false;
    }
  }

  boolean has(Result result) {
    return rows.values().stream().anyMatch(row -> row.result() == result);
  }

  List<Map<String, String>> items() {
    List<Map<String, String>> items = new ArrayList<>();
    rows.forEach((node, row) -> {
      Map<String, String> item = new LinkedHashMap<>();
      item.put("node", node.toString());
      item.put("result", row.result().label);
      item.put("detail", row.detail());
      items.add(item);
    });
    return items;
  }

  /** Fails the command with what is left to do, unless every process has saved the change. */
  void requireComplete() {
    List<String> advice = new ArrayList<>();
    if (has(Result.UNREACHABLE)) {
      advice.add("Run the command again when " + nodes(Result.UNREACHABLE) + " can be reached.");
    }
    if (has(Result.FAILED)) {
      advice.add("Fix the error on " + nodes(Result.FAILED) + ", and run the command again.");
    }
    if (has(Result.UNSAVED)) {
      advice.add(
          "A restart would undo the change on "
              + nodes(Result.UNSAVED)
              + ": also make it in the configuration file or ACL file there.");
    }
    if (!advice.isEmpty()) {
      throw new CommandFailedException(CommandFailedException.IN_DOUBT, String.join("\n", advice));
    }
  }

  String nodes(Result result) {
    return String.join(
        ", ",
        rows.entrySet().stream()
            .filter(row -> row.getValue().result() == result)
            .map(row -> row.getKey().toString())
            .toList());
  }
}
