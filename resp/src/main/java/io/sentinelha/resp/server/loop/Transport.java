package io.sentinelha.resp.server.loop;

/** The connection behind a client, as far as the engine sees it. On the engine's thread only. */
public interface Transport {

  /** Takes bytes of replies; they leave at the end of the turn. */
  void write(byte[] bytes, int from, int length);

  /** There is output: see that it leaves at the end of this turn. */
  void wake();

  /** The client was held up and may be served again: look at what it has sent meanwhile. */
  void resume();

  /** Closes the connection, after the output that is pending. */
  void closeAfterReply();

  /** Closes the connection now. */
  void close();

  /** {@code ip:port}, or the path of a Unix socket with {@code :0}. */
  String remote();

  /** See {@link #remote}. */
  String local();

  default boolean isUnix() {
    return false;
  }

  /** Of the connection, unique while it lives. */
  int descriptor();

  /** Bytes of requests that have arrived and not been run. */
  default int queryBytes() {
    return 0;
  }

  /** Bytes that the buffer for requests has room for beside them. */
  default int queryFree() {
    return 0;
  }

  /** Bytes of output that have not left. */
  default long outputBytes() {
    return 0;
  }

  /** Whether more output would leave soon; if not, {@link Feed#room} is told when it would. */
  default boolean hasRoom() {
    return true;
  }

  /** Sends what is pending now, and not only at the end of the turn. */
  default void flush() {}

  /**
   * Returns true if a command that may take long cannot run now; it is offered again in this turn.
   */
  default boolean postponesLongCommand() {
    return false;
  }

  /**
   * Hears other clients in the middle of this one's long command; returns false when the server
   * ends.
   */
  default boolean serveOthers() {
    return true;
  }
}
