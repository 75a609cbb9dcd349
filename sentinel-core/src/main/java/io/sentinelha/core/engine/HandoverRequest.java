package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * The request for a switchover that a bundled master publishes on the hello channel before it shuts
 * down: {@code handover,1,<supervisor>,<master>}. Redis Sentinel ignores it, because it has fewer
 * fields than a hello.
 *
 * @param supervisor the id of the supervisor that should act; the others ignore it
 * @param primaryName the master's name on that supervisor
 */
public record HandoverRequest(String supervisor, String primaryName) {

  private static final String START = "handover,1,";

  /** Parses a payload; empty if it is not a handover request. */
  public static Optional<HandoverRequest> parse(String payload) {
    int comma = payload.startsWith(START) ? payload.indexOf(',', START.length()) : -1;
    return comma < 0
        ? Optional.empty()
        : Optional.of(
            new HandoverRequest(
                payload.substring(START.length(), comma), payload.substring(comma + 1)));
  }
}
