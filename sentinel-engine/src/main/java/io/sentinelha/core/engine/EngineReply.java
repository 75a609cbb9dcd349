package io.sentinelha.core.engine;

/**
 * The engine's reply to a command, ready to be encoded.
 *
 * <p>Recordings number the types by the {@code permits} clause, so add new ones at its end.
 */
public sealed interface EngineReply
    permits EngineReply.Done,
        EngineReply.Refused,
        EngineReply.Count,
        EngineReply.DownState,
        EngineReply.OkWithMessage {

  EngineReply OK = new Done();

  /** The command succeeded, and its changes are saved. */
  record Done() implements EngineReply {}

  /** The command failed; the text begins with the error code. */
  record Refused(String text) implements EngineReply {}

  record Count(long value) implements EngineReply {}

  /**
   * The reply to SENTINEL IS-MASTER-DOWN-BY-ADDR.
   *
   * @param down whether the master is subjectively down here
   * @param leader the vote in {@code leaderEpoch}; {@code *} for none
   */
  record DownState(boolean down, String leader, long leaderEpoch) implements EngineReply {}

  /** The command succeeded, with a message for the operator. */
  record OkWithMessage(String text) implements EngineReply {}
}
