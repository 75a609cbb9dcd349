package io.sentinelha.core.engine;

/**
 * The engine's reply to a command, ready to be encoded.
 *
 * <p>Recordings number the types by the {@code permits} clause, so add new ones at its end.
 */
public sealed interface Reply
    permits Reply.Done, Reply.Refused, Reply.Count, Reply.DownState, Reply.Told {

  Reply OK = new Done();

  /** The command succeeded, and its changes are saved. */
  record Done() implements Reply {}

  /** The command failed; the text begins with the error code. */
  record Refused(String text) implements Reply {}

  record Count(long value) implements Reply {}

  /**
   * The reply to SENTINEL IS-MASTER-DOWN-BY-ADDR.
   *
   * @param down whether the master is subjectively down here
   * @param leader the vote in {@code leaderEpoch}; {@code *} for none
   */
  record DownState(boolean down, String leader, long leaderEpoch) implements Reply {}

  /** The command succeeded, with a message for the operator. */
  record Told(String text) implements Reply {}
}
