package io.sentinelha.bench.supervisor;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;

/** Waits for a replaced master to rejoin its group as a replica. */
final class OldMasterRejoin {

  private static final int TIMEOUT_MILLIS = 60_000;

  private OldMasterRejoin() {}

  /**
   * Returns true if the supervisors reattach the old master. redis-sentinel sometimes forgets it;
   * then this sends REPLICAOF itself, because the next round needs the node, and returns false.
   */
  static boolean awaitRejoin(int former, int master) throws IOException {
    try {
      Await.until(
          "the old master is a replica",
          TIMEOUT_MILLIS,
          () -> ProcessGroup.isLinked(former, master));
      return true;
    } catch (IllegalStateException e) {
      try (RespClient client = new RespClient(former, 500)) {
        client.call("REPLICAOF", "127.0.0.1", Integer.toString(master));
      }
      Await.until(
          "it replicates after REPLICAOF",
          TIMEOUT_MILLIS,
          () -> ProcessGroup.isLinked(former, master));
      return false;
    }
  }
}
