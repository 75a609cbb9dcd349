package io.sentinelha.it.durability;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;

/**
 * A supervisor's reply to a vote request.
 *
 * @param leader the candidate that it voted for, or {@code *}
 * @param epoch the epoch of its latest vote
 */
record ReportedVote(String leader, long epoch) {

  static final String NO_CANDIDATE = "*";

  static ReportedVote of(RespValue reply) throws IOException {
    List<RespValue> parts = RespClient.elements(reply);
    if (parts.size() != 3) {
      throw new IOException("unexpected reply to a vote request: " + reply);
    }
    return new ReportedVote(
        RespClient.text(parts.get(1)), Long.parseLong(RespClient.text(parts.get(2))));
  }

  boolean hasCandidate() {
    return !leader.equals(NO_CANDIDATE);
  }
}
