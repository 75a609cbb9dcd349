package io.sentinelha.server.replication.replica;

/**
 * A replicated command that this replica cannot execute.
 *
 * @param command its printable name, in lower case
 * @param why the reason, never with arguments, which are client data
 * @param isHalfDone whether the command or its transaction may be partly applied
 */
public record Refusal(String command, String why, boolean isHalfDone) {

  Refusal halfDone() {
    return new Refusal(command, why, true);
  }
}
