package io.sentinelha.cli.query;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Prechecks;
import io.sentinelha.cli.client.RemedyConnection;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.cli.client.SupervisorReply;
import io.sentinelha.cli.client.Terminal;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.health.RedisSentinelLosses;
import io.sentinelha.core.status.report.RedisSentinelState;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code what-if} command: prints a supervisor's prediction for a master or zone failure. */
@Command(
    name = "what-if",
    description = {
      "Predicts what would happen if a master failed now: whether it would be failed"
          + " over, which supervisors would agree, which replica would be promoted, why"
          + " the others would not, and whether clients could write afterwards.",
      "",
      "The supervisor simulates the failure on a copy of its state and changes nothing."
          + " The prediction reflects only its own view; a partitioned supervisor says so."
          + " Against a Redis Sentinel, it follows that one's rules."
    },
    exitCodeList = {
      "0:every master would be failed over, or a failover is in progress",
      ClientCommand.NO_SUCH_MASTER,
      "5:a master would not be failed over, or clients could not connect or " + "write afterwards"
    },
    footer = {
      "  sentinel what-if -p 26379",
      "  sentinel what-if mymaster --json",
      "  sentinel what-if --lose-zone eu-west-1a",
      "  sentinel what-if > /dev/null || echo 'failover would not work'"
    })
public final class WhatIfCommand extends ClientCommand {

  private static final int NO_FAILOVER_STATUS = 5;
  private static final List<String> GOOD = List.of("failover", "under-way", "master-stays");

  @Mixin private MasterName.Filter filter = new MasterName.Filter();

  @Option(
      names = "--lose-zone",
      paramLabel = "ZONE",
      description =
          "Assume that all nodes and supervisors of this zone are lost instead."
              + " The exit status is 0 if each master would take writes afterwards.")
  private Optional<String> lostZone = Optional.empty();

  @Override
  public Integer call() {
    Optional<String> name = filter.get();
    CurrentOutages outages = CurrentOutages.at(target, name, spec);
    PrintWriter text = output().text();
    Optional<SupervisorStatusReply> status = status(name);
    List<DiagnosticFinding> findings =
        status.map(reply -> reply.findings(RemedyConnection.of(spec))).orElse(List.of());
    List<DiagnosticFinding> hidden = HiddenObstacles.among(findings);
    if (!wantsJson()) {
      outages.print(out(), hasColours());
      if (!hidden.isEmpty()) {
        new StatusFormatter(out(), hasColours()).problems(hidden, "");
        out().println();
      }
    }
    boolean isRedisSentinel =
        lostZone.isEmpty()
            && status.filter(SupervisorStatusReply::comesFromRedisSentinel).isPresent();
    List<Map<String, Object>> forecasts =
        isRedisSentinel
            ? ofRedisSentinel(name, findings, text)
            : ofSupervisor(name, hidden, outlooks(status), text);
    if (wantsJson()) {
      ResultPrinter.json(out(), "ForecastList", forecasts);
    }
    boolean good = forecasts.stream().allMatch(f -> GOOD.contains(text(f, "outcome")));
    return good && !outages.isAnyStuck() && hidden.isEmpty() ? 0 : NO_FAILOVER_STATUS;
  }

  /** Empty if the request fails, so that the forecast is still shown. */
  private Optional<SupervisorStatusReply> status(Optional<String> name) {
    try {
      return Optional.of(SupervisorStatusReply.of(target, name));
    } catch (CommandFailedException e) {
      return Optional.empty();
    }
  }

  /** The sentence that {@code status} and the page show, by the master's name. */
  private Map<String, String> outlooks(Optional<SupervisorStatusReply> status) {
    Map<String, String> all = new HashMap<>();
    status.filter(_ -> lostZone.isEmpty()).stream()
        .flatMap(reply -> reply.masters().stream())
        .forEach(group -> group.outlook().ifPresent(text -> all.put(group.name(), text)));
    return all;
  }

  private List<Map<String, Object>> ofRedisSentinel(
      Optional<String> name, List<DiagnosticFinding> findings, PrintWriter text) {
    List<Map<String, Object>> forecasts =
        RedisSentinelReader.read(target, name, SupervisorStatusReply.TIMEOUT)
            .map(RedisSentinelState::forecasts)
            .orElse(List.of());
    Terminal terminal = Terminal.current();
    for (Map<String, Object> forecast : forecasts) {
      print(text, forecast);
      List<DiagnosticFinding> losses =
          findings.stream()
              .filter(f ->
                  f.master().equals(text(forecast, "name"))
                      && RedisSentinelLosses.includes(f.finding().code()))
              .toList();
      if (!losses.isEmpty()) {
        text.println("  losses that Redis Sentinel allows in this group:");
        losses.forEach(loss -> terminal.println(text, "    " + loss.finding().text()));
      }
      forecast.put("precheck", List.of());
      forecast.put("findings", losses);
    }
    return forecasts;
  }

  private static Map<String, Object> json(Precheck.Item item) {
    Map<String, Object> json = new LinkedHashMap<>(item.fields());
    json.put("blocks", item.blocks());
    json.remove("steps");
    return json;
  }

  private List<Map<String, Object>> ofSupervisor(
      Optional<String> name,
      List<DiagnosticFinding> hidden,
      Map<String, String> outlooks,
      PrintWriter text) {
    List<Map<String, Object>> forecasts = new ArrayList<>();
    try (SupervisorConnection session = target.open(SupervisorClient.FORECAST_TIMEOUT)) {
      for (String master : name.map(List::of).orElseGet(target::masters)) {
        List<String> request = new ArrayList<>(List.of("WHATIF", master));
        lostZone.ifPresent(zone -> request.addAll(List.of("LOSE-ZONE", zone)));
        Map<String, Object> forecast = fields(session.request(request).items());
        print(text, forecast);
        if (outlooks.containsKey(master)) {
          ResultPrinter.line(text, "  result: %s", outlooks.getOrDefault(master, ""));
        }
        List<Precheck.Item> precheck =
            new Prechecks(session, item -> RemedyConnection.of(spec).remedy(item, target.address()))
                .fetch(master);
        if (!precheck.isEmpty()) {
          text.println("  checks of the data nodes:");
          precheck.forEach(item -> text.println("    " + item.text()));
        }
        forecast.put("precheck", precheck.stream().map(WhatIfCommand::json).toList());
        forecast.put("findings", hidden.stream().filter(f -> f.master().equals(master)).toList());
        forecasts.add(forecast);
      }
    }
    return forecasts;
  }

  /** Reads alternating names and values. A list value holds one such list per node. */
  private static Map<String, Object> fields(List<?> words) {
    Map<String, Object> map = SupervisorReply.pairs(words);
    map.replaceAll((name, value) -> value instanceof List<?> list ? items(list) : value);
    return map;
  }

  private static List<Map<String, Object>> items(List<?> list) {
    return list.stream()
        .filter(List.class::isInstance)
        .map(item -> fields((List<?>) item))
        .toList();
  }

  private void print(PrintWriter out, Map<String, Object> f) {
    out.println(text(f, "name") + " at " + address(f) + " " + text(f, "headline"));
    if (f.containsKey("lost-zone")) {
      printZoneLoss(out, f);
      if (list(f, "sentinels").isEmpty() && list(f, "replicas").isEmpty()) {
        ResultPrinter.line(
            out,
            "  votes left: %s of %s, a failover needs %s",
            text(f, "votes"),
            text(f, "voters"),
            text(f, "votes-needed"));
        return;
      }
    }
    String refused = text(f, "connection-refused-down-after-milliseconds");
    out.println(
        "  marked as down after "
            + text(f, "down-after-milliseconds")
            + " ms without a reply"
            + (refused.equals("0") ? "" : ", or " + refused + " ms of refused connections"));
    String tilt = text(f, "tilt-milliseconds");
    if (!tilt.equals("0")) {
      out.println("  this supervisor is in tilt and would do nothing for another " + tilt + " ms");
    }
    if (!f.getOrDefault("obstacle", "").equals("")) {
      String millis = text(f, "obstacle-milliseconds");
      ResultPrinter.line(
          out,
          "  held back %s: %s",
          millis.equals("-1") ? "while the master takes writes" : "for at most " + millis + " ms",
          text(f, "obstacle"));
      String command = text(f, "obstacle-command");
      boolean isForced = List.of(command.split(" ", -1)).indexOf("failover") == 1;
      String price = isForced ? ", and lose what the replicas lack" : "";
      String reach = RemedyConnection.of(spec).to(target.address());
      ResultPrinter.line(out, "  to end that%s: %s %s", price, command, reach);
    }
    String all = " of " + text(f, "voters");
    out.println("  agreement: " + text(f, "agreeing") + all + ", quorum " + text(f, "quorum"));
    out.println("  votes: " + text(f, "votes") + all + ", " + text(f, "votes-needed") + " needed");
    out.println("  other supervisors:");
    for (Map<String, Object> peer : list(f, "sentinels")) {
      out.println("    " + address(peer) + " " + text(peer, "text"));
    }
    out.println("  replicas:");
    for (Map<String, Object> r : list(f, "replicas")) {
      out.println("    " + address(r) + " " + text(r, "verdict") + ": " + text(r, "text"));
    }
  }

  private static void printZoneLoss(PrintWriter out, Map<String, Object> f) {
    String next = text(f, "promoted-zone");
    out.println(
        "  after the loss of zone "
            + text(f, "lost-zone")
            + (next.isEmpty() ? "" : "; the new master is in zone " + next));
    if (!text(f, "without-zone").isEmpty()) {
      out.println("  in no known zone, and assumed to survive: " + text(f, "without-zone"));
    }
  }

  private static String address(Map<String, Object> of) {
    String host = text(of, "ip");
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + text(of, "port");
  }

  private static String text(Map<String, Object> of, String field) {
    return String.valueOf(of.getOrDefault(field, "?"));
  }

  @SuppressWarnings("unchecked") // fields() has converted every list.
  private static List<Map<String, Object>> list(Map<String, Object> of, String field) {
    return of.get(field) instanceof List<?> list ? (List<Map<String, Object>>) list : List.of();
  }
}
