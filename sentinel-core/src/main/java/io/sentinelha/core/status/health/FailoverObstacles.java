package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.RestraintKind;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Finding.Impact;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.RoughDuration;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.Responsiveness;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.view.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the first reason why an automatic failover of a master would not work. */
record FailoverObstacles(
    MasterFacts facts, SupervisorView view, PrimaryView master, RemedyCommands commands) {

  private static final int MAX_LISTED = 5;

  static Optional<Finding> first(MasterFacts facts) {
    return new FailoverObstacles(facts, facts.view(), facts.master(), facts.commands()).find();
  }

  /** Whether SENTINEL FAILOVER would be carried out. */
  static boolean canForce(MasterFacts facts) {
    return facts.votes().majority()
        || new FailoverObstacles(facts, facts.view(), facts.master(), facts.commands())
            .canForceAlone();
  }

  private Optional<Finding> find() {
    return neverReached()
        .or(this::votes)
        .or(() -> WaitingGroup.of(facts))
        .or(this::replicas)
        .or(() -> LosslessFindings.obstacle(master))
        .or(this::permission)
        .or(() -> master.restraint().filter(r -> r.until() > facts.now()).map(this::blocked))
        .map(finding -> finding.causing(Impact.FAILOVER));
  }

  /** Replicas and supervisors are found through the master, so their absence is a consequence. */
  private Optional<Finding> neverReached() {
    if (master.node().info().receivedAt() >= 0 || !master.replicas().isEmpty()) {
      return Optional.empty();
    }
    String refusal = facts.refusal(master.node().address());
    return Optional.of(
        FindingCode.NO_REPLICA.critical(
            "no replica is known, because the master has not answered this "
                + "supervisor's INFO yet",
            refusal.isEmpty()
                ? "check the address in 'sentinel monitor', and the firewall. If another "
                    + "server has become the master, name that one"
                : Rejections.remedy(refusal)));
  }

  private Optional<Finding> votes() {
    QuorumCheck check = facts.votes();
    if (check.majority() && check.quorum()) {
      return Optional.empty();
    }
    Optional<Finding> cluster =
        facts.observed().findings().stream().filter(FindingCode.NO_CLUSTER::is).findFirst();
    if (cluster.isPresent()) {
      return cluster.map(
          c -> FindingCode.NO_MAJORITY.causedBy(c, "this supervisor " + c.text(), ""));
    }
    String usable = "only " + check.usable() + " of the supervisors could lead a failover, ";
    if (check.majority()) {
      return Optional.of(
          noQuorum(usable + "and the quorum is " + master.settings().quorum() + nonVoters()));
    }
    boolean isAnyAbstaining =
        view.savingFails() || master.peers().stream().anyMatch(p -> !p.isDown() && !p.votes());
    String text = usable + "which is not a majority" + nonVoters();
    String remedy =
        isAnyAbstaining
            ? "repair the supervisors that cannot vote; their logs name the cause"
            : missingSupervisors();
    return Optional.of(orForced(FindingCode.NO_MAJORITY.critical(text, remedy)));
  }

  private String missingSupervisors() {
    List<PeerView> down = master.peers().stream().filter(PeerView::isDown).toList();
    boolean areAllRunning =
        !down.isEmpty()
            && down.stream()
                .allMatch(peer ->
                    FaultFindings.isRunningUnreached(peer, facts.now())
                        || !facts.refusal(peer.address()).isEmpty());
    return areAllRunning
        ? "repair the network or the login between the supervisors, which are all running"
        : "start or repair the missing supervisors, or the network to them";
  }

  /** A lower quorum is advised only down to a majority of three or more, which is still safe. */
  private Finding noQuorum(String text) {
    int voters = view.voters(master);
    if (view.tiltSince() >= 0 || master.peers().stream().anyMatch(PeerView::isInTilt)) {
      return FindingCode.NO_QUORUM.critical(text, "wait until tilt mode ends");
    }
    String remedy = missingSupervisors();
    if (voters < master.settings().quorum()) {
      String refusal = facts.refusal(master.node().address());
      if (!refusal.isEmpty()) {
        String cause =
            "the master refuses a command ("
                + refusal
                + "), so the supervisors may not find each other: ";
        return FindingCode.NO_QUORUM.critical(cause + text, Rejections.remedy(refusal));
      }
      if (!master.ignoredHellos().isEmpty()) {
        String cause = "other supervisors name another master, so they are not counted: ";
        return FindingCode.NO_QUORUM.critical(
            cause + text, "name the same master in 'sentinel monitor' on every supervisor");
      }
      remedy =
          "start the other supervisors. If they run, check that they monitor this"
              + " master under the"
              + " same name and can reach it: they find each other through it";
    }
    return voters >= SetupFindings.MIN_SUPERVISORS
        ? FindingCode.NO_QUORUM.critical(
            text,
            Remedy.of(remedy + ". To let a majority of the " + voters + " decide")
                .withCommand(commands.set("quorum", Ballot.majority(voters))))
        : orForced(FindingCode.NO_QUORUM.critical(text, remedy));
  }

  private Finding orForced(Finding finding) {
    return canBeForced() && canForceAlone()
        ? Remedy.of(finding)
            .then(
                ". To promote a replica without a vote, and lose the writes that it lacks,"
                    + " also those that the master may still take behind a partition")
            .withLastResort(commands.sentinel("failover"))
            .replacingThatOf(finding)
        : finding;
  }

  /** Whether the engine would carry out a forced failover without votes. */
  private boolean canForceAlone() {
    return view.canVote()
        && view.isVoter(view.myId())
        && !master.settings().isLossless()
        && master.settings().standbyLink().isEmpty()
        && master.standby().kind().takesWrites()
        && LosslessFindings.report(master.node()).flatMap(Report::view).isEmpty();
  }

  private String nonVoters() {
    List<String> reasons = new ArrayList<>();
    if (!view.canVote()) {
      reasons.add("this one " + (view.savingFails() ? "cannot save its state" : "is in tilt mode"));
    }
    for (PeerView peer : master.peers()) {
      if (peer.isDown() && !facts.refusal(peer.address()).isEmpty()) {
        reasons.add(peer.address() + " rejects this one");
      } else if (FaultFindings.isRunningUnreached(peer, facts.now())) {
        reasons.add(peer.address() + " is running but unreachable");
      } else if (peer.isDown()) {
        reasons.add(peer.address() + " is down");
      } else if (!Responsiveness.answers(peer, master, facts.now())) {
        reasons.add(peer.address() + " does not answer");
      } else if (peer.isInTilt()) {
        reasons.add(peer.address() + " is in tilt mode");
      } else if (peer.abstains()) {
        reasons.add(peer.address() + " cannot save its state or is in tilt mode");
      } else if (!view.isVoter(peer.runId())) {
        reasons.add(peer.address() + " is not a cluster member");
      }
    }
    return listed(reasons.stream());
  }

  private Optional<Finding> replicas() {
    // In an outage, the engine's own wait is what keeps an eligible replica from being promoted.
    if (master.promotable() > 0 || (master.node().isDown() && hasEligibleReplica(master))) {
      return Optional.empty();
    }
    if (master.replicas().isEmpty()) {
      return Optional.of(noneKnown());
    }
    String text =
        (hasEligibleReplica(master)
                ? "no replica has all of the master's data"
                : "no replica is eligible")
            + listed(
                master.replicas().stream()
                    .flatMap(r -> exclusion(r).map(why -> r.address() + ": " + why).stream()));
    if (canBeForced()) {
      return Optional.of(
          FindingCode.NO_REPLICA.critical(
              text,
              Remedy.of("promote a replica regardless, and lose the writes that it lacks")
                  .withLastResort(commands.sentinel("failover"))));
    }
    Optional<NodeView> excludedByPriority =
        master.replicas().stream().filter(r -> !r.isDown() && r.info().priority() == 0).findFirst();
    if (excludedByPriority.isPresent()) {
      return Optional.of(
          FindingCode.NO_REPLICA.critical(
              text,
              Remedy.of("allow a replica to be promoted")
                  .withCommand(
                      commands.redis(
                          excludedByPriority.get().address(),
                          "CONFIG",
                          "SET",
                          "replica-priority",
                          "100"))));
    }
    Remedy remedy =
        master.replicas().stream()
            .flatMap(replica -> ReplicaFindings.of(facts, replica).stream())
            .filter(finding -> finding.command().isEmpty())
            .map(finding -> Remedy.of(finding).after("repair " + finding.subject() + ": "))
            .findFirst()
            .orElse(Remedy.of("start or repair a replica"));
    return Optional.of(FindingCode.NO_REPLICA.critical(text, remedy));
  }

  static boolean hasEligibleReplica(PrimaryView master) {
    return master.replicas().stream().anyMatch(r -> master.eligibilityOf(r).exclusion().isEmpty());
  }

  private boolean canBeForced() {
    return master.node().isDown()
        && master.replicas().stream().anyMatch(r -> master.eligibilityOf(r).canBeForced());
  }

  private Optional<String> exclusion(NodeView replica) {
    return Rejections.of(facts, replica)
        .map(refusal -> "rejects the supervisors with " + refusal)
        .or(() ->
            Optional.of("connected to the master, but unreachable at this address")
                .filter(any -> ReplicaFindings.isMisaddressed(master, replica)))
        .or(() -> master.eligibilityOf(replica).obstacle());
  }

  private Finding noneKnown() {
    List<Endpoint> attached = master.node().info().replication().attached().all();
    if (attached.isEmpty() && (master.node().isDown() || Confirmations.awaitsTerm(master.node()))) {
      // A new replica would copy a master that may have lost the group's data.
      return FindingCode.NO_REPLICA.critical(
          "no replica is known",
          "start the group's replicas. If the group has had data, they must have "
              + "it: add no empty one now. If they run already, remove the master from every"
              + " supervisor, and monitor one of them instead");
    }
    return attached.isEmpty()
        ? FindingCode.NO_REPLICA.critical(
            "no replica is known", "add a replica; the supervisors discover it through the master")
        : FindingCode.NO_REPLICA.critical(
            "the master's replica announces "
                + attached.get(0)
                + ", which the supervisors cannot use",
            "correct its replica-announce-ip; a host name must resolve, and needs 'sentinel"
                + " resolve-hostnames yes'");
  }

  private Optional<Finding> permission() {
    List<Endpoint> eligible =
        master.replicas().stream()
            .filter(replica -> master.eligibilityOf(replica).exclusion().isEmpty())
            .map(NodeView::address)
            .toList();
    if (eligible.isEmpty()
        || !eligible.stream().map(facts::refusal).allMatch(Rejections::concernsPromotion)) {
      return Optional.empty();
    }
    String refusal = facts.refusal(eligible.get(0));
    boolean isDenied = refusal.contains("NOPERM");
    Finding finding =
        FindingCode.PROMOTION_REFUSED.critical(
            "every eligible replica would refuse its promotion (" + refusal + ")",
            isDenied ? "grant the supervisors' user that permission" : Rejections.remedy(refusal));
    if (!isDenied) {
      return Optional.of(finding);
    }
    String user = master.settings().auth().user().orElse("default");
    return Optional.of(
        Remedy.of(finding)
            .withCommand(
                eligible.stream()
                    .map(replica -> commands.redis(replica, "ACL", "SETUSER", user, "+slaveof"))
                    .toArray(ShellCommand[]::new))
            .replacingThatOf(finding));
  }

  private Finding blocked(Restraint restraint) {
    RestraintKind kind = restraint.kind();
    String text = "%s (%s)".formatted(duration(restraint), restraint.reason());
    if (kind == RestraintKind.LOGIN_REFUSED) {
      return FindingCode.PAUSED.warning(
          text,
          Remedy.of("put its password in MASTER_PASSWORD, and run")
              .withCommand(commands.setPassword()));
    }
    String remedy;
    if (restraint.isPause()) {
      remedy = "end the pause";
    } else if (!master.node().isDown()) {
      return FindingCode.PAUSED.warning(text, "wait");
    } else if (restraint.isProtective() && !UnorderedCopies.of(master).isEmpty()) {
      return FindingCode.PAUSED.warning(
          text,
          UnorderedCopies.withChoices(
              Remedy.of(
                  "start the master with its data, or compare the replicas' data as in the manual's"
                      + " when-something-breaks.md, because nothing shows which has the last writes"),
              UnorderedCopies.of(master),
              commands));
    } else if (kind == RestraintKind.REPLICAS_RECEIVE_WRITES) {
      remedy =
          "repair the network between the supervisors and the master. To fail over now and lose those writes";
    } else {
      remedy =
          restraint.isProtective()
              ? "wait, or promote a replica now and lose what it lacks"
              : "wait, or promote a replica now and lose the master's last writes";
    }
    Remedy advice = Remedy.of(remedy);
    ShellCommand command = commands.sentinel(restraint.subcommand());
    return FindingCode.PAUSED.warning(
        text, restraint.isPause() ? advice.withCommand(command) : advice.withLastResort(command));
  }

  private String duration(Restraint restraint) {
    if (!restraint.expires()) {
      return "postponed while the master takes writes";
    }
    return (restraint.isProtective() ? "postponed for at most another " : "blocked for another ")
        + RoughDuration.of(restraint.until() - facts.now());
  }

  private static String listed(Stream<String> reasons) {
    String all = reasons.limit(MAX_LISTED).collect(Collectors.joining("; "));
    return all.isEmpty() ? "" : " (" + all + ")";
  }
}
