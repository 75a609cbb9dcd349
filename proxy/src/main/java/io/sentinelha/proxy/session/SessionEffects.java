package io.sentinelha.proxy.session;

import io.netty.buffer.ByteBuf;

/**
 * What a {@link ProxySession} asks of its surroundings. No method may call back into the session:
 * results arrive later, as events. Results that belong to an earlier server connection are dropped.
 */
public interface SessionEffects {
  /** Something that operators count. */
  enum Incident {
    /** A request failed because its server connection was lost. */
    OUTCOME_UNKNOWN,
    /** A write failed because too few replicas had it in time. */
    NOT_REPLICATED,
    /** A request failed because no server took it in time. */
    TIMED_OUT,
    /** A client was disconnected because its session could not be moved. */
    SESSION_LOST,
    /** A client was disconnected for invalid input or for exceeding a limit. */
    REJECTED
  }

  /** Monotonic milliseconds; only differences mean anything. */
  long nowMillis();

  /** Takes over the buffer. */
  void toClient(ByteBuf data);

  /** Takes over the buffer. */
  void toServer(ByteBuf data);

  /** Whether {@link #toShared} can reach the present server now, with this login. */
  boolean mayShare(SharedLogin login);

  /** Takes over so many requests; see {@link ProxySession#onSharedReplies}. */
  void toShared(ByteBuf requests, int count);

  /** Tries to open a server connection until {@link ProxySession#onConnected} can be called. */
  void connect();

  /**
   * Has the next {@link #connect} lead to the server with this {@link ScanCursors#tagOf tag}.
   * Returns false if the session may not use such a server.
   */
  boolean seek(String tag);

  /** Closes the server connection, or stops trying to open one. */
  void disconnect();

  /** Closes the client connection after what was written to it. */
  void closeClient();

  /** Sends CLIENT UNBLOCK on another connection; see {@link ProxySession#onUnblockAnswered}. */
  void unblock(long serverClientId);

  /** Waits until replicas have all writes so far; see {@link ProxySession#onConfirmed}. */
  void confirmWrites(boolean isBlocking);

  void count(Incident incident);
}
