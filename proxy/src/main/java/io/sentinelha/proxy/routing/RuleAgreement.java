package io.sentinelha.proxy.routing;

import io.sentinelha.proxy.routing.Confirmers.AnyReplica;
import io.sentinelha.proxy.routing.Confirmers.Members;
import io.sentinelha.proxy.routing.Confirmers.Undecided;
import io.sentinelha.proxy.routing.RuleAnswer.Kind;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.stock.AliasedRule;
import io.sentinelha.quorum.stock.ConfirmationRule;
import io.sentinelha.quorum.stock.ServerSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Derives from the supervisors' answers which replicas count.
 *
 * <p>A connection may use only the answers to questions that were sent after it had been named. So
 * it then draws the next ticket, and each question notes the latest ticket.
 */
public final class RuleAgreement {

  /** The latest result, and the lowest ticket among the answers that it rests on. */
  public record Agreed(Confirmers confirmers, long ticket) {

    public Confirmers forConnection(long itsTicket) {
      return itsTicket <= ticket ? confirmers : confirmers.withoutSupervisors();
    }
  }

  private record Received(long ticket, RuleAnswer answer, SupervisorReport report) {}

  private final Map<HostPort, Received> received = new HashMap<>();
  private Agreed agreed = new Agreed(new Undecided(), -1);
  private int voters;

  /** The supervisors that last had a rule, even if they have since refused, or disconnected. */
  private final Set<String> withRule = new HashSet<>();

  public RuleAgreement(int configuredSupervisors) {
    this.voters = configuredSupervisors;
  }

  /** It outlasts the supervisors' connections. */
  public Agreed agreed() {
    return agreed;
  }

  public void onLost(HostPort supervisor) {
    received.remove(supervisor);
  }

  public void onAnswer(HostPort from, long ticket, RuleAnswer answer, SupervisorReport report) {
    received.put(from, new Received(ticket, answer, report));
    switch (answer.kind()) {
      case RULE, UNREADABLE -> withRule.add(answer.supervisor());
      case NO_RULE, NO_REPLICA_SET -> withRule.remove(answer.supervisor());
      case REFUSED -> {}
    }
    List<Received> answers = onePerSupervisor();
    // A supervisor that has lost its state knows too few, so the number shrinks only if half
    // answer.
    int named = answers.stream().mapToInt(each -> each.answer.voters()).reduce(1, Math::max);
    voters = 2 * answers.size() >= voters ? named : Math.max(voters, named);
    Optional<Agreed> latest =
        answers.stream()
            .map(Received::ticket)
            .filter(since -> since >= agreed.ticket)
            .distinct()
            .sorted(Comparator.reverseOrder())
            .flatMap(since -> decide(answers, since).map(it -> new Agreed(it, since)).stream())
            .findFirst();
    if (latest.isPresent()) {
      agreed = latest.get();
    } else if (agreed.ticket < 0) {
      // A group of another level needs no majority, and one supervisor is enough to serve it.
      agreed =
          new Agreed(
              withRule.isEmpty() ? new AnyReplica(answer.kind().consequence) : new Undecided(), -1);
    } else if (agreed.confirmers instanceof AnyReplica && hasMajorityWithRule(answers)) {
      agreed = new Agreed(new Undecided(), agreed.ticket);
    }
  }

  private boolean hasMajorityWithRule(List<Received> answers) {
    return answers.stream().filter(each -> withRule.contains(each.answer.supervisor())).count()
        >= Ballot.majority(voters);
  }

  /** Those with a rule come first, so that their names are used. */
  private List<Received> onePerSupervisor() {
    Map<String, Received> byId = new TreeMap<>();
    for (Received each : received.values()) {
      byId.merge(each.answer.supervisor(), each, (a, b) -> a.ticket >= b.ticket ? a : b);
    }
    return byId.values().stream().sorted(Comparator.comparing(each -> each.answer.kind())).toList();
  }

  private Optional<Confirmers> decide(List<Received> answers, long since) {
    ServerNames names = new ServerNames();
    Map<String, List<ConfirmationRule>> byMaster = new HashMap<>();
    List<Kind> withoutRule = new ArrayList<>();
    for (Received each : answers) {
      boolean counts = each.ticket >= since && each.answer.votes();
      Optional<AliasedRule> given = ruleOf(each, answers);
      if (given.isPresent()) {
        // Even an answer that does not count tells which addresses belong together.
        ConfirmationRule rule = names.add(given.get(), each.report);
        if (counts) {
          byMaster.computeIfAbsent(names.masterOf(given.get()), any -> new ArrayList<>()).add(rule);
        }
      } else if (counts && lacksRule(each.answer)) {
        withoutRule.add(each.answer.kind());
      }
    }
    if (withoutRule.size() >= Ballot.majority(voters)) {
      return Optional.of(new AnyReplica(withoutRule.get(withoutRule.size() / 2).consequence));
    }
    return byMaster.entrySet().stream()
        .flatMap(same ->
            ConfirmationRule.agreed(bestInformed(same.getValue()), voters)
                .<Confirmers>map(rule ->
                    new Members(rule, same.getKey(), names.byAddress(), rule.set().confirmations()))
                .stream())
        .findFirst();
  }

  /**
   * Whether a supervisor has no rule, rather than one that the proxy cannot learn. A refusal hides
   * the group's level too, so it counts only in a group that is not known to have a rule.
   */
  private boolean lacksRule(RuleAnswer answer) {
    return switch (answer.kind()) {
      case NO_RULE, NO_REPLICA_SET -> true;
      case REFUSED -> withRule.isEmpty();
      case RULE, UNREADABLE -> false;
    };
  }

  /** Any majority will do, so a supervisor that has yet to find the replicas stops no write. */
  private List<ConfirmationRule> bestInformed(List<ConfirmationRule> rules) {
    Map<String, Integer> taken = new HashMap<>();
    List<ConfirmationRule> best = new ArrayList<>();
    rules.sort(Comparator.comparingInt(rule -> -rule.set().members().size()));
    for (ConfirmationRule rule : rules) {
      if (taken.merge(rule.version(), 1, Integer::sum) <= Ballot.majority(voters)) {
        best.add(rule);
      }
    }
    return best;
  }

  /**
   * A redis-sentinel does not say whether the group is lossless, so it has a rule only beside a
   * supervisor that does. It also omits replicas with replica-announced no, which may leave too
   * few.
   */
  private static Optional<AliasedRule> ruleOf(Received one, List<Received> all) {
    if (one.answer.kind() != Kind.NO_REPLICA_SET) {
      return one.answer.rule();
    }
    List<String> servers =
        Stream.concat(Stream.of(one.report.master()), one.report.replicas().keySet().stream())
            .map(HostPort::toString)
            .toList();
    return all.stream()
        .flatMap(each -> each.answer.rule().stream())
        .map(given -> given.rule().set().confirmations())
        .max(Comparator.naturalOrder())
        .filter(k -> servers.size() > k)
        .map(k -> ConfirmationRule.of(Optional.empty(), new ServerSet(servers, k)))
        .map(rule -> new AliasedRule(rule, one.report.master().toString(), Map.of()));
  }
}
