package io.sentinelha.core.status;

import java.util.Locale;
import java.util.Optional;

/**
 * What would happen if the master failed now. Every view shows this value, and what-if adds the
 * steps that lead to it.
 *
 * @param promotes whether a replica would be promoted, without a wait for the master or an operator
 * @param refusal why clients could not write afterwards; empty if they could, or without a
 *     promotion
 */
public record Outlook(boolean promotes, Optional<String> refusal, Loss loss) {
  /** The acknowledged writes that the failover could lose. */
  public enum Loss {
    NONE("no acknowledged write would be lost"),
    UNCONFIRMED("writes that no replica has confirmed could be lost"),
    LAST_WRITES("the last writes could be lost");

    private final String text;

    Loss(String text) {
      this.text = text;
    }

    /** Without a proxy, only each client's own WAIT confirms a write, and that is unchecked. */
    static Loss of(HealthVerdict verdict) {
      boolean lacksProxy = verdict.findings().stream().anyMatch(FindingCode.LOSSLESS_NO_WAIT::is);
      return LosslessState.of(verdict)
          .map(state -> lacksProxy || state == LosslessState.NOT_IN_EFFECT ? UNCONFIRMED : NONE)
          .orElse(LAST_WRITES);
    }

    public String text() {
      return text;
    }

    public String wireName() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public boolean isWritable() {
    return promotes && refusal.isEmpty();
  }

  /** It follows "if the master failed now, ". */
  public String text() {
    if (!promotes) {
      return "it would NOT be failed over at once";
    }
    return refusal.isPresent()
        ? "it would be failed over, but clients could NOT write afterwards"
        : "it would be failed over, and " + loss.text;
  }
}
