package io.sentinelha.resp.server;

/** What a kind of server remembers of a client beside what all of them do. */
public interface Session {

  /** Of a server that has neither databases nor transactions. */
  Session NONE = new Session() {};

  /** The number of the database that it has selected. */
  default int database() {
    return 0;
  }

  /** Commands that wait for EXEC; -1 outside of a transaction. */
  default int queued() {
    return -1;
  }

  /** What those commands take. */
  default long queuedBytes() {
    return 0;
  }

  /** Whether a key that it watches has changed. */
  default boolean isWatchedChanged() {
    return false;
  }
}
