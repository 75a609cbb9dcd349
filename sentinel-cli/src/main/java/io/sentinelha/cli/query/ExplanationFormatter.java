package io.sentinelha.cli.query;

import static java.util.Map.entry;

import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.query.FailoverRecord.Vote;
import io.sentinelha.cli.query.MergedFailoverRecords.SupervisorRecord;
import io.sentinelha.cli.query.MergedFailoverRecords.TimelineLine;
import io.sentinelha.core.history.FailoverHistory;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a failover explanation for the terminal, with the outcome first. */
final class ExplanationFormatter {

  private static final List<Map.Entry<String, String>> PHASES =
      List.of(
          entry("detection", "from the last valid reply until the leader marked it as down"),
          entry("agreement", "until enough supervisors agreed"),
          entry("candidacy", "until the leader started the election"),
          entry("election", "until it was elected, including saving its own vote"),
          entry("selection", "until a replica was chosen, including fresh INFO replies"),
          entry("promotion", "until that replica reported that it is the master"),
          entry("saving", "until the new configuration was saved and announced"),
          entry("reconfiguration", "until the other replicas were reconfigured"));
  private static final String STAYED = "stayed";

  private final PrintWriter out;
  private final MergedFailoverRecords all;
  private final Map<String, String> names;
  private final SupervisorRecord main;
  private final Instant start;
  private final LossFormatter loss;

  private ExplanationFormatter(PrintWriter out, MergedFailoverRecords all) {
    this.out = out;
    this.all = all;
    this.names = all.names();
    this.main = all.main();
    this.start = all.start();
    this.loss = new LossFormatter(all);
  }

  /** Without details, the output fits on one screen. */
  static void print(PrintWriter out, MergedFailoverRecords explanation, boolean hasDetails) {
    ExplanationFormatter text = new ExplanationFormatter(out, explanation);
    text.headline();
    text.timeline(hasDetails ? explanation.timeline() : explanation.milestones());
    if (hasDetails || !text.hasLoss()) {
      text.votes();
    }
    text.candidates();
    if (hasDetails) {
      text.durations();
      text.losses();
      text.sources();
    } else {
      out.println();
      explanation
          .silent()
          .forEach((address, why) -> out.println(address + " gave no record: " + why));
      out.println("--details adds every supervisor's steps, the votes, durations and losses.");
    }
    out.flush();
  }

  /** Names an entry of the history, ahead of a newer record in which the master did not change. */
  static void referTo(PrintWriter out, Map<String, String> failover) {
    out.println(
        "The last completed failover was from %s to %s. To see it, add --failover %s"
            .formatted(
                failover.get("old-address"), failover.get("new-address"), failover.get("epoch")));
    out.println("This is a later record:");
    out.println();
  }

  private void headline() {
    SupervisorRecord end = all.end();
    String name = main.account().primary();
    String reason = end.account().reason();
    switch (end.account().outcome()) {
      case "switched" ->
          out.println(
              "%s was failed over from %s to %s%s"
                  .formatted(name, end.account().from(), end.account().to(), took()));
      case "aborted" -> {
        String result =
            all.promotedDespiteAbort()
                .map(": %s was promoted, but the failover was not finished: "::formatted)
                .orElse(" was NOT failed over: ");
        out.println(name + result + named(reason));
      }
      case "kept" ->
          out.println(name + " keeps its master " + end.account().from() + " after an election");
      case "interrupted" ->
          out.println(name + ": the end of the failover was not observed: " + reason);
      case STAYED ->
          out.println(
              name + " was restarted at " + end.account().from() + " and was not failed over");
      default -> out.println(name + ": a failover is in progress");
    }
    out.println(
        "  when    " + FailoverHistory.began(main.account().json()) + " (" + all.id() + ")");
    out.println("  cause   " + cause());
    if (!main.account().orderedBy().isEmpty()) {
      out.println("  by      " + main.account().orderedBy());
    }
    String leader = leader();
    if (!end.account().outcome().equals(STAYED)) {
      out.println("  leader  " + (leader.isEmpty() ? "not known" : leader));
    }
    chosen().ifPresent(c -> out.println("  chosen  " + c));
    boolean isAssessed =
        List.of("switched", "kept").contains(end.account().outcome()) && !reason.isEmpty();
    if (isAssessed) {
      out.println("  writes  " + reason);
    }
    // Beside that proof, a count of unacknowledged bytes would only alarm.
    if (hasLoss() && !reason.startsWith("no acknowledged write is lost")) {
      out.println("  lost    " + loss.summary());
      loss.window().ifPresent(window -> out.println("          " + window));
    }
  }

  private String took() {
    Optional<Long> millis = main.account().outageMillis();
    String from =
        main.account().cause().equals("ordered")
            ? "after the request"
            : "after its last valid reply";
    if (millis.isEmpty()) {
      return "";
    }
    double seconds = millis.get() / 1000.0;
    return String.format(Locale.ROOT, ", %.3f s %s, as %s saw it", seconds, from, main.address());
  }

  private String cause() {
    String details =
        all.timeline().stream()
            .filter(l -> isMain(l) && l.what().equals("down"))
            .map(l -> l.moment().details())
            .findFirst()
            .orElse("");
    return switch (main.account().cause()) {
      case "ordered" -> "an operator, or a start or stop hook, requested it";
      case "no-term" ->
          "a re-election of the master, as when a lossless group is set up or a server rejoins it";
      case "unseen" -> "unknown to the supervisors that replied";
      case "went-back" -> "it restarted with missing data, or its data could not be verified";
      default -> details.isEmpty() ? main.account().cause() : details;
    };
  }

  private String leader() {
    Optional<String> id = all.leader();
    if (id.isEmpty()) {
      return "";
    }
    if (isWithoutElection()) {
      return named(id.get()) + ", forced, without an election";
    }
    long count = all.votes().values().stream().filter(v -> v.candidate().equals(id.get())).count();
    return "%s, with %s of %s votes (%s needed)"
        .formatted(named(id.get()), count, main.account().voters(), main.account().votesNeeded());
  }

  /** A switchover is also manual, but it has an election. */
  private boolean isWithoutElection() {
    return main.account().cause().equals("ordered")
        && all.votes().values().stream().allMatch(vote -> vote.askedAt().isEmpty());
  }

  private Optional<String> chosen() {
    for (FailoverRecord.Candidate candidate : main.account().candidates()) {
      if (candidate.judgement().equals("chosen")) {
        return Optional.of(candidate.replica() + ": " + candidate.reason());
      }
    }
    return Optional.empty();
  }

  private void timeline(List<TimelineLine> lines) {
    out.println();
    out.println(
        "TIMELINE, from "
            + (all.startsAtLastReply()
                ? "the last valid reply that " + main.address() + " received"
                : "the first event that any supervisor recorded"));
    boolean several = !lines.stream().allMatch(this::isMain);
    int width = all.records().stream().mapToInt(w -> w.address().length()).max().orElse(1);
    for (TimelineLine line : lines) {
      String mark = isMain(line) ? " " : "~";
      String format = "  %s%+10.3f s  %-" + width + "s  ";
      out.printf(Locale.ROOT, format, mark, relative(line.at()) / 1000.0, line.source().address());
      out.println(TimelineEntryFormatter.of(line.moment(), names));
    }
    if (several) {
      out.println(
          "  ~ timed by a different clock than "
              + main.address()
              + "'s, so the order may be wrong by");
      out.println("    as much as the clocks differ");
    }
    int omitted = all.records().stream().mapToInt(w -> w.account().omitted()).sum();
    if (omitted > 0) {
      out.println("  " + omitted + " more events were not recorded");
    }
  }

  private void votes() {
    if (all.votes().isEmpty() || isWithoutElection()) {
      return;
    }
    out.println();
    ResultPrinter.line(
        out, "VOTES in epoch %s (%s needed)", main.account().epoch(), main.account().votesNeeded());
    all.votes()
        .forEach((voter, vote) -> out.println("  " + named(voter) + "  " + vote(voter, vote)));
  }

  private String vote(String voter, Vote vote) {
    String candidate = vote.candidate();
    String whom = candidate.equals(voter) ? "itself" : named(candidate);
    String times =
        Stream.concat(moment("asked", vote.askedAt()), moment("known", vote.answeredAt()))
            .collect(Collectors.joining(", "));
    String suffix = times.isEmpty() ? "" : " (" + times + ")";
    Optional<String> unsaved = all.whyUnsaved(voter);
    if (unsaved.isPresent()) {
      return "no vote: could not save (" + unsaved.get() + ")";
    }
    return switch (vote.state()) {
      case "given" -> "for " + whom + suffix;
      case "refused" -> "no vote: it replied without voting in this epoch" + suffix;
      case "no-answer" -> "no answer" + suffix;
      case "not-reached" -> "not asked: no connection to it";
      default -> vote.state();
    };
  }

  private void candidates() {
    List<FailoverRecord.Candidate> candidates = main.account().candidates();
    if (candidates.isEmpty()) {
      return;
    }
    out.println();
    out.println("REPLICAS, as " + main.address() + " evaluated them");
    for (FailoverRecord.Candidate candidate : candidates) {
      String judgement =
          switch (candidate.judgement()) {
            case "chosen" -> "CHOSEN      ";
            case "passed-over" -> "passed over ";
            default -> "EXCLUDED    ";
          };
      String replica = candidate.replica();
      out.println("  " + replica + "  " + judgement + " " + candidate.reason());
    }
  }

  private void durations() {
    Map<String, Long> phases = main.account().phaseMillis();
    if (phases.isEmpty()) {
      return;
    }
    out.println();
    out.println("DURATIONS, by the clock of " + main.address());
    for (Map.Entry<String, String> phase : PHASES) {
      if (phases.containsKey(phase.getKey())) {
        double seconds = phases.getOrDefault(phase.getKey(), 0L) / 1000.0;
        ResultPrinter.line(out, "  %-16s%8.3f s  %s", phase.getKey(), seconds, phase.getValue());
      }
    }
  }

  private void losses() {
    if (hasLoss()) {
      out.println();
      out.println("LOSSES");
      out.println("  " + loss.summary());
      loss.details().forEach(line -> out.println("  " + line));
    }
  }

  private boolean hasLoss() {
    return List.of("switched", STAYED).contains(all.end().account().outcome());
  }

  private void sources() {
    out.println();
    out.println("SOURCES");
    for (SupervisorRecord witness : all.records()) {
      out.println("  " + witness.address() + "  " + witness.account().standing());
    }
    all.silent()
        .forEach((address, why) -> out.println("  " + address + "  gave no record: " + why));
  }

  private boolean isMain(TimelineLine line) {
    return line.source().address().equals(main.address());
  }

  private String named(String text) {
    return TimelineEntryFormatter.named(text, names);
  }

  private long relative(Instant at) {
    return Duration.between(start, at).toMillis();
  }

  private Stream<String> moment(String what, Optional<String> time) {
    return MergedFailoverRecords.time(time).stream()
        .map(at -> String.format(Locale.ROOT, "%s at %+.3f s", what, relative(at) / 1000.0));
  }
}
