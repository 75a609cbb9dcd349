package io.sentinelha.core.bus;

import java.time.Duration;

/**
 * How patient the bus is, and how much it keeps.
 *
 * @param greeting the longest time in which a connection is made, and in which both ends must have
 *     proved who they are
 * @param keepAlive how often something is said on a connection that stands
 * @param silentTurns after how many such times without a byte from the other end it is given up
 * @param firstRetry the time before another attempt; doubles with each that fails
 * @param longestRetry at most so long
 * @param mostUnproved connections at a time whose other end has not proved that it knows the secret
 * @param mostQueued bytes that wait for one node
 */
record Limits(
    Duration greeting,
    Duration keepAlive,
    int silentTurns,
    Duration firstRetry,
    Duration longestRetry,
    int mostUnproved,
    int mostQueued) {

  /** The longest frame from somebody who has proved nothing yet. */
  static final int LONGEST_UNPROVED = 1 << 10;

  /** The longest message. */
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
