package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * What a primary of the bundled kind says on the channel of hellos before it stops: {@code
 * handover,1,<supervisor>,<primary>}. Whoever expects hellos there passes over it, because it does
 * not have their number of fields.
 *
 * @param supervisor the id of the one that is asked; the others do nothing
 * @param primaryName what that supervisor calls the primary
 */
public record Farewell(String supervisor, String primaryName) {

  private static final String START = "handover,1,";

  /** Reads a payload; empty when it is something else. */
  public static Optional<Farewell> parse(String payload) {
    int comma = payload.startsWith(START) ? payload.indexOf(',', START.length()) : -1;
    return comma < 0
        ? Optional.empty()
        : Optional.of(
            new Farewell(payload.substring(START.length(), comma), payload.substring(comma + 1)));
  }
}
