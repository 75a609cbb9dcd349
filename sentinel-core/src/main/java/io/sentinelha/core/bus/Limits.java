package io.sentinelha.core.bus;

import java.time.Duration;

/**
 * The timeouts and size limits of the bus.
 *
 * @param greeting the timeout for connecting, and for the handshake
 * @param silentTurns keep-alive intervals without input after which a connection is closed
 * @param firstRetry the first reconnect delay; it doubles up to {@code longestRetry}
 * @param mostUnproved the maximum number of unauthenticated connections
 * @param mostQueued the maximum number of bytes queued for one node
 */
record Limits(
    Duration greeting,
    Duration keepAlive,
    int silentTurns,
    Duration firstRetry,
    Duration longestRetry,
    int mostUnproved,
    int mostQueued) {

  /** The maximum frame size before authentication. */
  static final int LONGEST_UNPROVED = 1 << 10;

  static final int LONGEST_MESSAGE = 16 << 20;

  static final Limits DEFAULT =
      new Limits(
          Duration.ofSeconds(5),
          Duration.ofSeconds(2),
          5,
          Duration.ofMillis(100),
          Duration.ofSeconds(5),
          64,
          2 * LONGEST_MESSAGE);
}
