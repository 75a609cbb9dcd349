package io.sentinelha.it.checker;

import io.sentinelha.it.checker.OperationHistory.Append;
import io.sentinelha.it.checker.OperationHistory.AppendOutcome;
import io.sentinelha.it.checker.OperationHistory.ListRead;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One connection to a data server or a proxy. It never retries, so each value is sent at most once.
 */
final class ListClient implements AutoCloseable {

  /** Errors that a server sends instead of executing a write. */
  private static final Set<String> REFUSALS = Set.of("NOREPLICAS", "LOADING", "MASTERDOWN");

  private static final Pattern SERVER_ADDRESS = Pattern.compile("laddr=([^:]+):");

  private final String server;
  private final RespClient connection;
  private final int replyMillis;
  private final OperationLog log;

  ListClient(GroupProcess server, OperationLog log) throws IOException {
    this.server = server.name();
    this.connection = server.connect();
    this.replyMillis = server.replyMillis();
    this.log = log;
  }

  /** Appends a new value to the current key, logs that, and returns whether it was acknowledged. */
  boolean append() throws IOException {
    return append(server, AppendOutcome.ACKNOWLEDGED);
  }

  /** Appends past the proxies, where a successful reply promises nothing. */
  boolean appendUnconfirmed() throws IOException {
    return append(server, AppendOutcome.INDETERMINATE);
  }

  /** Appends through a proxy, and logs the server that the proxy used just before. */
  boolean appendThroughProxy(NamespaceGroup group) throws IOException {
    connection.send("CLIENT", "INFO");
    Matcher address = SERVER_ADDRESS.matcher(RespClient.text(connection.receive(replyMillis)));
    return address.find()
        && append(
            group.serverAt(address.group(1)).orElseThrow().name(), AppendOutcome.ACKNOWLEDGED);
  }

  private boolean append(String executor, AppendOutcome onSuccess) throws IOException {
    String key = log.currentKey();
    long value = log.nextValue();
    AppendOutcome outcome = AppendOutcome.INDETERMINATE;
    long length = 0;
    long start = log.now();
    try {
      connection.send("RPUSH", key, Long.toString(value));
      RespValue reply = connection.receive(replyMillis);
      if (reply instanceof RespValue.Int number) {
        outcome = onSuccess;
        length = number.value();
      } else if (reply instanceof RespValue.ErrorReply error) {
        outcome = outcomeOf(error.code());
      }
    } finally {
      log.add(new Append(executor, key, value, start, log.now(), outcome, length));
    }
    return outcome == AppendOutcome.ACKNOWLEDGED;
  }

  static AppendOutcome outcomeOf(String errorCode) {
    if (errorCode.equals("READONLY")) {
      return AppendOutcome.READONLY;
    }
    return REFUSALS.contains(errorCode) ? AppendOutcome.REFUSED : AppendOutcome.INDETERMINATE;
  }

  /** Reads the current key. If a master answers with a list, logs that and returns true. */
  boolean read() throws IOException {
    String key = log.currentKey();
    long start = log.now();
    Optional<List<Long>> values = readOnMaster(key);
    values.ifPresent(list -> log.add(new ListRead(server, key, start, log.now(), list)));
    return values.isPresent();
  }

  /**
   * Returns a list, or empty after an error reply or on a replica. Replicas may serve stale data at
   * every level, so a read counts only if ROLE says "master" both before and after it.
   */
  Optional<List<Long>> readOnMaster(String key) throws IOException {
    Optional<List<Long>> list = isMaster() ? readInAnyRole(key) : Optional.empty();
    return list.isPresent() && isMaster() ? list : Optional.empty();
  }

  /** Returns a list, or empty after an error reply. */
  Optional<List<Long>> readInAnyRole(String key) throws IOException {
    connection.send("LRANGE", key, "0", "-1");
    if (connection.receive(replyMillis) instanceof RespValue.Array list) {
      return Optional.of(list.items().stream().map(RespClient::text).map(Long::valueOf).toList());
    }
    return Optional.empty();
  }

  private boolean isMaster() throws IOException {
    connection.send("ROLE");
    List<RespValue> role = RespClient.elements(connection.receive(replyMillis));
    return !role.isEmpty() && RespClient.text(role.get(0)).equals("master");
  }

  @Override
  public void close() {
    connection.close();
  }
}
