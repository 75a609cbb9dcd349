package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A line of CLIENT LIST. */
record ListedClient(String address, String name, String flags, String command, String user) {

  /** The last commands of connections that only watch a server, as those of a link do. */
  private static final Pattern MONITORING =
      Pattern.compile("(NULL|auth|hello|ping|info|role|acl|client|command|config|script)(\\|.*)?");

  private static final int MAX_NAMED = 10;

  /** Empty if the server refuses to list them. */
  static Optional<List<ListedClient>> of(NodeConnection server) throws IOException {
    return server.attempt("CLIENT", "LIST").map(RespClient::text).map(ListedClient::parse);
  }

  static List<ListedClient> parse(String list) {
    return list.lines().filter(line -> line.contains("addr=")).map(ListedClient::ofLine).toList();
  }

  private static ListedClient ofLine(String line) {
    Map<String, String> fields = new HashMap<>();
    for (String field : line.split(" ", -1)) {
      String[] pair = field.split("=", 2);
      fields.putIfAbsent(pair[0], pair[pair.length - 1]);
    }
    return new ListedClient(
        fields.getOrDefault("addr", ""),
        fields.getOrDefault("name", ""),
        fields.getOrDefault("flags", ""),
        fields.getOrDefault("cmd", ""),
        fields.getOrDefault("user", AclRules.DEFAULT_USER));
  }

  String host() {
    return address.replaceFirst(":\\d+$", "");
  }

  boolean isSentinel() {
    return name.matches("sentinel-\\p{XDigit}+-(cmd|pubsub)");
  }

  /** Whether it belongs to replication, a Sentinel, a link or an administrator. */
  boolean isInternal() {
    return name.startsWith("sentinel-")
        || flags.contains("S")
        || flags.contains("M")
        || command.matches("info|psync|client(\\|list)?|config(\\|get)?");
  }

  /** Whether its last command was an application's. */
  boolean isWorking() {
    return !isInternal() && !MONITORING.matcher(command).matches();
  }

  /** As in "3 from 10.0.0.7 as shop, 1 from 10.0.0.8 as default", the most connections first. */
  static String summary(List<ListedClient> clients) {
    Map<String, Integer> counts = new TreeMap<>();
    clients.forEach(client -> counts.merge(client.host() + " as " + client.user, 1, Integer::sum));
    return counts.entrySet().stream()
            .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
            .limit(MAX_NAMED)
            .map(entry -> entry.getValue() + " from " + entry.getKey())
            .collect(Collectors.joining(", "))
        + (counts.size() > MAX_NAMED ? ", and others that CLIENT LIST shows" : "");
  }
}
