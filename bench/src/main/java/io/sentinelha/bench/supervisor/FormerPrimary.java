package io.sentinelha.bench.supervisor;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;

/** The return of a primary that was replaced. */
final class FormerPrimary {

  private static final int LONGEST_MILLIS = 60_000;

  private FormerPrimary() {}

  /**
   * Waits until it follows the new one. Groups of redis-sentinel forget it now and then; it is told
   * to follow then, since the next round needs it all the same.
   *
   * @return whether it followed without being told
   */
  static boolean isTakenBack(int former, int primary) throws IOException {
    try {
      Await.until(
          "the former primary follows",
          LONGEST_MILLIS,
          () -> ProcessGroup.isLinked(former, primary));
      return true;
    } catch (IllegalStateException e) {
      try (RespClient client = new RespClient(former, 500)) {
        client.call("REPLICAOF", "127.0.0.1", Integer.toString(primary));
      }
      Await.until(
          "it follows when told to", LONGEST_MILLIS, () -> ProcessGroup.isLinked(former, primary));
      return false;
    }
  }
}
