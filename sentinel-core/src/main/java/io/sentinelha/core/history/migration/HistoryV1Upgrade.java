package io.sentinelha.core.history.migration;

import tools.jackson.databind.node.ObjectNode;

/**
 * Upgrades failover records from version 1 of the history file, which wrote an unknown loss as 0
 * bytes.
 */
public final class HistoryV1Upgrade {

  private static final String CERTAINTY = "certainty";
  private static final String BYTES = "atLeastBytes";

  private HistoryV1Upgrade() {}

  /** Upgrades a record in place; a current one is unchanged. */
  public static ObjectNode upgrade(ObjectNode account) {
    if (account.path("loss") instanceof ObjectNode loss
        && !loss.isEmpty()
        && !loss.has(CERTAINTY)) {
      boolean isKnown = loss.path(BYTES).asLong(0) > 0;
      loss.put(CERTAINTY, isKnown ? "at-least" : "unknown");
      if (!isKnown) {
        loss.putNull(BYTES);
      }
    }
    return account;
  }
}
