package io.sentinelha.proxy.session;

/** What the proxy must know about a command to keep a session correct through a switch. */
enum CommandKind {
  /** Has no effect, so it may be sent again. */
  READ,
  /**
   * A read that can block a server for long, such as KEYS. It is not sent again after a failure.
   */
  COSTLY_READ,
  /** May change data. Every unknown command is a write. */
  WRITE,
  /** Has an effect that is not data, such as PUBLISH or CONFIG SET. */
  SIDE_EFFECT,
  /** A write that also adds its script to the server's cache. */
  EVAL,
  /** EVALSHA and FCALL, which may write. */
  SCRIPT_CALL,
  /** A costly read that also adds its script to the server's cache. */
  EVAL_RO,
  /** Changes only the script cache, and may be sent again. */
  SCRIPT,
  /** A read whose answer must still hold after a standby has taken over from its source. */
  SCRIPT_EXISTS,
  SCAN,
  MULTI,
  EXEC,
  DISCARD,
  WATCH,
  UNWATCH,
  BLOCKING_READ,
  BLOCKING_WRITE,
  WAIT,
  /** AUTH and HELLO. */
  LOGIN,
  /** Changes a property of the connection, such as SELECT. */
  SETTING,
  SUBSCRIPTION,
  RESET,
  /** Ends the rule of one reply per request, such as MONITOR or CLIENT REPLY OFF. */
  PASS_THROUGH,
  /** CLIENT REPLY SKIP. */
  SKIP_REPLY,
  /** CLIENT MAINT_NOTIFICATIONS, which the proxy answers. */
  NOTIFICATIONS,
  QUIT,
  /** An empty line or array, which has no reply. */
  EMPTY,
  /** The start of an HTTP request. Like Redis, the proxy hangs up before the body can run. */
  HTTP,
  /** Not a request: the stream is invalid from here on, or exceeds a limit. */
  REJECTED;

  private static final CommandKind[] ALL = values();

  /** A small number that {@link #of} maps back. It is never stored or sent. */
  @SuppressWarnings("EnumOrdinal")
  int code() {
    return ordinal();
  }

  static CommandKind of(int code) {
    return ALL[code];
  }

  /** Whether an acknowledgement of this command promises that data has changed. */
  boolean writes() {
    return this == WRITE || runsScript() || this == EXEC || this == BLOCKING_WRITE;
  }

  /** Whether executing it twice could differ from executing it once. */
  boolean hasEffect() {
    return writes() || this == SIDE_EFFECT;
  }

  /** Whether it runs a script that may write. */
  boolean runsScript() {
    return this == EVAL || this == SCRIPT_CALL;
  }

  boolean isCostlyRead() {
    return this == COSTLY_READ || this == EVAL_RO;
  }

  boolean reads() {
    return this == READ
        || this == SCRIPT_EXISTS
        || this == SCAN
        || this == BLOCKING_READ
        || isCostlyRead();
  }

  boolean blocks() {
    return this == BLOCKING_READ || this == BLOCKING_WRITE || this == WAIT;
  }

  /** Whether later commands depend on its success. */
  boolean changesSession() {
    return this == LOGIN
        || this == SETTING
        || this == SUBSCRIPTION
        || this == RESET
        || this == SKIP_REPLY
        || this == PASS_THROUGH;
  }

  /** Whether the proxy may copy all its arguments to the heap. */
  boolean isParsed() {
    return blocks()
        || changesSession()
        || this == SCAN
        || this == SCRIPT_EXISTS
        || this == NOTIFICATIONS
        || this == MULTI
        || this == EXEC;
  }

  /** Whether the proxy handles it without a server. */
  boolean isLocal() {
    return this == QUIT || this == EMPTY || this == HTTP || this == REJECTED;
  }

  /** Whether a server in a transaction queues it instead of executing it. */
  boolean isQueued() {
    return this != MULTI && this != EXEC && this != DISCARD && this != WATCH && this != RESET;
  }
}
