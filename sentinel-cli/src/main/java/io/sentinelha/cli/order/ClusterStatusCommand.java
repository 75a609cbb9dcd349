package io.sentinelha.cli.order;

import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.Output;
import io.sentinelha.cli.base.Target;
import io.sentinelha.cli.base.VisibleWriter;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;

/** The {@code cluster status} command: lists the cluster's members and their reachability. */
@Command(
    name = "status",
    description = {
      "Shows the members of the cluster as the supervisor that is asked hears them.",
      "",
      "quorum lost: it hears too few to agree on anything; nobody there is promoted."
    },
    exitCodeList = {
      "0:done",
      "1:failed; the reason is on standard error",
      "2:wrong usage of the command line",
      "4:no supervisor answers at that address",
      "7:the supervisor wants a password, or another one"
    })
final class ClusterStatusCommand extends ClientCommand {

  @Override
  public Integer call() {
    Map<String, Object> status = status(target);
    PrintWriter out = out();
    if (target.wantsJson()) {
      Map<String, Object> document = new LinkedHashMap<>();
      document.put("apiVersion", "v1");
      document.put("kind", "ClusterStatus");
      status.forEach(
          (field, value) ->
              document.put(field, field.equals("stopped_for") ? durations(value) : value));
      Output.json(out, document);
      return 0;
    }
    PrintWriter visible = new VisibleWriter(out);
    visible.println(
        status.get("name")
            + ": "
            + status.get("state")
            + ", list "
            + status.get("version")
            + ", quorum "
            + status.get("quorum"));
    if ("left".equals(status.get("state"))) {
      visible.println("It comes back by 'sentinel discovery enable' or 'sentinel cluster join'.");
    }
    visible.println("running_nodes: " + list(status, "running_nodes"));
    visible.println("stopped_nodes: " + stopped(status));
    if (!list(status, "behind").isEmpty()) {
      visible.println(
          "with an older list: "
              + list(status, "behind")
              + "; brought up to date by itself, or by 'sentinel cluster heal'");
    }
    if (!list(status, "plain_voters").isEmpty()) {
      visible.println("others who vote, by id: " + list(status, "plain_voters"));
    }
    Object unsafe = status.getOrDefault("unsafe", "");
    if (!unsafe.equals("")) {
      visible.println(
          "If the stopped ones will never come back, the others can go on without them: sentinel"
              + " cluster force-leave NODE --unsafe "
              + unsafe);
    }
    return 0;
  }

  private static Map<String, Object> durations(Object words) {
    Map<String, Object> map = new LinkedHashMap<>();
    if (words instanceof List<?> list) {
      for (int i = 0; i + 1 < list.size(); i += 2) {
        map.put(String.valueOf(list.get(i)), list.get(i + 1));
      }
    }
    return map;
  }

  private static List<String> stopped(Map<String, Object> status) {
    List<String> all = new ArrayList<>();
    durations(list(status, "stopped_for"))
        .forEach(
            (name, millis) ->
                all.add(
                    String.format(
                        Locale.ROOT, "%s (%.0f s)", name, ((Number) millis).doubleValue() / 1e3)));
    return all;
  }

  private static Map<String, Object> status(Target target) {
    List<Object> words = target.ask("CLUSTER", "STATUS").items();
    Map<String, Object> map = new LinkedHashMap<>();
    for (int i = 0; i + 1 < words.size(); i += 2) {
      map.put(String.valueOf(words.get(i)), words.get(i + 1));
    }
    return map;
  }

  private static List<Object> list(Map<String, Object> status, String field) {
    return status.get(field) instanceof List<?> list ? new ArrayList<>(list) : List.of();
  }
}
