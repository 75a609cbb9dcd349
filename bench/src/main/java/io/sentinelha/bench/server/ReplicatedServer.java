package io.sentinelha.bench.server;

import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A benchmarked master with connected replicas of the same kind. */
final class ReplicatedServer implements AutoCloseable {

  private final List<ServerProcess> servers = new ArrayList<>();

  /** A connection to each server, the master first. */
  private final List<ControlConnection> links = new ArrayList<>();

  private ReplicatedServer() {}

  /** Starts all of them and waits until every replica is linked. */
  static ReplicatedServer start(ServerKind kind, int replicas, Path folder) throws IOException {
    ReplicatedServer all = new ReplicatedServer();
    try {
      all.add(kind, folder, "master");
      for (int i = 1; i <= replicas; i++) {
        all.add(kind, folder, "replica" + i);
      }
      for (ControlConnection replica : all.replicas()) {
        replica.replicateFrom(all.port());
      }
      all.replicas().forEach(ControlConnection::awaitUp);
      return all;
    } catch (IOException | RuntimeException e) {
      all.close();
      throw e;
    }
  }

  private void add(ServerKind kind, Path folder, String role) throws IOException {
    ServerProcess server = kind.start(folder, role);
    servers.add(server);
    links.add(new ControlConnection(server.port));
  }

  private List<ControlConnection> replicas() {
    return links.subList(1, links.size());
  }

  /** Returns the master's port. */
  int port() {
    return servers.get(0).port;
  }

  /** Returns the first replica's port. */
  int replicaPort() {
    return servers.get(1).port;
  }

  String replicaLog() throws IOException {
    return servers.get(1).output();
  }

  /** Sends a command to the master, and fails unless the reply is OK. */
  void atMaster(String... words) throws IOException {
    String reply = links.get(0).call(words);
    if (!reply.equals("OK")) {
      throw new IOException("the master refuses " + String.join(" ", words));
    }
  }

  long fullSyncs() throws IOException {
    return links.get(0).fullSyncs();
  }

  /** Waits until the replicas reach the master's current offset. */
  void awaitReplicas() throws IOException {
    long offset = links.get(0).offset();
    replicas().forEach(replica -> replica.awaitOffset(offset));
  }

  @Override
  public void close() {
    links.forEach(ControlConnection::close);
    servers.forEach(ServerProcess::close);
  }
}
