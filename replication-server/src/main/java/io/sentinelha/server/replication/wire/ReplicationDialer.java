package io.sentinelha.server.replication.wire;

/** Opens a replica's connection to another server. */
@FunctionalInterface
public interface ReplicationDialer {

  /**
   * The destination and options of a connection.
   *
   * @param source the IP address to connect from; empty for the system's choice
   * @param isUrgent whether to use short TCP timeouts, so that an unreachable host is reached
   *     within two seconds of its return
   */
  record Route(String host, int port, boolean tls, String source, boolean isUrgent) {}

  /** Receives connection events on the engine's thread, never during a call to the connection. */
  interface Receiver {

    void connected();

    /** Bytes have arrived. The array is valid only during the call. */
    void received(byte[] bytes, int from, int to);

    /** The connection has closed or could not be established. The reason is for the log. */
    void closed(String reason);
  }

  /** Starts connecting. */
  MasterTransport dial(Route route, Receiver receiver);
}
