package io.sentinelha.it.bundled;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Helpers that start writing clients on a group and compare the data of its servers. */
final class GroupWorkload {

  static final int WAIT_MILLIS = 60_000;
  private static final int DIGEST_MILLIS = 10_000;

  private GroupWorkload() {}

  /** The number of rounds: the system property if it is set, otherwise the default. */
  static int rounds(String property, int defaultRounds) {
    return Integer.getInteger(property, defaultRounds);
  }

  /** Starts writers, each with its own key prefix. */
  static List<SentinelWriter> writers(ProcessGroup group, int count, String prefix) {
    List<Integer> supervisors = group.supervisors().stream().map(s -> s.port).toList();
    List<SentinelWriter> writers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      writers.add(new SentinelWriter(supervisors, prefix + ":" + i));
    }
    return writers;
  }

  static void awaitWrites(List<SentinelWriter> writers, int each) {
    Await.until(
        "each writer has written " + each,
        WAIT_MILLIS,
        () -> writers.stream().allMatch(w -> w.acknowledged().size() >= each));
  }

  /**
   * Starts a rate-limited writer. With too many keys, DEBUG DIGEST would block a server for so long
   * that it is marked as down.
   */
  static SentinelWriter rateLimitedWriter(ProcessGroup group, String prefix) {
    List<Integer> supervisors = group.supervisors().stream().map(s -> s.port).toList();
    return new SentinelWriter(supervisors, prefix, 1_000_000);
  }

  /** Waits until a server other than the failed one has acknowledged a write of every writer. */
  static void awaitWritesElsewhere(List<SentinelWriter> writers, int failed, long since) {
    Await.until(
        "writes are acknowledged by a server other than " + failed,
        WAIT_MILLIS,
        () -> writers.stream().allMatch(w -> w.firstElsewhere(failed, since).isPresent()));
  }

  /** Waits until all servers have the same digest. All writers must be stopped. */
  static void awaitSameData(ProcessGroup group) {
    Await.until(
        "all servers hold the same data",
        WAIT_MILLIS,
        () -> {
          String wanted = digest(group, group.primary());
          for (ServerProcess server : group.servers()) {
            String found = digest(group, server);
            if (!found.equals(wanted)) {
              throw new IOException(
                  server.port
                      + " "
                      + found
                      + ", the master "
                      + group.primary().port
                      + " "
                      + wanted);
            }
          }
          return true;
        });
  }

  private static String digest(ProcessGroup group, ServerProcess server) throws IOException {
    try (RespClient client = group.serverAt(server.port)) {
      client.send("DEBUG", "DIGEST");
      String digest = RespClient.text(client.receive(DIGEST_MILLIS));
      if (digest.isEmpty()) {
        throw new IOException(server.port + " returned no digest");
      }
      return digest;
    }
  }

  static long keys(ProcessGroup group, int port) throws IOException {
    try (RespClient client = group.serverAt(port)) {
      RespValue reply = client.call("DBSIZE");
      if (reply instanceof RespValue.Int keys) {
        return keys.value();
      }
      throw new IOException(port + " returned an unexpected reply to DBSIZE: " + reply);
    }
  }

  static Map<String, String> replication(ProcessGroup group, int port) throws IOException {
    try (RespClient client = group.serverAt(port)) {
      return RespClient.info(client.call("INFO", "replication"));
    }
  }

  static void makeLossless(ProcessGroup group) throws IOException {
    setOnAll(group, "write-safety", "lossless");
    Await.until(
        "all servers are members of the first view",
        WAIT_MILLIS,
        () -> {
          for (ServerProcess server : group.servers()) {
            if (!replication(group, server.port).containsKey("replication_view")) {
              return false;
            }
          }
          return true;
        });
  }

  /** Sets an option of the master on every supervisor. */
  static void setOnAll(ProcessGroup group, String option, String value) throws IOException {
    for (var supervisor : group.supervisors()) {
      try (RespClient client = group.connect(supervisor)) {
        client.send("SENTINEL", "SET", ProcessGroup.NAME, option, value);
        client.receive(WAIT_MILLIS); // The reply waits for a save.
      }
    }
  }
}
