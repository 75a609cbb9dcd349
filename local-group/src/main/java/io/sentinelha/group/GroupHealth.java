package io.sentinelha.group;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks whether a test group is healthy, and adds the supervisors' logs to a timeout. */
record GroupHealth(LocalGroup<?> group) {

  private static final int LOG_CHARACTERS = 3_000;

  /** A check connects to every node. More frequent ones would slow down the group itself. */
  private static final long PAUSE_NANOS = 50_000_000;

  void await(String what, int millis, Await.Condition condition) {
    try {
      Await.until(what, millis, PAUSE_NANOS, condition);
    } catch (IllegalStateException e) {
      throw new IllegalStateException(
          e.getMessage()
              + group.supervisors.stream().map(GroupHealth::logTail).collect(Collectors.joining()),
          e);
    }
  }

  /**
   * Returns true if the group is healthy.
   *
   * @throws IOException describing the current problem
   * @throws IllegalStateException if a node has exited, so that waiting is pointless
   */
  boolean check(Node master) throws IOException {
    String port = Integer.toString(master.port());
    Map<String, String> linked =
        Map.of("master_host", master.host(), "master_port", port, "master_link_status", "up");
    for (Node server : group.servers) {
      try (RespClient client = connect(server)) {
        Map<String, String> info = RespClient.info(client.call("INFO", "replication"));
        require(server, info, server.equals(master) ? Map.of("role", "master") : linked);
      }
    }
    for (Node supervisor : group.supervisors) {
      checkSupervisor(supervisor, master);
    }
    return true;
  }

  private void checkSupervisor(Node supervisor, Node master) throws IOException {
    try (RespClient client = connect(supervisor)) {
      Map<String, String> seen =
          RespClient.toMap(client.call("SENTINEL", "MASTER", LocalGroup.NAME));
      require(supervisor, seen, Map.of("ip", master.host(), "port", "" + master.port()));
      require(supervisor, seen, Map.of("flags", "master"));
      require(supervisor, seen, Map.of("num-slaves", "" + (group.servers.size() - 1)));
      require(supervisor, seen, Map.of("num-other-sentinels", "" + (group.supervisors.size() - 1)));
      for (RespValue replica :
          RespClient.elements(client.call("SENTINEL", "SLAVES", LocalGroup.NAME))) {
        require(
            supervisor,
            RespClient.toMap(replica),
            Map.of("flags", "slave", "master-link-status", "ok"));
      }
      for (RespValue peer :
          RespClient.elements(client.call("SENTINEL", "SENTINELS", LocalGroup.NAME))) {
        require(supervisor, RespClient.toMap(peer), Map.of("flags", "sentinel"));
      }
    }
  }

  /** Throws IllegalStateException with the log of a node that has exited. */
  RespClient connect(Node node) throws IOException {
    try {
      return group.connect(node);
    } catch (IOException e) {
      if (!node.isAlive()) {
        throw new IllegalStateException(node.name() + " has ended" + logTail(node), e);
      }
      throw e;
    }
  }

  private static void require(Node node, Map<String, String> actual, Map<String, String> expected)
      throws IOException {
    if (!actual.entrySet().containsAll(expected.entrySet())) {
      throw new IOException(node.name() + " should report " + expected + " but reports " + actual);
    }
  }

  private static String logTail(Node node) {
    String heading = "\n--- " + node.name() + " at " + node.host() + ":" + node.port() + "\n";
    try {
      String all = node.output();
      return heading + all.substring(Math.max(0, all.length() - LOG_CHARACTERS));
    } catch (IOException e) {
      return heading + "its log cannot be read: " + e;
    }
  }
}
