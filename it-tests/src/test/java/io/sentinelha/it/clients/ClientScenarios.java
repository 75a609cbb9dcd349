package io.sentinelha.it.clients;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Failover scenarios for one client library. They check on the servers where reads and writes
 * arrived, instead of trusting the library.
 */
final class ClientScenarios implements AutoCloseable {

  private static final int READS = 20;

  private final ProcessGroup group;
  private final SentinelClient client;
  private int keys;

  ClientScenarios(ProcessGroup group, Library library, ReadFrom readFrom) throws IOException {
    this.group = group;
    this.client = library.connect(ClientSetup.of(group, readFrom));
  }

  /** Kills the master. The client must find the new one, which must have the earlier write. */
  void masterIsKilled() throws IOException, InterruptedException {
    String before = writeEverywhere();
    ServerProcess former = group.primary();

    former.kill();
    try {
      writeAndReadBack();
      int master = group.awaitSwitch(WAIT_MILLIS);
      assertThat(valueAt(master, before)).contains(before);
    } finally {
      former.restart();
    }
    group.awaitHealthy(WAIT_MILLIS);
    writeAndReadBack();
  }

  /**
   * Runs SENTINEL FAILOVER. All servers stay up, so only an event or a disconnect moves the client.
   */
  void operatorRequestsFailover() throws IOException {
    writeEverywhere();
    requestFailover();
    writeAndReadBack();
    group.awaitHealthy(WAIT_MILLIS);
  }

  /** Runs SENTINEL FAILOVER. An idle client must learn of it from the published event. */
  void idleClientLearnsOfFailover() throws IOException {
    int master = requestFailover();
    until(
        "the client learns that the master is now " + master, () -> client.hasCachedMaster(master));
    group.awaitHealthy(WAIT_MILLIS);
  }

  private int requestFailover() throws IOException {
    ServerProcess supervisor = group.supervisors().get(0);
    try (RespClient operator = group.supervisorAt(supervisor.port)) {
      operator.send("SENTINEL", "FAILOVER", ProcessGroup.NAME);
      RespValue reply = operator.receive(WAIT_MILLIS); // The reply may wait for a save.
      assertThat(RespClient.text(reply)).isEqualTo("OK");
    }
    return group.awaitSwitch(WAIT_MILLIS);
  }

  void readsComeFromReplicasAcrossACrash() throws IOException, InterruptedException {
    readsComeFromReplicas();
    masterIsKilled();
    readsComeFromReplicas();
  }

  /** Waits until the replicas serve all reads; a library may take a while to discover them. */
  void readsComeFromReplicas() {
    String key = writeAndReadBack();
    until(
        "only the replicas serve the reads",
        () -> {
          for (ServerProcess server : group.servers()) {
            call(server.port, "CONFIG", "RESETSTAT");
          }
          for (int i = 0; i < READS; i++) {
            if (!client.read(key).equals(Optional.of(key))) {
              return false;
            }
          }
          return readsServedBy(group.primary().port) == 0 && readsServedByReplicas() == READS;
        });
  }

  private int readsServedByReplicas() throws IOException {
    int sum = 0;
    for (ServerProcess server : group.servers()) {
      sum += server.port == group.primary().port ? 0 : readsServedBy(server.port);
    }
    return sum;
  }

  private int readsServedBy(int port) throws IOException {
    Map<String, String> stats = RespClient.info(call(port, "INFO", "commandstats"));
    String get = stats.getOrDefault("cmdstat_get", "calls=0,");
    return Integer.parseInt(get.substring(get.indexOf('=') + 1, get.indexOf(',')));
  }

  /** Writes a new key whose value is its name, reads it back, and returns it. */
  private String writeAndReadBack() {
    String key = nextKey();
    until(
        "the client writes",
        () -> {
          client.write(key, key);
          return true;
        });
    until("the client reads what it wrote", () -> client.read(key).equals(Optional.of(key)));
    return key;
  }

  /** Writes a key and waits for all replicas, so that it survives a failover. */
  private String writeEverywhere() {
    String key = writeAndReadBack();
    for (ServerProcess server : group.servers()) {
      until(
          "the write arrives at " + server.port,
          () -> valueAt(server.port, key).equals(Optional.of(key)));
    }
    return key;
  }

  private String nextKey() {
    return "key" + ++keys + "-" + System.identityHashCode(this);
  }

  private Optional<String> valueAt(int port, String key) throws IOException {
    RespValue reply = call(port, "GET", key);
    return reply instanceof RespValue.Bulk bulk
        ? Optional.of(bulk.bytes().text())
        : Optional.empty();
  }

  private RespValue call(int port, String... words) throws IOException {
    try (RespClient server = group.serverAt(port)) {
      return server.call(words);
    }
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
