package io.sentinelha.core.engine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The zone options of one master. The configuration file, SENTINEL SET and the member list all read
 * and write them through this class. Everywhere, an empty zone means that none is known.
 *
 * @param nodes zones of the nodes that report none in INFO
 * @param failbackNode the node that the master role returns to
 * @param failbackZone the zone that the master role returns to; {@code failbackNode} takes
 *     precedence
 * @param failbackAfterMillis how long a replica must be healthy before the role returns to it
 */
public record ZoneSettings(
    Policy policy,
    List<NodeZone> nodes,
    Optional<Endpoint> failbackNode,
    String failbackZone,
    long failbackAfterMillis) {

  /** Whether a failover keeps the master in its zone. */
  public enum Policy {
    NONE,
    PREFER,
    REQUIRE;

    /** The name in files and commands. */
    public String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The zone of one data node or redis-sentinel. */
  public record NodeZone(Endpoint address, String zone) {}

  public static final ZoneSettings DEFAULT =
      new ZoneSettings(Policy.NONE, List.of(), Optional.empty(), "", 60_000);

  public ZoneSettings {
    nodes = List.copyOf(nodes);
  }

  /** Every option with its value, as {@link #with} reads it. */
  public Map<String, String> options() {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("zone-policy", policy.wireName());
    options.put(
        "node-zones",
        nodes.stream().map(n -> n.address + "=" + n.zone).collect(Collectors.joining(",")));
    options.put("failback-node", failbackNode.map(Endpoint::toString).orElse(""));
    options.put("failback-zone", failbackZone);
    options.put("failback-after", Long.toString(failbackAfterMillis));
    return options;
  }

  /**
   * Changes one of the {@link #options}.
   *
   * @throws IllegalArgumentException with the rule that the value breaks
   */
  public ZoneSettings with(String option, String value) {
    return new ZoneSettings(
        option.equals("zone-policy") ? parsePolicy(value) : policy,
        option.equals("node-zones") ? parseNodes(value) : nodes,
        option.equals("failback-node")
            ? Optional.of(value).filter(v -> !v.isEmpty()).map(ZoneSettings::parseAddress)
            : failbackNode,
        option.equals("failback-zone") ? checkZone(value) : failbackZone,
        option.equals("failback-after") ? parseMillis(value) : failbackAfterMillis);
  }

  public ZoneSettings withNodes(List<NodeZone> value) {
    return new ZoneSettings(policy, value, failbackNode, failbackZone, failbackAfterMillis);
  }

  public boolean hasFailback() {
    return failbackNode.isPresent() || !failbackZone.isEmpty();
  }

  /**
   * Returns the argument if it is empty or a valid zone name.
   *
   * @throws IllegalArgumentException for any other text
   */
  public static String checkZone(String text) {
    if (!text.isEmpty() && !TextValidator.isId(text)) {
      throw new IllegalArgumentException(
          "must name a zone without spaces, commas or control characters");
    }
    return text;
  }

  private static Policy parsePolicy(String text) {
    return Stream.of(Policy.values())
        .filter(policy -> policy.wireName().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("must be none, prefer or require"));
  }

  private static List<NodeZone> parseNodes(String text) {
    List<NodeZone> nodes = new ArrayList<>();
    for (String entry : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      String[] parts = entry.split("=", 2);
      if (parts.length < 2 || parts[1].isEmpty()) {
        throw new IllegalArgumentException("must be HOST:PORT=ZONE entries, separated by commas");
      }
      Endpoint address = parseAddress(parts[0]);
      if (nodes.stream().anyMatch(node -> node.address.equals(address))) {
        throw new IllegalArgumentException("must list " + address + " only once");
      }
      nodes.add(new NodeZone(address, checkZone(parts[1])));
    }
    return nodes;
  }

  private static Endpoint parseAddress(String text) {
    return Endpoint.parse(text)
        .filter(Endpoint::isReachable)
        .flatMap(at -> HostName.canonical(at.host()).map(host -> new Endpoint(host, at.port())))
        .orElseThrow(() -> new IllegalArgumentException("must name a node as HOST:PORT"));
  }

  private static long parseMillis(String text) {
    long millis = text.matches("[1-9]\\d{0,9}") ? Long.parseLong(text) : 0;
    if (millis < 1_000 || millis > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("must be 1000 to " + Integer.MAX_VALUE + " milliseconds");
    }
    return millis;
  }
}
