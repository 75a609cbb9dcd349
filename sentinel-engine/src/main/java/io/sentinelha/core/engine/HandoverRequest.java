package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * The request for a switchover that a bundled master publishes on the hello channel before it shuts
 * down: {@code handover,1,<supervisor>,<master>}. Redis Sentinel ignores it, because it has fewer
 * fields than a hello.
 *
 * @param supervisor the id of the supervisor that should act; the others ignore it
 * @param primaryName the master's name on that supervisor
 * @param to the replica that the supervisor prefers; not part of the message
 */
public record HandoverRequest(String supervisor, String primaryName, Optional<Endpoint> to) {

  private static final String START = "handover,1,";

  public HandoverRequest(String supervisor, String primaryName) {
    this(supervisor, primaryName, Optional.empty());
  }

  public HandoverRequest withTarget(Optional<Endpoint> replica) {
    return new HandoverRequest(supervisor, primaryName, replica);
  }

  /** What the supervisor publishes to keep the master waiting, while the replicas are not ready. */
  public String waitMessage() {
    return "handover-wait," + supervisor;
  }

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
