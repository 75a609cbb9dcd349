package io.sentinelha.cli.control;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.EscapingWriter;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.SupervisorReply;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** The {@code cluster status} command: lists the cluster's members and their reachability. */
@Command(
    name = "status",
    description = {
      "Shows the cluster's members as seen by the contacted supervisor.",
      "",
      "'quorum lost' means that it reaches too few members for a majority, so it cannot"
          + " take part in an automatic failover."
    },
    exitCodeList = "0:success, also if the quorum is lost")
final class ClusterStatusCommand extends ClientCommand {

  @Override
  public Integer call() {
    Map<String, Object> status = SupervisorReply.pairs(target.request("CLUSTER", "STATUS").items());
    PrintWriter out = out();
    if (wantsJson()) {
      Map<String, Object> document = ResultPrinter.document("ClusterStatus");
      document.putAll(status);
      document.computeIfPresent(
          "stopped_for", (field, _) -> SupervisorReply.pairs(list(status, field)));
      ResultPrinter.json(out, document);
      return 0;
    }
    PrintWriter visible = new EscapingWriter(out);
    ResultPrinter.line(
        visible,
        "%s: %s, list %s, quorum %s",
        Stream.of("name", "state", "version", "quorum").map(status::get).toArray());
    if ("left".equals(status.get("state"))) {
      visible.println("To rejoin, run 'sentinel discovery enable' or 'sentinel cluster join'.");
    }
    visible.println("running_nodes: " + list(status, "running_nodes"));
    visible.println("stopped_nodes: " + stopped(status));
    if (!list(status, "behind").isEmpty()) {
      visible.println(
          "outdated member list: "
              + list(status, "behind")
              + "; they catch up automatically, or run 'sentinel cluster heal'");
    }
    if (!list(status, "plain_voters").isEmpty()) {
      visible.println("voters that are not members, by ID: " + list(status, "plain_voters"));
    }
    Object unsafe = status.getOrDefault("unsafe", "");
    if (!unsafe.equals("")) {
      visible.println(
          "If the stopped members are permanently lost, remove them with: sentinel cluster"
              + " force-leave NODE --unsafe "
              + unsafe);
    }
    return 0;
  }

  private static List<String> stopped(Map<String, Object> status) {
    return SupervisorReply.pairs(list(status, "stopped_for")).entrySet().stream()
        .map(e -> String.format(Locale.ROOT, "%s (%.0f s)", e.getKey(), (Long) e.getValue() / 1e3))
        .toList();
  }

  private static List<Object> list(Map<String, Object> status, String field) {
    return status.get(field) instanceof List<?> list ? new ArrayList<>(list) : List.of();
  }
}
