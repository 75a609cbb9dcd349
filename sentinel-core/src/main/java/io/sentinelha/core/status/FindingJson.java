package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.Finding.Impact;
import io.sentinelha.core.status.Finding.Severity;
import io.sentinelha.core.status.Remedy.Ending;
import io.sentinelha.core.status.ShellCommand.Argument;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes a finding as JSON, and reads it. */
public final class FindingJson {

  private FindingJson() {}

  public static ObjectNode write(Finding finding, long now) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("severity", wireName(finding.severity()))
        .put("note", finding.isNote())
        .put("code", finding.code())
        .put("subject", finding.subject())
        .put("text", finding.text())
        .put("forMillis", finding.since() < 0 ? null : (Long) Math.max(0, now - finding.since()))
        .put("rank", finding.impact().rank)
        .put("remedy", finding.remedy())
        .put("command", finding.command().orElse(null))
        .put("lastResort", finding.isLastResort())
        .set("steps", write(finding.steps()));
  }

  static ArrayNode write(Remedy remedy) {
    ArrayNode steps = JsonNodeFactory.instance.arrayNode();
    for (Remedy.Step step : remedy.steps()) {
      ArrayNode commands = steps.addObject().put("text", step.text()).putArray("commands");
      for (ShellCommand command : step.commands()) {
        ObjectNode json = commands.addObject();
        command.node().ifPresent(node -> json.put("node", node.toString()));
        ArrayNode arguments = json.putArray("arguments");
        command.arguments().forEach(argument -> write(arguments, argument));
      }
    }
    return steps;
  }

  private static void write(ArrayNode json, Argument argument) {
    switch (argument) {
      case ShellCommand.Literal literal -> json.add(literal.value());
      case ShellCommand.Variable variable ->
          json.addObject().put("prefix", variable.prefix()).put("variable", variable.name());
      case ShellCommand.Connection connection ->
          json.addObject().put("connection", connection.typed());
    }
  }

  /**
   * Reads a finding, whose duration ends at {@code now}. An unknown code is kept, and an unknown
   * severity counts as a warning.
   */
  public static Finding read(JsonNode json, long now, Remedy remedy) {
    String code = json.path("code").asString("");
    Severity severity =
        Stream.of(Severity.values())
            .filter(known -> wireName(known).equals(json.path("severity").asString("")))
            .findFirst()
            .orElse(Severity.WARNING);
    int rank = json.path("rank").asInt(rank(Impact.NONE));
    JsonNode age = json.path("forMillis");
    return new Finding(
        severity,
        Stream.of(Impact.values()).filter(i -> i.rank == rank).findFirst().orElse(Impact.NONE),
        code,
        json.path("subject").asString(""),
        json.path("text").asString(""),
        age.isNumber() ? now - age.asLong(0) : -1,
        remedy,
        json.path("note").asBoolean(false));
  }

  /** The remedy of a finding; empty if it has no steps, or has them in an unknown form. */
  public static Optional<Remedy> remedy(JsonNode finding) {
    List<Remedy.Step> steps = new ArrayList<>();
    for (JsonNode step : finding.path("steps")) {
      List<ShellCommand> commands = new ArrayList<>();
      for (JsonNode command : step.path("commands")) {
        JsonNode sent = command.path("arguments");
        List<Argument> arguments = sent.valueStream().flatMap(a -> argument(a).stream()).toList();
        if (arguments.isEmpty() || arguments.size() < sent.size()) {
          return Optional.empty();
        }
        commands.add(
            new ShellCommand(arguments, Endpoint.parse(command.path("node").asString(""))));
      }
      steps.add(new Remedy.Step(step.path("text").asString(""), commands));
    }
    if (steps.isEmpty()) {
      return Optional.empty();
    }
    Ending ending =
        finding.path("lastResort").asBoolean(false) ? Ending.LAST_RESORT : Ending.COMMAND;
    return Optional.of(new Remedy(steps, finding.hasNonNull("command") ? ending : Ending.MANUAL));
  }

  private static Optional<Argument> argument(JsonNode json) {
    if (json.isString()) {
      return Optional.of(new ShellCommand.Literal(json.asString("")));
    }
    String variable = json.path("variable").asString("");
    if (variable.matches("[A-Z_]+")) {
      return Optional.of(new ShellCommand.Variable(json.path("prefix").asString(""), variable));
    }
    return json.has("connection")
        ? Optional.of(new ShellCommand.Connection(json.path("connection").asString("")))
        : Optional.empty();
  }

  public static String wireName(Severity severity) {
    return severity.name().toLowerCase(Locale.ROOT);
  }

  /** 0 if the master is down, 1 if it refuses writes, 2 if no failover would work, else 3. */
  public static int rank(Impact impact) {
    return impact.rank;
  }
}
