package io.sentinelha.bench.server;

import io.sentinelha.group.Await;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Map;

/**
 * A control connection to a benchmarked server. Its timeouts are long, because a server replies
 * rarely while it loads a dump.
 */
final class ControlConnection implements AutoCloseable {

  private static final int CONNECT_MILLIS = 5_000;
  private static final int REPLY_MILLIS = 60_000;
  private static final int TIMEOUT_MILLIS = 300_000;

  private final RespClient client;

  ControlConnection(int port) throws IOException {
    this.client = new RespClient(port, CONNECT_MILLIS);
  }

  String call(String... arguments) throws IOException {
    client.send(arguments);
    return RespClient.text(client.receive(REPLY_MILLIS));
  }

  Map<String, String> info(String section) throws IOException {
    client.send("INFO", section);
    return RespClient.info(client.receive(REPLY_MILLIS));
  }

  /** Sends REPLICAOF without waiting for the sync. */
  void replicateFrom(int master) throws IOException {
    String reply = call("REPLICAOF", "127.0.0.1", Integer.toString(master));
    if (!reply.startsWith("OK")) {
      throw new IOException("server " + client.port + " does not follow " + master + ": " + reply);
    }
  }

  boolean isUp() throws IOException {
    return "up".equals(info("replication").get("master_link_status"));
  }

  /** Waits until the replica's link to its master is up. */
  void awaitUp() {
    Await.until("replica " + client.port + " is linked", TIMEOUT_MILLIS, this::isUp);
  }

  /** Returns the server's replication offset. */
  long offset() throws IOException {
    Map<String, String> info = info("replication");
    String offset = info.getOrDefault("slave_repl_offset", info.get("master_repl_offset"));
    return Long.parseLong(String.valueOf(offset));
  }

  void awaitOffset(long offset) {
    Await.until(
        "replica " + client.port + " has applied " + offset,
        TIMEOUT_MILLIS,
        () -> offset() >= offset);
  }

  /** Waits until a master has exactly this many replicas. */
  void awaitReplicas(int count) {
    Await.until(
        count + " replicas of " + client.port,
        TIMEOUT_MILLIS,
        () -> Integer.toString(count).equals(info("replication").get("connected_slaves")));
  }

  /** Returns the number of full syncs that this master has served. */
  long fullSyncs() throws IOException {
    return Long.parseLong(info("stats").getOrDefault("sync_full", "0"));
  }

  @Override
  public void close() {
    client.close();
  }
}
