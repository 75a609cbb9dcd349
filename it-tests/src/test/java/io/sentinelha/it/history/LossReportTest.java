package io.sentinelha.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data loss that supervisors report matches what the servers really lost. */
final class LossReportTest {

  private static final int DOWN_AFTER_MILLIS = 1_500;

  /** Longer than any restart. */
  private static final int LONG_DOWN_AFTER_MILLIS = 60_000;

  private static final int WAIT_MILLIS = 120_000;
  private static final int WRITES = 1_000;
  private static final String VALUE = "v".repeat(100);

  /** The size of one SET in the replication stream: an array header and three bulk strings. */
  private static final long WRITE_BYTES = 4 + 9 + 11 + 108;

  @TempDir private Path directory;

  private static void write(RespClient client, String reply) throws IOException {
    for (int i = 0; i < WRITES; i++) {
      assertThat(client.call("SET", String.format("k%04d", i), VALUE).toString()).contains(reply);
    }
  }

  /**
   * Disconnects the replicas, writes, and then answers no client until the caller has stopped the
   * process. A supervisor that got an INFO in between would rightly know a part of the loss.
   */
  private static void writeUnobserved(ProcessGroup group, int port) throws IOException {
    try (RespClient client = group.serverAt(port)) {
      client.call("ACL", "SETUSER", "default", "-psync", "-sync");
      client.call("MULTI");
      client.call("CLIENT", "KILL", "TYPE", "replica");
      write(client, "QUEUED");
      client.call("CLIENT", "PAUSE", Integer.toString(2 * DOWN_AFTER_MILLIS), "ALL");
      assertThat(client.call("EXEC")).isInstanceOf(RespValue.Array.class);
    }
  }

  private static Map<String, String> newest(ServerProcess supervisor) throws IOException {
    List<Map<String, String>> all =
        Query.entries(supervisor.port, "SENTINEL", "HISTORY", ProcessGroup.NAME, "COUNT", "1");
    return all.isEmpty() ? Map.of() : all.get(0);
  }

  private static void awaitLoss(ProcessGroup group, String outcome, String certainty) {
    for (ServerProcess supervisor : group.supervisors()) {
      Await.until(
          "a loss that is " + certainty,
          WAIT_MILLIS,
          () -> {
            Map<String, String> reported = newest(supervisor);
            return outcome.equals(reported.get("outcome"))
                && certainty.equals(reported.get("loss"));
          });
    }
  }

  @Test
  void writesThatNoReplicaGotAreCountedWhenTheOldMasterIsBack() throws Exception {
    try (ProcessGroup group = Product.group(DOWN_AFTER_MILLIS).start(directory)) {
      ServerProcess old = group.primary();
      writeUnobserved(group, old.port);
      old.pause();
      int promoted = group.awaitSwitch(WAIT_MILLIS);
      assertThat(Query.call(promoted, "DBSIZE")).isEqualTo(new RespValue.Int(0));
      awaitLoss(group, "switched", "unknown");

      old.resume();
      // Some supervisors may query the old master too late, because it resyncs at once.
      Map<String, String> reported = awaitExact(group);
      // The excess is hello messages, which are also in the replication stream.
      assertThat(Long.parseLong(reported.getOrDefault("lost-bytes-at-least", "")))
          .isBetween(WRITES * WRITE_BYTES, WRITES * WRITE_BYTES + 20_000);
      for (ServerProcess supervisor : group.supervisors()) {
        assertThat(explain(supervisor))
            .anyMatch(line -> line.matches("  lost    exactly \\d+ bytes of .*"));
      }
    }
  }

  private static Map<String, String> awaitExact(ProcessGroup group) {
    Map<String, String> exact = new HashMap<>();
    Await.until(
        "a supervisor reports the exact loss",
        WAIT_MILLIS,
        () -> {
          for (ServerProcess supervisor : group.supervisors()) {
            Map<String, String> reported = newest(supervisor);
            if ("exact".equals(reported.get("loss"))) {
              exact.putAll(reported);
              return true;
            }
          }
          return false;
        });
    return exact;
  }

  private List<String> explain(ServerProcess supervisor) throws Exception {
    return Cli.at(supervisor.port, "explain --details").out();
  }

  @Test
  void aMasterThatComesBackEmptyIsALossWithoutAFailover() throws Exception {
    try (ProcessGroup group = Product.group(LONG_DOWN_AFTER_MILLIS).start(directory)) {
      // Otherwise a replica could be promoted before it syncs from the empty master.
      for (ServerProcess server : group.servers()) {
        Query.ok(server.port, "CONFIG", "SET", "replica-priority", "0");
      }
      try (RespClient client = group.serverAt(group.primary().port)) {
        write(client, "OK");
      }
      long written = System.nanoTime();
      for (ServerProcess supervisor : group.supervisors()) {
        Await.until(
            "the supervisor has an INFO reply from after the writes",
            WAIT_MILLIS,
            () ->
                Long.parseLong(Query.master(supervisor.port).getOrDefault("info-refresh", "0"))
                    < (System.nanoTime() - written) / 1_000_000 - 100);
      }
      group.primary().kill();
      group.primary().restart();

      awaitLoss(group, "stayed", "at-least");
      assertThat(explain(group.supervisors().get(0)))
          .anyMatch(line -> line.endsWith(" and was not failed over"))
          .anyMatch(line -> line.matches("  lost    at least \\d+ bytes of .*"))
          .anyMatch(line -> line.contains(WRITES + " keys before, 0 keys now"));
    }
  }
}
