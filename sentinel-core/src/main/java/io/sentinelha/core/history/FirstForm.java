package io.sentinelha.core.history;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Reads accounts as the first release wrote them. It said that 0 bytes were lost when it knew of
 * none, which is no more than not knowing.
 */
final class FirstForm {

  private static final String CERTAINTY = "certainty";
  private static final String BYTES = "atLeastBytes";

  private FirstForm() {}

  /** The same in the present form; what is in that form already stays as it is. */
  static ObjectNode renewed(ObjectNode account) {
    if (account.path("loss") instanceof ObjectNode loss
        && !loss.isEmpty()
        && !loss.has(CERTAINTY)) {
      boolean isKnown = loss.path(BYTES).asLong() > 0;
      loss.put(CERTAINTY, isKnown ? "at-least" : "unknown");
      if (!isKnown) {
        loss.putNull(BYTES);
      }
    }
    return account;
  }
}
