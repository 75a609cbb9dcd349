package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.IgnoredHello;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Finding.Impact;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the current faults of one master's group, each cause before its consequences. */
final class FaultFindings {

  /** Supervisors detect a failure up to one ping apart, and then query each other. */
  private static final long AGREEMENT_MILLIS = 2_000;

  /** A failover that works takes a fraction of this. */
  private static final long OVERDUE_MILLIS = 5_000;

  /** A running supervisor publishes a hello at least twice in this time. */
  static final long HELLO_SILENCE_MILLIS = 9_000;

  private static final Set<Account.What> ENDS_OF_OWN_ATTEMPT =
      Set.of(Account.What.ABORTED, Account.What.LOST, Account.What.VOTED);

  private final MasterFacts facts;
  private final PrimaryView master;
  private final long now;
  private final List<Finding> found = new ArrayList<>();

  private FaultFindings(MasterFacts facts) {
    this.facts = facts;
    this.master = facts.master();
    this.now = facts.now();
  }

  static List<Finding> of(MasterFacts facts) {
    FaultFindings faults = new FaultFindings(facts);
    PrimaryView master = facts.master();
    faults.master();
    Disagreement.of(facts).ifPresent(faults.found::add);
    master.replicas().forEach(r -> ReplicaFindings.of(facts, r).ifPresent(faults.found::add));
    master.peers().forEach(faults::peer);
    master.ignoredHellos().forEach(faults::ignored);
    return faults.found;
  }

  private void master() {
    if (!master.address().equals(master.node().address())) {
      found.add(
          FindingCode.REPOINTING.warning(
              "replicas are being reconfigured for the new master",
              "wait; a replica that needs a full sync takes longer"));
      return;
    }
    Optional<Finding> rejection = Rejections.ofMaster(facts);
    if (master.node().isDown()) {
      found.add(
          outage(
                  rejection.or(() ->
                      WriteFindings.demotedMaster(facts)
                          .filter(any -> !WaitingGroup.awaitsRole(master))))
              .causing(Impact.OUTAGE)
              .from(master.node().downSince()));
      return;
    }
    found.addAll(rejection.map(List::of).orElseGet(() -> WriteFindings.of(facts)));
    LoopbackFindings.ofSidecar(facts).ifPresent(found::add);
    // Without access to the master, missing replicas and peers are only a consequence.
    if (found.stream().noneMatch(finding -> finding.impact() == Impact.FAILOVER)) {
      FailoverObstacles.first(facts)
          .map(obstacle -> obstacle.withText(consequence(obstacle) + obstacle.text()))
          .ifPresent(found::add);
    }
    if (found.stream().noneMatch(finding -> finding.severity() == Finding.Severity.CRITICAL)) {
      unwritableSuccessor().ifPresent(found::add);
    }
  }

  /**
   * Below lossless, a group may be meant to have no spare replica. That is left to {@link
   * SetupFindings}.
   */
  private Optional<Finding> unwritableSuccessor() {
    boolean lacksReplica = SetupFindings.tightGuard(facts).isPresent();
    if (master.isFailingOver() || (lacksReplica && !master.settings().isLossless())) {
      return Optional.empty();
    }
    String remedy =
        lacksReplica
            ? "add a server, and stop no other until then. For a group from 'sentinel init', run"
                + " that again with --hosts NEW_HOST"
            : "repair those replicas, or wait for their sync; stop no other server until then";
    return facts
        .confirmations()
        .refusalAfterFailover()
        .map(why ->
            FindingCode.WRITES_WOULD_FAIL
                .critical(
                    "if the master failed now, clients could not write after the failover: " + why,
                    remedy)
                .causing(Impact.FAILOVER));
  }

  private String consequence(Finding obstacle) {
    if (!FindingCode.NO_REPLICA.is(obstacle) || !FailoverObstacles.hasEligibleReplica(master)) {
      return "no failover would happen: ";
    }
    if (master.settings().isLossless()) {
      return "a failover would wait for a server that has every acknowledged write: ";
    }
    return facts.observed().isRedisSentinel()
        ? "a failover would lose writes: "
        : "a failover would wait "
            + master.settings().maxFailoverDelayMillis() / 1_000
            + " s for the master, and then lose writes: ";
  }

  private Finding outage(Optional<Finding> ofRunningMaster) {
    Optional<Finding> obstacle =
        FailoverObstacles.first(facts)
            .or(this::noAgreement)
            .or(this::failedAttempt)
            .or(this::overdue);
    boolean isEmpty =
        master.node().info().keys().orElse(1) == 0 && !master.node().info().isLoading();
    String running =
        WaitingGroup.awaitsRole(master)
            ? (isEmpty ? " is empty and" : "")
                + " has no role, as after a restart, so it counts as DOWN"
            : " is running, but counts as DOWN";
    String down =
        "master "
            + master.node().address()
            + (master.node().isRunning(facts.now()) ? running : " is DOWN");
    if (obstacle.isEmpty()) {
      return FindingCode.FAILING_OVER.critical(
          ofRunningMaster.map(Finding::text).orElse(down) + "; a failover is under way",
          explain("wait a moment, then see the result with: "));
    }
    if (ofRunningMaster.isEmpty()
        && (WaitingGroup.awaitsRole(master) || WaitingGroup.of(facts).isPresent())) {
      return FindingCode.OUTAGE.causedBy(
          obstacle.get(), down + " and cannot be failed over: " + obstacle.get().text(), "");
    }
    Optional<NodeView> promoted = SecondMasters.promotedByHand(facts);
    if (promoted.isPresent() && ofRunningMaster.isEmpty()) {
      return SecondMasters.outage(facts, promoted.get(), FailoverObstacles.canForce(facts));
    }
    if (ofRunningMaster.isPresent()) {
      Finding cause = ofRunningMaster.get();
      String text = cause.text() + "; it counts as DOWN and cannot be failed over";
      boolean isHeldBack = FindingCode.PAUSED.is(obstacle.get());
      return FindingCode.OUTAGE.causedBy(
          cause, isHeldBack ? text + ": " + obstacle.get().text() : text, "");
    }
    Finding cause = obstacle.get();
    return HostNameHints.ofUnreachable(
        facts,
        master.node().address(),
        FindingCode.OUTAGE.causedBy(
            cause,
            down + " and cannot be failed over: " + cause.text(),
            ifAllHaveMoved()
                + "bring the master back with its data "
                + ReplicaFindings.KEEP_DAMAGED_FILES
                + ", or "));
  }

  /** The supervisors learn addresses only from nodes that they reach. */
  private String ifAllHaveMoved() {
    boolean isAnyReached =
        master.nodes().anyMatch(node -> !node.isDown() || node.isRunning(now))
            || master.peers().stream()
                .anyMatch(peer ->
                    peer.isDown() ? isRunningUnreached(peer, now) : !peer.saysPrimaryIsDown());
    return isAnyReached || master.replicas().isEmpty()
        ? ""
        : "if the servers run at new addresses, send the master's to each replica with REPLICAOF,"
            + " stop all supervisors, put it into their 'sentinel monitor' lines, and start them."
            + " Otherwise ";
  }

  private Remedy explain(String text) {
    return facts.observed().isRedisSentinel()
        ? Remedy.of(text + "the sentinels' logs")
        : Remedy.of(text).then(facts.commands().sentinel("explain"));
  }

  private Optional<Finding> noAgreement() {
    if (master.objectivelyDownSince() >= 0 || now - master.node().downSince() < AGREEMENT_MILLIS) {
      return Optional.empty();
    }
    long agreeing = 1 + master.peers().stream().filter(PeerView::saysPrimaryIsDown).count();
    return Optional.of(
        FindingCode.OUTAGE.critical(
            "only "
                + agreeing
                + " of the supervisors cannot reach it, and the quorum is "
                + master.settings().quorum(),
            "check the network and auth-pass of those that cannot"));
  }

  /** Once another supervisor has tried, only that one knows why it failed. */
  private Optional<Finding> failedAttempt() {
    return master.outage().stream()
        .filter(moment -> ENDS_OF_OWN_ATTEMPT.contains(moment.what()))
        .reduce((earlier, later) -> later)
        .filter(moment ->
            moment.what() == Account.What.ABORTED
                && now - master.node().downSince() >= AGREEMENT_MILLIS)
        .map(moment -> FindingCode.OUTAGE.critical(moment.details(), explain("see why with: ")));
  }

  /** For causes that only the leader sees, such as a promotion that the replica refuses. */
  private Optional<Finding> overdue() {
    return now - master.node().downSince() < OVERDUE_MILLIS
        ? Optional.empty()
        : Optional.of(
            FindingCode.OUTAGE.critical(
                "no promotion has succeeded so far",
                explain("look for a refused command below, or with: ")));
  }

  private void ignored(IgnoredHello ignored) {
    HelloMessage hello = ignored.hello();
    String remedy =
        ignored.reason() == IgnoredHello.Reason.NOT_A_VOTER
            ? "make that supervisor a member with 'sentinel cluster join', or stop it"
            : "if it belongs to another group, stop what copies the channel "
                + HelloMessage.CHANNEL
                + " between the groups, and wait 5 min for this warning to end; if that server is this group's master, send 'REPLICAOF "
                + hello.master().host()
                + " "
                + hello.master().port()
                + "' to "
                + master.address()
                + ", which discards its data";
    String text =
        "supervisor %s names %s as the master, which is ignored: %s"
            .formatted(hello.from(), hello.master(), ignored.reason().text());
    found.add(
        FindingCode.HELLO_IGNORED.warning(text, remedy).about(hello.from()).from(ignored.since()));
  }

  private void peer(PeerView peer) {
    Endpoint at = peer.address();
    if (!peer.isDown()) {
      if (peer.link().isLost(now)) {
        found.add(
            FindingCode.SUPERVISOR_DOWN
                .warning(
                    "supervisor " + at + " cannot be reached", "start it, or repair the network")
                .about(at));
      } else if (peer.abstains()) {
        found.add(
            FindingCode.SUPERVISOR_ABSTAINS
                .warning(
                    "supervisor "
                        + at
                        + (peer.isInTilt()
                            ? " is in tilt mode: it votes, but reports no master as down and leads no failover"
                            : " cannot lead a failover: it cannot save its state, or is in tilt mode"),
                    "see its log")
                .about(at));
      }
      return;
    }
    String refusal = facts.refusal(at);
    Finding finding =
        refusal.isEmpty()
            ? HostNameHints.ofUnreachable(facts, at, unreachable(peer))
            : FindingCode.SUPERVISOR_DOWN.warning(
                "supervisor " + at + " is running but rejects its peers (" + refusal + ")",
                Rejections.remedy(refusal));
    found.add(finding.about(at).from(peer.downSince()));
  }

  private Finding unreachable(PeerView peer) {
    Endpoint at = peer.address();
    if (isRunningUnreached(peer, now)) {
      return FindingCode.SUPERVISOR_DOWN.warning(
          "supervisor "
              + at
              + " is running and publishes hellos, but its peer cannot connect to it",
          ("open port %s between the supervisors' machines, in every firewall and network policy."
                  + " If that is not its address, correct its bind, announce-ip and announce-port")
              .formatted(at.port()));
    }
    return FindingCode.SUPERVISOR_DOWN.warning(
        "supervisor " + at + " is down",
        Remedy.of("start it; if it is gone for good")
            .withLastResort(facts.commands().remove("remove-supervisor", at)));
  }

  /** Whether the hellos of a peer that is marked as down still arrive through the data nodes. */
  static boolean isRunningUnreached(PeerView peer, long now) {
    return peer.isDown()
        && peer.heardAt() > peer.downSince()
        && now - peer.heardAt() < HELLO_SILENCE_MILLIS;
  }
}
