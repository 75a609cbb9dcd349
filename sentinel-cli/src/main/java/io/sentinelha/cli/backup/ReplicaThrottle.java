package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;

/**
 * Keeps a restore from running ahead of the replicas. A replica that has been silent for as long as
 * WAIT takes no longer holds the restore back.
 */
final class ReplicaThrottle {

  private static final String WAIT_MILLIS = "5000";

  private static final byte[] EMPTY_LINE = {'\r', '\n'};

  private final NodeConnection master;
  private long replicas;

  ReplicaThrottle(NodeConnection master) {
    this.master = master;
    this.replicas = master.info().replication().responsiveReplicas();
  }

  void request(RestoreEncoder encoder) throws IOException {
    encoder.command("INFO", "replication");
    encoder.command("WAIT", Long.toString(replicas), WAIT_MILLIS);
  }

  /** Returns the replies to INFO and WAIT. No command may be only partly sent. */
  List<RespValue> receive() throws IOException {
    RespValue info = master.receive(MasterWatchdog.NO_TIMEOUT);
    RespValue waited = master.receive(MasterWatchdog.NO_TIMEOUT);
    // After a WAIT, Valkey 9.1 leaves the rest of a long pipeline in its buffer until more arrives.
    master.output().write(EMPTY_LINE);
    replicas = NodeInfo.parse(RespClient.text(info)).replication().responsiveReplicas();
    return List.of(info, waited);
  }
}
