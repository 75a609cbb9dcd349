package io.sentinelha.it.checker.commands;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How the processes of a run are configured.
 *
 * @param servers the program of each data node; the first node starts as the master
 * @param hasBackupReplica whether the second node differs on purpose, and has priority 0
 * @param hasSecondMaster whether the supervisors also monitor a lone master with the same logins
 */
record GroupShape(
    List<ServerProgram> servers,
    int supervisors,
    LoginStyle logins,
    PersistenceStyle persistence,
    Peculiarity peculiarity,
    boolean hasBackupReplica,
    boolean hasSecondMaster,
    Surroundings surroundings) {

  static final String MASTER = "mymaster";

  /** The name of the second master, and of its only process. */
  static final String SECOND_MASTER = "cache";

  /** The name of the proxy's process, and of its user if the users have names. */
  static final String PROXY = "proxy";

  enum ServerProgram {
    REDIS_7,
    REDIS_8,
    VALKEY_9,
    BUNDLED
  }

  enum LoginStyle {
    OPEN,
    REQUIREPASS,
    /** The supervisors have another {@code requirepass} than the data nodes. */
    TWO_REQUIREPASSES,
    USER_LINES,
    ACL_FILE,
    /** The users and the write-safety that {@code sentinel init} writes. */
    INIT;

    boolean hasNamedUsers() {
      return compareTo(USER_LINES) >= 0;
    }
  }

  enum PersistenceStyle {
    SNAPSHOTS,
    APPEND_ONLY,
    NONE
  }

  enum Peculiarity {
    NONE,
    LEADING_INCLUDE,
    /** CONFIG REWRITE copies these users into the main file, and the server cannot start. */
    INCLUDED_USERS,
    /** The included maxmemory overrides the one that CONFIG REWRITE saves. */
    TRAILING_INCLUDE,
    RENAMED_CONFIG,
    REPLICA_WITHOUT_FLUSHALL,
    IDLE_TIMEOUT,
    /** One key is twice as large as the replicas' output buffers. */
    LARGE_KEY;

    boolean conflictsWithRewrite() {
      return this == INCLUDED_USERS || this == TRAILING_INCLUDE;
    }
  }

  boolean isBundled() {
    return servers.get(0) == ServerProgram.BUNDLED;
  }

  boolean startsWithoutRoles() {
    return surroundings.isLossless() && !isBundled();
  }

  String proxyUser() {
    return logins.hasNamedUsers() ? PROXY : "default";
  }

  int quorum() {
    return supervisors / 2 + 1;
  }

  List<String> nodes() {
    return IntStream.range(0, servers.size()).mapToObj(i -> "node" + i).toList();
  }

  List<String> nodesOf(String master) {
    return master.equals(MASTER) ? nodes() : List.of(SECOND_MASTER);
  }

  List<String> masters() {
    return hasSecondMaster ? List.of(MASTER, SECOND_MASTER) : List.of(MASTER);
  }

  List<String> supervisorNames() {
    return IntStream.range(0, supervisors).mapToObj(i -> "supervisor" + i).toList();
  }

  /** The replica that drifts or goes down; never the one that differs on purpose. */
  String ordinaryReplica(String master) {
    String last = nodes().get(servers.size() - 1);
    return last.equals(master) ? nodes().get(0) : last;
  }

  /** The name of CONFIG on the data nodes. */
  String configCommand() {
    return peculiarity == Peculiarity.RENAMED_CONFIG ? "config-4f7a" : "CONFIG";
  }

  @Override
  public String toString() {
    return "%s, %d supervisor%s, logins %s, persistence %s%s%s%s%s"
        .formatted(
            servers.stream().distinct().map(Enum::name).collect(Collectors.joining("+")),
            supervisors,
            supervisors == 1 ? "" : "s",
            logins,
            persistence,
            peculiarity == Peculiarity.NONE ? "" : ", " + peculiarity,
            hasBackupReplica ? ", a backup replica" : "",
            hasSecondMaster ? ", a second master" : "",
            surroundings);
  }
}
