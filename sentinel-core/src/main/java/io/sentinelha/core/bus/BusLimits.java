package io.sentinelha.core.bus;

import java.time.Duration;

/**
 * The timeouts and size limits of the bus.
 *
 * @param handshake the timeout for connecting, and for the handshake
 * @param idleIntervals keep-alive intervals without input after which a connection is closed
 * @param firstRetry the first reconnect delay; it doubles up to {@code longestRetry}
 * @param maxUnauthenticated the maximum number of unauthenticated connections
 * @param maxQueuedBytes the maximum number of bytes queued for one node
 */
record BusLimits(
    Duration handshake,
    Duration keepAlive,
    int idleIntervals,
    Duration firstRetry,
    Duration longestRetry,
    int maxUnauthenticated,
    int maxQueuedBytes) {

  /** The maximum frame size before authentication. */
  static final int MAX_HANDSHAKE_FRAME_BYTES = 1 << 10;

  static final int MAX_MESSAGE_BYTES = 16 << 20;

  static final BusLimits DEFAULT =
      new BusLimits(
          Duration.ofSeconds(5),
          Duration.ofSeconds(2),
          5,
          Duration.ofMillis(100),
          Duration.ofSeconds(5),
          64,
          2 * MAX_MESSAGE_BYTES);
}
