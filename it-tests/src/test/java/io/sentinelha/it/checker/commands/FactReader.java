package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.it.checker.commands.GroupFacts.Fact;
import io.sentinelha.it.checker.commands.GroupFacts.FactKind;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Observes every process as a client, on a new connection.
 *
 * @param ignoresTemporaryKeys whether an interrupted restore may have left keys that expire soon
 */
record FactReader(CheckedGroup group, boolean ignoresTemporaryKeys) {

  /** Waits until the group is healthy, and its replicas have all writes. */
  GroupFacts read() throws IOException, InterruptedException {
    CheckedProcess master = new GroupReadiness(group).awaitHealthy();
    Map<Fact, String> facts = new HashMap<>();
    for (CheckedProcess process :
        Stream.concat(group.nodes().stream(), group.supervisors().stream()).toList()) {
      Map<FactKind, Map<String, String>> own = new EnumMap<>(FactKind.class);
      try (CheckerConnection connection = process.connect()) {
        if (group.nodes().contains(process)) {
          own.put(FactKind.SETTING, settings(connection));
          own.put(FactKind.PERMISSION, permissions(connection));
          own.put(FactKind.DATA, data(connection));
        } else {
          own.put(FactKind.SETTING, supervisorSettings(connection));
        }
        own.put(FactKind.LOGIN, logins(connection));
      }
      own.forEach((kind, values) ->
          values.forEach((name, value) -> facts.put(new Fact(process.name, kind, name), value)));
    }
    GroupFacts all = new GroupFacts(master.name, facts);
    requireLoginsAtProxies(all.of(master.name, FactKind.LOGIN).keySet());
    return all;
  }

  private void requireLoginsAtProxies(Set<String> ofMaster) throws IOException {
    for (CheckedProcess proxy : group.proxies()) {
      try (CheckerConnection connection = proxy.connect()) {
        Set<String> accepted = logins(connection).keySet();
        if (!accepted.equals(ofMaster)) {
          throw new RuleViolation("the proxy accepts " + accepted + ", and the master " + ofMaster);
        }
      }
    }
  }

  private static Map<String, String> supervisorSettings(CheckerConnection connection)
      throws IOException {
    Map<String, String> fields =
        RespClient.toMap(connection.call("SENTINEL", "MASTER", GroupShape.MASTER));
    fields.keySet().retainAll(Set.of("quorum", "parallel-syncs", "down-after-milliseconds"));
    return fields;
  }

  /** Leaves the connection logged in as another user. */
  private static Map<String, String> logins(CheckerConnection connection) throws IOException {
    Map<String, List<String>> attempts = new LinkedHashMap<>();
    for (String user : TestPassword.USERS) {
      for (TestPassword password : TestPassword.values()) {
        attempts.put(password.loginOf(user), List.of("AUTH", user, password.of(user)));
      }
    }
    return accepted(connection, attempts);
  }

  private static Map<String, String> permissions(CheckerConnection connection) throws IOException {
    Map<String, List<String>> attempts = new LinkedHashMap<>();
    for (String user : List.of("app", "reports")) {
      attempts.put(user + " get", List.of("ACL", "DRYRUN", user, "get", "key"));
      attempts.put(user + " append", List.of("ACL", "DRYRUN", user, "append", "key", "text"));
    }
    return accepted(connection, attempts);
  }

  private static Map<String, String> accepted(
      CheckerConnection connection, Map<String, List<String>> attempts) throws IOException {
    Map<String, String> accepted = new HashMap<>();
    // One at a time, because Redis 8.8 stops answering in a pipeline of several AUTH commands.
    for (Map.Entry<String, List<String>> attempt : attempts.entrySet()) {
      if (RespClient.text(connection.tryAll(List.of(attempt.getValue())).get(0)).equals("OK")) {
        accepted.put(attempt.getKey(), GroupFacts.YES);
      }
    }
    return accepted;
  }

  private Map<String, String> settings(CheckerConnection connection) throws IOException {
    List<String> command = new ArrayList<>(List.of(group.shape.configCommand(), "GET"));
    command.addAll(SettingCommands.COPIED);
    command.addAll(SettingCommands.NOT_COPIED);
    return RespClient.toMap(connection.call(command.toArray(String[]::new)));
  }

  /** A digest of every key with its expiry time, and of every library. */
  Map<String, String> data(CheckedProcess node) throws IOException {
    try (CheckerConnection connection = node.connect()) {
      return data(connection);
    }
  }

  private Map<String, String> data(CheckerConnection connection) throws IOException {
    Map<String, String> data = new HashMap<>();
    for (RespValue library : RespClient.elements(connection.call("FUNCTION", "LIST", "WITHCODE"))) {
      Map<String, String> fields = RespClient.toMap(library);
      data.put("library " + fields.get("library_name"), "" + fields.get("library_code"));
    }
    for (String database : RespClient.info(connection.call("INFO", "keyspace")).keySet()) {
      String number = database.substring("db".length());
      connection.call("SELECT", number);
      keys(connection).forEach((key, digest) -> data.put(number + " " + key, digest));
    }
    return data;
  }

  private Map<String, String> keys(CheckerConnection connection) throws IOException {
    List<String> keys = texts(connection.call("KEYS", "*")).toList();
    List<RespValue> types =
        connection.pipeline(keys.stream().map(k -> List.of("TYPE", k)).toList());
    List<List<String>> reads = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      reads.add(List.of("PEXPIRETIME", keys.get(i)));
      reads.add(readCommand(RespClient.text(types.get(i)), keys.get(i)));
    }
    Iterator<RespValue> replies = connection.pipeline(reads).iterator();
    Map<String, String> digests = new HashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      String type = RespClient.text(types.get(i));
      long expiry = Long.parseLong(RespClient.text(replies.next()));
      String digest = digest(type, replies.next());
      if (type.equals("stream")) {
        digest += groups(connection, keys.get(i));
      }
      boolean isTemporary = expiry != -1 && expiry < ApplicationData.EXPIRY_MILLIS;
      if (!isTemporary || !ignoresTemporaryKeys) {
        digests.put(keys.get(i), digest + (expiry == -1 ? "" : " until " + expiry));
      }
    }
    return digests;
  }

  private static List<String> readCommand(String type, String key) {
    return switch (type) {
      case "hash" -> List.of("HGETALL", key);
      case "list" -> List.of("LRANGE", key, "0", "-1");
      case "set" -> List.of("SMEMBERS", key);
      case "zset" -> List.of("ZRANGE", key, "0", "-1", "WITHSCORES");
      case "stream" -> List.of("XRANGE", key, "-", "+");
      default -> List.of("GET", key);
    };
  }

  private static String digest(String type, RespValue value) {
    Object content =
        switch (type) {
          case "hash" -> new TreeMap<>(RespClient.toMap(value)).toString();
          case "set" -> texts(value).sorted().toList();
          default -> texts(value).toList();
        };
    return "%s %08x".formatted(type, content.hashCode());
  }

  private static String groups(CheckerConnection connection, String key) throws IOException {
    return RespClient.elements(connection.call("XINFO", "GROUPS", key)).stream()
        .map(RespClient::toMap)
        .map(
            g -> " %s@%s+%s".formatted(g.get("name"), g.get("last-delivered-id"), g.get("pending")))
        .collect(Collectors.joining());
  }

  private static Stream<String> texts(RespValue value) {
    return value instanceof RespValue.Array array
        ? array.items().stream().flatMap(FactReader::texts)
        : Stream.of(RespClient.text(value));
  }
}
