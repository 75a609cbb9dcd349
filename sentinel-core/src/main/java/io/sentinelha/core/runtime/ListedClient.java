package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.IpLiteral;
import java.util.HashMap;
import java.util.Map;

/** One line of a data node's CLIENT LIST. */
record ListedClient(
    String id, String address, String name, long ageSeconds, long idleSeconds, String lastCommand) {

  static ListedClient parse(String line) {
    Map<String, String> fields = new HashMap<>();
    for (String field : line.split(" ", -1)) {
      int equals = field.indexOf('=');
      if (equals > 0) {
        fields.putIfAbsent(field.substring(0, equals), field.substring(equals + 1));
      }
    }
    return new ListedClient(
        fields.getOrDefault("id", ""),
        fields.getOrDefault("addr", ""),
        fields.getOrDefault("name", ""),
        seconds(fields.getOrDefault("age", "")),
        seconds(fields.getOrDefault("idle", "")),
        fields.getOrDefault("cmd", ""));
  }

  private static long seconds(String text) {
    return text.matches("\\d{1,12}") ? Long.parseLong(text) : 0;
  }

  /** An IP address, or the path of a Unix socket. */
  String host() {
    String host = address.replaceAll(":\\d+$|[\\[\\]]", "");
    return IpLiteral.canonical(host).orElse(host);
  }

  boolean isApplication() {
    return !id.isEmpty() && !name.matches("sentinel-.*-(cmd|pubsub)");
  }
}
