package io.sentinelha.server.replication.replica;

/**
 * A replicated command that this replica cannot execute.
 *
 * @param command its printable name, in lower case
 * @param reason the reason, never with arguments, which are client data
 * @param isPartlyApplied whether the command or its transaction may be partly applied
 */
public record FailedMasterCommand(String command, String reason, boolean isPartlyApplied) {

  FailedMasterCommand partlyApplied() {
    return new FailedMasterCommand(command, reason, true);
  }
}
