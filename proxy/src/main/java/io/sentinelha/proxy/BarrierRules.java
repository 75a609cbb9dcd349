package io.sentinelha.proxy;

import io.sentinelha.proxy.config.MasterSection;
import io.sentinelha.proxy.routing.Confirmers;
import io.sentinelha.proxy.routing.Confirmers.AnyReplica;
import io.sentinelha.proxy.routing.Confirmers.Members;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.proxy.routing.RuleAgreement;
import io.sentinelha.proxy.routing.RuleAnswer;
import io.sentinelha.proxy.routing.SupervisorReport;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds one master's {@link RuleAgreement} on the control thread, and lets the barriers of all
 * threads read the result.
 */
final class BarrierRules {
  private static final Logger log = LoggerFactory.getLogger(BarrierRules.class);

  private final MasterSection section;
  private final Runnable changed;
  private final RuleAgreement agreement;
  private final AtomicLong tickets = new AtomicLong();
  private volatile RuleAgreement.Agreed agreed;
  private String logged = "";

  BarrierRules(MasterSection section, Runnable changed) {
    this.section = section;
    this.changed = changed;
    this.agreement = new RuleAgreement(section.supervisors().size());
    this.agreed = agreement.agreed();
  }

  /** For a connection whose name the master has just accepted. */
  long drawTicket() {
    return tickets.incrementAndGet();
  }

  /** For a question that is about to be sent. */
  long latestTicket() {
    return tickets.get();
  }

  Confirmers forConnection(long ticket) {
    return agreed.forConnection(ticket);
  }

  /** Whether a connection waits for the supervisors' answers. */
  boolean isAwaited() {
    return agreed.ticket() < tickets.get() && whyAnyReplicaCounts().isEmpty();
  }

  Optional<String> whyAnyReplicaCounts() {
    return agreed.confirmers() instanceof AnyReplica any
        ? Optional.of(any.why())
        : Optional.empty();
  }

  /**
   * Whether writes need a confirmation. Unless wait-replicas says so, they do until the supervisors
   * have shown that the group is no lossless group of Redis or Valkey.
   */
  boolean waits() {
    return section.waitReplicas.isDefault()
        ? !(agreed.confirmers() instanceof AnyReplica)
        : section.waitReplicas.value() > 0;
  }

  /** The larger of wait-replicas and the supervisors' k. */
  long confirmations() {
    return Math.max(Math.max(1, section.waitReplicas.value()), agreed.confirmers().confirmations());
  }

  void onAnswer(HostPort from, long ticket, RuleAnswer answer, SupervisorReport report) {
    agreement.onAnswer(from, ticket, answer, report);
    if (!agreement.agreed().equals(agreed)) {
      agreed = agreement.agreed();
      changed.run();
      logChange();
    }
  }

  void onLost(HostPort supervisor) {
    agreement.onLost(supervisor);
  }

  private void logChange() {
    String who =
        agreed.confirmers() instanceof Members members
            ? confirmations() + " of the replica set " + members.rule().set().members()
            : whyAnyReplicaCounts().map(why -> "any replica, because " + why).orElse(logged);
    if (waits() && !who.equals(logged)) {
      logged = who;
      log.info("The proxy has writes to {} confirmed by {}", section.name, who);
    }
  }
}
