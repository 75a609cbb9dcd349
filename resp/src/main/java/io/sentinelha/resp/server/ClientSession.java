package io.sentinelha.resp.server;

/** Per-client state that only some servers have: the selected database and the open transaction. */
public interface ClientSession {

  /** For a server without databases and transactions. */
  ClientSession NONE = new ClientSession() {};

  /** The number of the database that it has selected. */
  default int database() {
    return 0;
  }

  /** The number of commands queued for EXEC, or -1 outside a transaction. */
  default int queued() {
    return -1;
  }

  /** The memory used by the queued commands. */
  default long queuedBytes() {
    return 0;
  }

  /** Whether a key that it watches has changed. */
  default boolean isWatchedChanged() {
    return false;
  }
}
