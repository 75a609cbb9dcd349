package io.sentinelha.core.engine;

/**
 * A snapshot of a link's connection and ping state. Times are on the engine's clock.
 *
 * @param lostAt from when a link without a connection counts as lost: at the first failed attempt,
 *     or one second after connecting began or a working connection closed
 * @param pending unanswered requests
 * @param unansweredSince when the oldest unanswered ping was sent; -1 if there is none
 * @param lastValidReply when the last valid reply arrived
 * @param lastReply when the last reply to a ping arrived, even an error
 * @param hasAnswered whether any valid reply has arrived since this supervisor started
 */
public record LinkView(
    boolean connected,
    long lostAt,
    int pending,
    long unansweredSince,
    long lastValidReply,
    long lastReply,
    boolean hasAnswered) {

  /** How long an error reply counts as recent; such a node is retried every second. */
  public static final long LATELY_MILLIS = 3_000;

  /** Whether the remote end is running but answers pings with an error such as NOAUTH. */
  public boolean isRefusing(long now) {
    return lastReply > lastValidReply && now - lastReply < LATELY_MILLIS;
  }

  /** Whether the remote end is unreachable; false during a brief reconnect. */
  public boolean isLost(long now) {
    return !connected && now >= lostAt;
  }
}
