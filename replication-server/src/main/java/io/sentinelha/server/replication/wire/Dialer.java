package io.sentinelha.server.replication.wire;

/** Connects to other servers. */
@FunctionalInterface
public interface Dialer {

  /**
   * Where to, and how.
   *
   * @param host name or address
   * @param source the IP address to connect from; empty for the system's choice
   * @param isUrgent whether a machine that was silent must be found within two seconds of its
   *     return, sooner than TCP would try again
   */
  record Route(String host, int port, boolean tls, String source, boolean isUrgent) {}

  /** Is told what comes of a connection, on the engine's thread, never from within a call of it. */
  interface Receiver {

    /** It stands, and what is written arrives. */
    void connected();

    /** Bytes that have arrived; the array is good until this returns. */
    void received(byte[] bytes, int from, int to);

    /**
     * It is over, or never came to be.
     *
     * @param reason for the log
     */
    void closed(String reason);
  }

  /** Begins to connect. */
  MasterWire dial(Route route, Receiver receiver);
}
