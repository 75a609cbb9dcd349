package io.sentinelha.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The merged records of several supervisors about one failover attempt.
 *
 * @param records at least one
 * @param silent for each supervisor without a record, the reason
 */
record MergedFailoverRecords(
    String id, List<SupervisorRecord> records, Map<String, String> silent) {

  /** Roles in a failover, the best informed first. */
  static final List<String> ROLES = List.of("leader", "candidate", "voter", "observer");

  private static final Set<String> MILESTONES =
      Set.of(
          "down",
          "agreed",
          "held-back",
          "voted",
          "elected",
          "promoted",
          "claims-role",
          "setting-changed",
          "saved",
          "switched",
          "aborted",
          "restarted");
  private static final int MAX_MILESTONES = 10;

  record SupervisorRecord(String address, JsonNode account) {

    String id() {
      return text("id");
    }

    String text(String field) {
      return account.path(field).asText("");
    }

    private int rank() {
      int rank = ROLES.indexOf(text("standing"));
      return rank < 0 ? ROLES.size() : rank;
    }
  }

  record TimelineLine(SupervisorRecord source, Instant at, JsonNode moment) {

    String what() {
      return moment.path("what").asText();
    }
  }

  /** Returns the reference record, which is the leader's if available. */
  SupervisorRecord main() {
    return records.stream().min(Comparator.comparingInt(SupervisorRecord::rank)).orElseThrow();
  }

  /** Returns the record that decides the outcome. A successful switch outranks a failed attempt. */
  SupervisorRecord end() {
    return records.stream()
        .filter(w -> w.text("outcome").equals("switched"))
        .min(Comparator.comparingInt(SupervisorRecord::rank))
        .orElse(main());
  }

  /** Returns supervisor addresses by ID. */
  Map<String, String> names() {
    Map<String, String> names = new LinkedHashMap<>();
    for (SupervisorRecord source : records) {
      source
          .account()
          .path("supervisors")
          .properties()
          .forEach(e -> names.putIfAbsent(e.getKey(), e.getValue().asText()));
    }
    records.forEach(w -> names.put(w.text("supervisor"), w.address()));
    return names;
  }

  /** Returns the timeline's origin: the master's last valid reply, or else the first entry. */
  Instant start() {
    Optional<Instant> sign = time(main().account().path("lastSignOfLife"));
    return sign.or(() -> timeline().stream().findFirst().map(TimelineLine::at))
        .orElse(Instant.EPOCH);
  }

  boolean startsAtLastReply() {
    return time(main().account().path("lastSignOfLife")).isPresent();
  }

  List<TimelineLine> timeline() {
    List<TimelineLine> lines = new ArrayList<>();
    for (SupervisorRecord source : records) {
      for (JsonNode moment : source.account().path("timeline")) {
        time(moment.path("at")).ifPresent(at -> lines.add(new TimelineLine(source, at, moment)));
      }
    }
    lines.sort(Comparator.comparing(TimelineLine::at));
    return lines;
  }

  /** Returns the first and the latest major entries of the reference record. */
  List<TimelineLine> milestones() {
    SupervisorRecord main = main();
    List<TimelineLine> lines = new ArrayList<>(timeline());
    lines.removeIf(l -> !l.source.address.equals(main.address) || !MILESTONES.contains(l.what()));
    if (lines.size() > MAX_MILESTONES) {
      lines.subList(1, lines.size() - MAX_MILESTONES + 1).clear();
    }
    return lines;
  }

  /**
   * Returns the recorded leader or, if it died without a record, the candidate with enough votes.
   */
  Optional<String> leader() {
    List<String> candidates =
        votes().values().stream()
            .filter(vote -> isGiven(vote) && whyUnsaved(vote.path("voter").asText("")).isEmpty())
            .map(vote -> vote.path("candidate").asText(""))
            .toList();
    int needed = main().account().path("votesNeeded").asInt();
    return records.stream()
        .map(w -> w.text("leader"))
        .filter(id -> !id.isEmpty())
        .findFirst()
        .or(
            () ->
                candidates.stream()
                    .filter(id -> Collections.frequency(candidates, id) >= needed)
                    .findFirst());
  }

  /** Returns a replica that became a master although no supervisor saw the attempt succeed. */
  Optional<String> promotedDespiteAbort() {
    return timeline().stream()
        .filter(line -> line.what().equals("claims-role"))
        .map(line -> line.moment.path("subject").asText(""))
        .findFirst();
  }

  /** Returns why a voter could not save its vote; empty if a peer received that vote. */
  Optional<String> whyUnsaved(String voter) {
    boolean wasReceived =
        records.stream()
            .filter(w -> !w.text("supervisor").equals(voter))
            .flatMap(w -> w.account.path("votes").valueStream())
            .anyMatch(vote -> isGiven(vote) && vote.path("voter").asText("").equals(voter));
    return timeline().stream()
        .filter(line -> !wasReceived && line.what().equals("not-saved"))
        .filter(line -> line.moment.path("subject").asText("").equals(voter))
        .map(line -> line.moment.path("details").asText(""))
        .findFirst();
  }

  /** Returns each voter's vote from the reference record, completed from the other records. */
  Map<String, JsonNode> votes() {
    Map<String, JsonNode> votes = new LinkedHashMap<>();
    main().account().path("votes").forEach(v -> votes.put(v.path("voter").asText(""), v));
    for (SupervisorRecord source : records) {
      for (JsonNode vote : source.account().path("votes")) {
        JsonNode known = votes.get(vote.path("voter").asText(""));
        if (known == null || (isGiven(vote) && !isGiven(known))) {
          votes.put(vote.path("voter").asText(""), vote);
        }
      }
    }
    return votes;
  }

  private static boolean isGiven(JsonNode vote) {
    return vote.path("state").asText("").equals("given");
  }

  static Optional<Instant> time(JsonNode value) {
    return value.isTextual() ? Optional.of(Instant.parse(value.asText())) : Optional.empty();
  }
}
