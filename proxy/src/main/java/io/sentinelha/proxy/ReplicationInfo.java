package io.sentinelha.proxy;

import io.sentinelha.proxy.routing.ServerNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a barrier needs of a master's INFO replication. Every round reads one, so the other lines
 * are skipped.
 *
 * @param replicas those that are online, which are the ones that WAIT counts
 */
record ReplicationInfo(String replicationId, long offset, List<Replica> replicas) {

  /** A working replica acknowledges every second. */
  private static final long USUAL_LAG_SECONDS = 2;

  /**
   * One connection.
   *
   * @param address in the form of {@link ServerNames#comparable}
   * @param offset the acknowledged one
   * @param isSilent whether it has missed an acknowledgement
   */
  record Replica(String address, long offset, boolean isSilent) {}

  /** Empty unless the server is a master. */
  static Optional<ReplicationInfo> parse(String text) {
    long offset = number(field(text, 0, "\nmaster_repl_offset:"));
    if (offset < 0 || !field(text, 0, "role:").equals("master")) {
      return Optional.empty();
    }
    List<Replica> replicas = new ArrayList<>();
    for (int at = text.indexOf(":ip="); at >= 0; at = text.indexOf(":ip=", at + 1)) {
      if (field(text, at, ",state=").equals("online")
          && !field(text, at, ",type=").equals("rdb-channel")) {
        int port = (int) number(field(text, at, ",port="));
        replicas.add(
            new Replica(
                ServerNames.comparable(field(text, at, ":ip="), port),
                number(field(text, at, ",offset=")),
                number(field(text, at, ",lag=")) > USUAL_LAG_SECONDS));
      }
    }
    return Optional.of(new ReplicationInfo(field(text, 0, "\nmaster_replid:"), offset, replicas));
  }

  /** The next value of this name; empty if there is none. */
  private static String field(String text, int from, String name) {
    int at = text.indexOf(name, from);
    if (at < 0) {
      return "";
    }
    int start = at + name.length();
    int end = start;
    while (end < text.length() && text.charAt(end) != ',' && text.charAt(end) != '\r') {
      end++;
    }
    return text.substring(start, end);
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  /** A replica that is still loading its first copy has acknowledged 0, which proves nothing. */
  List<String> replicasAt(long wanted) {
    List<String> reached = new ArrayList<>(replicas.size());
    for (Replica replica : replicas) {
      if (replica.offset >= Math.max(1, wanted)) {
        reached.add(replica.address);
      }
    }
    return reached;
  }

  /** A silent connection is left out, because its replica may have replaced it. */
  List<String> replicasBefore(long wanted) {
    List<String> behind = new ArrayList<>(replicas.size());
    for (Replica replica : replicas) {
      if (replica.offset < Math.max(1, wanted) && !replica.isSilent) {
        behind.add(replica.address);
      }
    }
    return behind;
  }
}
