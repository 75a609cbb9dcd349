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
 * What several supervisors tell of one attempt, put together.
 *
 * @param witnesses at least one
 * @param silent who told nothing, and why
 */
record Explanation(String id, List<Witness> witnesses, Map<String, String> silent) {

  /** Who knows most comes first. */
  private static final List<String> STANDINGS = List.of("leader", "candidate", "voter", "observer");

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
  private static final int MOST_MILESTONES = 10;

  Explanation {
    witnesses = List.copyOf(witnesses);
  }

  /** What one supervisor tells. */
  record Witness(String address, JsonNode account) {

    String id() {
      return text("id");
    }

    String text(String field) {
      return Explanation.text(account.path(field));
    }

    private int rank() {
      int rank = STANDINGS.indexOf(text("standing"));
      return rank < 0 ? STANDINGS.size() : rank;
    }
  }

  /** One line of the common timeline. */
  record Line(Witness witness, Instant at, JsonNode moment) {

    String what() {
      return moment.path("what").asText();
    }
  }

  /** A value as text; empty when it is unknown. */
  static String text(JsonNode value) {
    return value.isNull() || value.isMissingNode() ? "" : value.asText();
  }

  /** The one whose account the others are fitted to: the leader's if it is there. */
  Witness main() {
    return witnesses.stream().min(Comparator.comparingInt(Witness::rank)).orElseThrow();
  }

  /** Who tells of the end of it: that there is a new primary outweighs that an attempt failed. */
  Witness end() {
    return witnesses.stream()
        .filter(w -> w.text("outcome").equals("switched"))
        .min(Comparator.comparingInt(Witness::rank))
        .orElse(main());
  }

  /** Addresses of supervisors by id. */
  Map<String, String> names() {
    Map<String, String> names = new LinkedHashMap<>();
    for (Witness witness : witnesses) {
      witness
          .account()
          .path("supervisors")
          .properties()
          .forEach(e -> names.putIfAbsent(e.getKey(), e.getValue().asText()));
    }
    witnesses.forEach(w -> names.put(w.text("supervisor"), w.address()));
    return names;
  }

  /** From where times are counted: the last sign of life, or the first thing that happened. */
  Instant start() {
    Optional<Instant> sign = time(main().account().path("lastSignOfLife"));
    return sign.or(() -> timeline().stream().findFirst().map(Line::at)).orElse(Instant.EPOCH);
  }

  boolean startsWithSignOfLife() {
    return time(main().account().path("lastSignOfLife")).isPresent();
  }

  List<Line> timeline() {
    List<Line> lines = new ArrayList<>();
    for (Witness witness : witnesses) {
      for (JsonNode moment : witness.account().path("timeline")) {
        time(moment.path("at")).ifPresent(at -> lines.add(new Line(witness, at, moment)));
      }
    }
    lines.sort(Comparator.comparing(Line::at));
    return lines;
  }

  /** The first and the last of the main witness's important moments. */
  List<Line> milestones() {
    Witness main = main();
    List<Line> lines =
        new ArrayList<>(
            timeline().stream()
                .filter(
                    line ->
                        line.witness.address.equals(main.address)
                            && MILESTONES.contains(line.what()))
                .toList());
    if (lines.size() > MOST_MILESTONES) {
      lines.subList(1, lines.size() - MOST_MILESTONES + 1).clear();
    }
    return lines;
  }

  /** Whom a witness names; if the leader died before it could tell, whom enough voted for. */
  Optional<String> leader() {
    List<String> candidates =
        votes().values().stream()
            .filter(vote -> isGiven(vote) && whyUnsaved(text(vote.path("voter"))).isEmpty())
            .map(vote -> text(vote.path("candidate")))
            .toList();
    int needed = main().account().path("votesNeeded").asInt();
    return witnesses.stream()
        .map(w -> w.text("leader"))
        .filter(id -> !id.isEmpty())
        .findFirst()
        .or(
            () ->
                candidates.stream()
                    .filter(id -> Collections.frequency(candidates, id) >= needed)
                    .findFirst());
  }

  /** A replica that became a master in an attempt that nobody saw succeed. */
  Optional<String> promotedAllTheSame() {
    return timeline().stream()
        .filter(line -> line.what().equals("claims-role"))
        .map(line -> text(line.moment.path("subject")))
        .findFirst();
  }

  /**
   * Why a voter could not save its vote; empty if another heard that vote, so that it was saved.
   */
  Optional<String> whyUnsaved(String voter) {
    boolean wasHeard =
        witnesses.stream()
            .filter(w -> !w.text("supervisor").equals(voter))
            .flatMap(w -> w.account.path("votes").valueStream())
            .anyMatch(vote -> isGiven(vote) && text(vote.path("voter")).equals(voter));
    return timeline().stream()
        .filter(
            line ->
                !wasHeard
                    && line.what().equals("not-saved")
                    && text(line.moment.path("subject")).equals(voter))
        .map(line -> text(line.moment.path("details")))
        .findFirst();
  }

  /** Each voter's vote: as the main witness saw it, unless others know of one that it missed. */
  Map<String, JsonNode> votes() {
    Map<String, JsonNode> votes = new LinkedHashMap<>();
    main().account().path("votes").forEach(v -> votes.put(text(v.path("voter")), v));
    for (Witness witness : witnesses) {
      for (JsonNode vote : witness.account().path("votes")) {
        JsonNode known = votes.get(text(vote.path("voter")));
        if (known == null || (isGiven(vote) && !isGiven(known))) {
          votes.put(text(vote.path("voter")), vote);
        }
      }
    }
    return votes;
  }

  private static boolean isGiven(JsonNode vote) {
    return text(vote.path("state")).equals("given");
  }

  static Optional<Instant> time(JsonNode value) {
    return value.isTextual() ? Optional.of(Instant.parse(value.asText())) : Optional.empty();
  }
}
