package io.sentinelha.server.replication.replica;

/** The stages of a replica's link to its master, with the names that ROLE reports. */
enum MasterLinkStage {
  CONNECTING("connecting"),
  HANDSHAKE("handshake"),
  /** Waiting for the master to start sending the RDB. */
  AWAITING_RDB("sync"),
  TRANSFER("sync"),
  LOADING("sync"),
  STREAM("connected"),
  CLOSED("connect");

  private final String roleName;

  MasterLinkStage(String roleName) {
    this.roleName = roleName;
  }

  String roleName() {
    return roleName;
  }

  boolean isSyncing() {
    return this == AWAITING_RDB || this == TRANSFER || this == LOADING;
  }

  /** The log message for a timeout in this stage. */
  String timeoutText() {
    if (isSyncing()) {
      return "Timeout receiving bulk data from MASTER... If the problem persists try to set the"
          + " 'repl-timeout' parameter to a larger value.";
    }
    return this == STREAM
        ? "MASTER timeout: no data nor PING received..."
        : "Timeout connecting to the MASTER...";
  }
}
