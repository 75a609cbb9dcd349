package io.sentinelha.cli.query;

import io.sentinelha.cli.query.FailoverRecord.Moment;
import io.sentinelha.cli.query.FailoverRecord.Vote;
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

  record SupervisorRecord(String address, FailoverRecord account) {
    String id() {
      return account.id();
    }

    private int rank() {
      int rank = ROLES.indexOf(account.standing());
      return rank < 0 ? ROLES.size() : rank;
    }
  }

  record TimelineLine(SupervisorRecord source, Instant at, Moment moment) {

    String what() {
      return moment.what();
    }
  }

  /** Returns the reference record, which is the leader's if available. */
  SupervisorRecord main() {
    return records.stream().min(Comparator.comparingInt(SupervisorRecord::rank)).orElseThrow();
  }

  /** Returns the record that decides the outcome. A successful switch outranks a failed attempt. */
  SupervisorRecord end() {
    return records.stream()
        .filter(w -> w.account().outcome().equals("switched"))
        .min(Comparator.comparingInt(SupervisorRecord::rank))
        .orElse(main());
  }

  /** Returns supervisor addresses by ID. */
  Map<String, String> names() {
    Map<String, String> names = new LinkedHashMap<>();
    for (SupervisorRecord source : records) {
      source.account().supervisors().forEach(names::putIfAbsent);
    }
    records.forEach(w -> names.put(w.account().supervisor(), w.address()));
    return names;
  }

  /** Returns the timeline's origin: the master's last valid reply, or else the first entry. */
  Instant start() {
    Optional<Instant> sign = time(main().account().lastSignOfLife());
    return sign.or(() -> timeline().stream().findFirst().map(TimelineLine::at))
        .orElse(Instant.EPOCH);
  }

  boolean startsAtLastReply() {
    return time(main().account().lastSignOfLife()).isPresent();
  }

  List<TimelineLine> timeline() {
    List<TimelineLine> lines = new ArrayList<>();
    for (SupervisorRecord source : records) {
      for (Moment moment : source.account().timeline()) {
        time(moment.at()).ifPresent(at -> lines.add(new TimelineLine(source, at, moment)));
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
            .filter(vote -> vote.isGiven() && whyUnsaved(vote.voter()).isEmpty())
            .map(vote -> vote.candidate())
            .toList();
    int needed = main().account().votesNeeded();
    return records.stream()
        .map(w -> w.account().leader())
        .filter(id -> !id.isEmpty())
        .findFirst()
        .or(() ->
            candidates.stream()
                .filter(id -> Collections.frequency(candidates, id) >= needed)
                .findFirst());
  }

  /** Returns a replica that became a master although no supervisor saw the attempt succeed. */
  Optional<String> promotedDespiteAbort() {
    return timeline().stream()
        .filter(line -> line.what().equals("claims-role"))
        .map(line -> line.moment.subject())
        .findFirst();
  }

  /** Returns why a voter could not save its vote; empty if a peer received that vote. */
  Optional<String> whyUnsaved(String voter) {
    boolean wasReceived =
        records.stream()
            .filter(w -> !w.account().supervisor().equals(voter))
            .flatMap(w -> w.account.votes().stream())
            .anyMatch(vote -> vote.isGiven() && vote.voter().equals(voter));
    return timeline().stream()
        .filter(line -> !wasReceived && line.what().equals("not-saved"))
        .filter(line -> line.moment.subject().equals(voter))
        .map(line -> line.moment.details())
        .findFirst();
  }

  /** Returns each voter's vote from the reference record, completed from the other records. */
  Map<String, Vote> votes() {
    Map<String, Vote> votes = new LinkedHashMap<>();
    main().account().votes().forEach(v -> votes.put(v.voter(), v));
    for (SupervisorRecord source : records) {
      for (Vote vote : source.account().votes()) {
        Vote known = votes.get(vote.voter());
        if (known == null || (vote.isGiven() && !known.isGiven())) {
          votes.put(vote.voter(), vote);
        }
      }
    }
    return votes;
  }

  static Optional<Instant> time(Optional<String> text) {
    return text.map(Instant::parse);
  }
}
