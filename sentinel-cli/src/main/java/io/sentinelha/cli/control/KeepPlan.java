package io.sentinelha.cli.control;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.GroupStatus.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What {@code failover --keep} does to each node of a group.
 *
 * @param replaced the nodes that become replicas of the kept one
 * @param outside the unrelated servers, and those that have left the group, which the supervisors
 *     never erase
 */
record KeepPlan(Node kept, List<Node> replaced, List<Node> outside) {

  private static final int SHOWN_OF_ID = 8;

  /** The address must be spelled as in the group's status. */
  static KeepPlan of(GroupStatus group, String address) {
    Node kept =
        group.nodes().stream().filter(n -> n.address().equals(address)).findFirst().orElseThrow();
    Map<Boolean, List<Node>> others =
        group.nodes().stream()
            .filter(node -> !node.equals(kept))
            .collect(Collectors.partitioningBy(Node::outside));
    return new KeepPlan(
        kept, others.getOrDefault(false, List.of()), others.getOrDefault(true, List.of()));
  }

  /** One line for each node, the kept one first. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    String despite = kept.priority() == 0 ? ", although its replica-priority is 0" : "";
    lines.add(
        line("stays", kept, (isMaster(kept) ? "remains" : "becomes") + " the master" + despite));
    for (Node node : replaced) {
      if (isMaster(kept) && node.isLinked()) {
        lines.add(line("follows", node, "replicates from it already"));
      } else {
        String when = node.isAnswering() ? "" : " when it returns";
        lines.add(line("erased", node, "becomes its replica" + when));
      }
    }
    outside.forEach(node -> lines.add(line("left alone", node, "does not belong to the group")));
    return List.copyOf(lines);
  }

  /** Completes "nothing was changed, because". */
  String consequence() {
    return "this erases every write that " + kept.address() + " lacks";
  }

  /** The plan's fields in a JSON result. */
  Map<String, Object> json() {
    return Map.of(
        "kept", json(kept),
        "replaced", replaced.stream().map(KeepPlan::json).toList(),
        "outside", outside.stream().map(KeepPlan::json).toList());
  }

  private static Map<String, Object> json(Node node) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("address", node.address());
    node.keys().ifPresent(keys -> fields.put("keys", keys));
    node.offset().ifPresent(at -> fields.put("replicationId", node.replicationId()));
    node.offset().ifPresent(at -> fields.put("offset", at));
    return fields;
  }

  private static boolean isMaster(Node node) {
    return node.role().equals("master");
  }

  private static String line(String fate, Node node, String what) {
    return "  %-10s  %s (%s) %s".formatted(fate, node.address(), data(node), what);
  }

  /** A node's keys and position, from its last INFO reply. */
  static String data(Node node) {
    if (node.keys().isEmpty()) {
      return "data unknown";
    }
    String id = node.replicationId();
    String position =
        node.offset()
            .map(
                at -> "offset " + at + " of " + id.substring(0, Math.min(SHOWN_OF_ID, id.length())))
            .orElse("no position");
    long keys = node.keys().get();
    return (node.isAnswering() ? "" : "DOWN, last seen with ")
        + (keys == 1 ? "1 key, " : keys + " keys, ")
        + position;
  }
}
