package io.sentinelha.cli.query;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * One supervisor's record of a failover attempt, from SENTINEL EXPLAIN. Supervisors are named by
 * their IDs, and times are ISO 8601 text.
 *
 * @param primary the master's name
 * @param standing the supervisor's role in the attempt
 * @param supervisors addresses by ID
 * @param omitted how many events did not fit into the timeline
 */
record FailoverRecord(
    String id,
    String primary,
    long epoch,
    String supervisor,
    String standing,
    String cause,
    String orderedBy,
    String outcome,
    String reason,
    String from,
    String to,
    String leader,
    int voters,
    int votesNeeded,
    Optional<String> lastSignOfLife,
    Optional<Long> outageMillis,
    Map<String, Long> phaseMillis,
    Loss loss,
    Map<String, String> supervisors,
    List<Moment> timeline,
    int omitted,
    List<Vote> votes,
    List<Candidate> candidates,
    JsonNode json) {

  record Moment(Optional<String> at, String what, String subject, String details) {}

  record Vote(
      String voter,
      String state,
      String candidate,
      Optional<String> askedAt,
      Optional<String> answeredAt) {

    boolean isGiven() {
      return state.equals("given");
    }
  }

  record Candidate(String replica, String judgement, String reason) {}

  /** Every part is empty if the supervisor knows nothing about a loss. */
  record Loss(
      String certainty,
      Optional<Long> atLeastBytes,
      String formerOffset,
      String keptOffset,
      String knownFrom,
      Optional<String> knownAt,
      Optional<String> missingFrom,
      Optional<String> missingUntil,
      JsonNode json) {}
}
