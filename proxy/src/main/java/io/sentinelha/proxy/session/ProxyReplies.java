package io.sentinelha.proxy.session;

/** The replies that the proxy gives in a server's place, in wire format. */
final class ProxyReplies {
  static final String OK = "+OK\r\n";
  static final String FAILED_EXEC =
      "-EXECABORT Transaction discarded because of previous errors.\r\n";
  static final String QUEUED = "+QUEUED\r\n";
  static final String INVALIDATE_ALL = ">2\r\n$10\r\ninvalidate\r\n_\r\n";

  static final String OUTCOME_UNKNOWN =
      error(
          "UNCONFIRMED The proxy lost its connection to the server. The command may or may not"
              + " have been executed");
  static final String NOT_REPLICATED =
      error(
          "UNCONFIRMED The master executed the command, but too few replicas confirmed it in time."
              + " A failover may undo it");
  static final String NO_SERVER =
      error(
          "MASTERDOWN The proxy found no server within its hold-timeout. The command was not"
              + " executed");
  static final String CANNOT_CONFIRM =
      error("ERR this command is not available through a proxy that waits for replicas");
  static final String STATE_TOO_LARGE =
      error("ERR subscriptions and settings exceed the proxy's client-query-buffer-limit");

  static final String BUFFERS_FULL_MESSAGE =
      "OOM the proxy's buffers are full (maxmemory-clients): try again later";

  static final String LENT_LOGIN =
      "it logs clients in by the proxy's certificate, and RESET is disabled. Enable RESET";

  private ProxyReplies() {}

  static String error(String message) {
    return "-" + message + "\r\n";
  }

  /** {@link #NO_SERVER}, with the reason if the proxy has tried to connect. */
  static String noServer(String connectProblem) {
    if (connectProblem.equals(SessionLimits.STANDBY)) {
      return error(
          "MASTERDOWN This group is a standby, so the command was not executed. Use the primary group, or replica-port for reads");
    }
    return connectProblem.isEmpty()
        ? NO_SERVER
        : NO_SERVER.strip() + ". Connecting fails: " + connectProblem + "\r\n";
  }

  static String cannotRestore(String serverError) {
    return error("ERR the proxy cannot restore this session on the server: " + serverError);
  }

  static String abortedExec(boolean resp3) {
    return resp3 ? "_\r\n" : "*-1\r\n";
  }

  /** The reply to WAIT or WAITAOF when no copy of the writes is known to exist. */
  static String noCopies(String command) {
    return command.equals("wait") ? ":0\r\n" : "*2\r\n:0\r\n:0\r\n";
  }
}
