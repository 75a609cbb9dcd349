package io.sentinelha.server.replication.replica;

/** The stages of a replica's link to its master, with the names that ROLE reports. */
enum LinkStage {
  CONNECTING("connecting"),
  HANDSHAKE("handshake"),
  /** Waiting for the master to start sending the RDB. */
  ANNOUNCEMENT("sync"),
  TRANSFER("sync"),
  LOADING("sync"),
  STREAM("connected"),
  OVER("connect");

  private final String word;

  LinkStage(String word) {
    this.word = word;
  }

  String word() {
    return word;
  }

  boolean isSyncing() {
    return this == ANNOUNCEMENT || this == TRANSFER || this == LOADING;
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
