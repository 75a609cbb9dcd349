package io.sentinelha.core.status;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.IgnoredHello;
import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.quorum.Ballot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the current faults of one master's group, each with a remedy, for status and doctor. */
final class FaultFindings {

  /** Supervisors detect a failure up to one ping apart, and then query each other. */
  private static final long AGREEMENT_MILLIS = 2_000;

  /** A failover that works takes a fraction of this. */
  private static final long OVERDUE_MILLIS = 5_000;

  private static final int MAX_LISTED = 5;

  private static final String AWAITS = "master_awaits_replicas:";

  private static final Set<Account.What> ENDS_OF_OWN_ATTEMPT =
      Set.of(Account.What.ABORTED, Account.What.LOST, Account.What.VOTED);

  private final PrimaryView master;
  private final QuorumCheck quorum;
  private final int voters;
  private final long now;
  private final List<Finding> found = new ArrayList<>();

  private FaultFindings(SupervisorView view, PrimaryView master, long now) {
    this.master = master;
    this.voters = view.voters(master);
    this.quorum = view.checkQuorum(master);
    this.now = now;
  }

  static List<Finding> of(SupervisorView view, PrimaryView master, long now) {
    FaultFindings faults = new FaultFindings(view, master, now);
    faults.master();
    master.replicas().forEach(faults::replica);
    master.peers().forEach(faults::peer);
    master.ignoredHellos().forEach(faults::ignored);
    return faults.found;
  }

  private void master() {
    if (isReplaced()) {
      found.add(
          Finding.warning(
              "repointing",
              "replicas are being reconfigured for the new master",
              "wait; a replica that needs a full sync takes longer"));
    } else if (master.node().isDown()) {
      found.add(outage().from(master.node().downSince()));
    } else {
      awaited().or(() -> LosslessFindings.fault(master)).ifPresent(found::add);
      obstacle()
          .ifPresent(
              o ->
                  found.add(
                      new Finding(
                          o.severity(),
                          o.code(),
                          "",
                          "no failover would happen: " + o.text(),
                          -1,
                          o.remedy())));
      if (master.guardUnsatisfied()) {
        found.add(
            Finding.critical(
                "writes-refused",
                "the master refuses writes: too few replicas keep up",
                "bring a replica back, or lower min-replicas-to-write and write-safety with 'sentinel set'"));
      }
    }
  }

  /** The supervisors may never have seen those replicas, so this relies on the master's INFO. */
  private Optional<Finding> awaited() {
    return master
        .node()
        .infoText()
        .lines()
        .filter(line -> line.startsWith(AWAITS))
        .findFirst()
        .map(
            line ->
                Finding.critical(
                    "writes-lost",
                    "the master confirms no write: it came back without data that "
                        + line.substring(AWAITS.length())
                        + " had",
                    "start that replica; if it is not listed here, run REPLICAOF NO ONE on it and"
                        + " monitor it instead. To give up the missing data, run REPLICAOF NO ONE on the"
                        + " master"));
  }

  private boolean isReplaced() {
    return !master.address().equals(master.node().address());
  }

  private Finding outage() {
    String down = "master " + master.node().address() + " is DOWN";
    return obstacle()
        .or(this::disagreement)
        .or(this::failedAttempt)
        .or(this::overdue)
        .map(
            o ->
                Finding.critical(
                    "outage",
                    down + " and cannot be failed over: " + o.text(),
                    "bring the master back, or " + o.remedy()))
        .orElse(
            Finding.critical(
                "failing-over",
                down + "; a failover is under way",
                "wait a moment; 'sentinel events --follow' shows each step"));
  }

  private Optional<Finding> obstacle() {
    String usable = "only " + quorum.usable() + " of the supervisors can vote, ";
    if (!quorum.majority()) {
      return Optional.of(
          Finding.critical(
              "no-majority",
              usable + "which is not a majority",
              "start the missing supervisors; without them only 'sentinel failover' promotes a replica"));
    }
    if (!quorum.quorum()) {
      return Optional.of(
          Finding.critical(
              "no-quorum",
              usable + "and the quorum is " + master.settings().quorum(),
              "start more supervisors, or lower the quorum: sentinel set --all "
                  + master.name()
                  + " quorum "
                  + Math.min(quorum.usable(), Ballot.majority(voters))));
    }
    if (master.promotable() == 0 && master.node().link().isRefusing(now)) {
      return Optional.of(
          Finding.critical(
              "no-replica",
              "the master is running but rejects the supervisors' commands, and no replica"
                  + " is eligible",
              "correct auth-pass, or the error shown in the supervisor's log"));
    }
    if (master.promotable() == 0) {
      return Optional.of(
          master.replicas().isEmpty()
              ? Finding.critical(
                  "no-replica",
                  "no replica is known",
                  "add a replica; the supervisors discover it through the master")
              : Finding.critical(
                  "no-replica",
                  "no replica is eligible" + exclusions(),
                  "repair a replica; 'sentinel what-if --master "
                      + master.name()
                      + "' shows why each is ineligible"));
    }
    return LosslessFindings.obstacle(master)
        .or(() -> master.restraint().filter(r -> r.until() > now).map(this::blocked));
  }

  private String exclusions() {
    return master.replicas().stream()
        .limit(MAX_LISTED)
        .flatMap(
            r -> master.eligibilityOf(r).exclusion().map(why -> r.address() + ": " + why).stream())
        .collect(Collectors.joining("; ", " (", ")"));
  }

  private Finding blocked(Restraint restraint) {
    if (restraint.reason().equals(Restraint.LOGIN_REFUSED)) {
      return Finding.warning(
          "paused",
          restraint.reason(),
          "set the master's password: sentinel set --all " + master.name() + " auth-pass PASSWORD");
    }
    long seconds = (restraint.until() - now) / 1_000;
    if (restraint.reason().equals(Restraint.REPLICAS_RECEIVE_WRITES)) {
      return Finding.warning(
          "paused",
          "postponed for at most another " + seconds + " s (" + restraint.reason() + ")",
          "repair the network between the supervisors and the master; to fail over now and lose"
              + " those writes: sentinel failover "
              + master.name());
    }
    return Finding.warning(
        "paused",
        "blocked for another " + seconds + " s (" + restraint.reason() + ")",
        "wait; 'sentinel resume' ends a pause, 'sentinel failover' promotes a replica now");
  }

  private Optional<Finding> disagreement() {
    if (master.objectivelyDownSince() >= 0 || now - master.node().downSince() < AGREEMENT_MILLIS) {
      return Optional.empty();
    }
    long agreeing = 1 + master.peers().stream().filter(PeerView::saysPrimaryIsDown).count();
    return Optional.of(
        Finding.critical(
            "no-agreement",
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
        .filter(
            moment ->
                moment.what() == Account.What.ABORTED
                    && now - master.node().downSince() >= AGREEMENT_MILLIS)
        .map(moment -> Finding.critical("aborted", moment.details(), "see 'sentinel explain'"));
  }

  /** For causes that only the leader sees, such as a promotion that the replica refuses. */
  private Optional<Finding> overdue() {
    return now - master.node().downSince() < OVERDUE_MILLIS
        ? Optional.empty()
        : Optional.of(
            Finding.critical(
                "overdue",
                "no promotion has succeeded so far",
                "look for a refused command in 'sentinel status' and 'sentinel explain'"));
  }

  private void replica(NodeView replica) {
    Endpoint at = replica.address();
    boolean isStable = !master.node().isDown() && !master.isFailingOver() && replica.infoAt() >= 0;
    if (replica.isDown() && replica.link().isRefusing(now)) {
      found.add(
          Finding.warning(
                  "replica-down",
                  at
                      + " is running but rejects the supervisors' commands; if it is a former master,"
                      + " it still accepts writes",
                  "correct auth-pass, or the error shown in the supervisor's log, or stop that server")
              .about(at)
              .from(replica.downSince()));
    } else if (replica.isDown()) {
      found.add(
          Finding.warning(
                  "replica-down",
                  "replica " + at + " is down",
                  "start it; if it is gone for good: " + removeReplica(at))
              .about(at)
              .from(replica.downSince()));
    } else if (isStable && replica.reportedRole() == Role.PRIMARY) {
      found.add(
          Finding.warning(
                  "second-master",
                  at + " also reports the master role",
                  "stop writing to it: within seconds, or when a pause ends, it becomes a"
                      + " replica and loses those writes. To keep it out of the group: "
                      + removeReplica(at))
              .about(at)
              .from(replica.reportedRoleSince()));
    } else if (isStable && !RoleChecks.follows(master, replica)) {
      long since = replica.linkDownMillis() > 0 ? replica.infoAt() - replica.linkDownMillis() : -1;
      found.add(
          Finding.warning(
                  "replica-unlinked",
                  "replica "
                      + at
                      + " does not replicate from the master"
                      + master
                          .eligibilityOf(replica)
                          .exclusion()
                          .map(why -> ", and cannot be promoted: " + why)
                          .orElse(""),
                  "unless a full sync is running, check its log for a wrong masterauth, a"
                      + " network fault or an exceeded output buffer limit")
              .about(at)
              .from(since));
    }
  }

  private String removeReplica(Endpoint replica) {
    return "sentinel remove-replica " + master.name() + " " + replica;
  }

  private void ignored(IgnoredHello ignored) {
    HelloMessage hello = ignored.hello();
    String remedy =
        ignored.reason() == IgnoredHello.Reason.NOT_A_VOTER
            ? "make that supervisor a member with 'sentinel cluster join', or stop it"
            : "if it belongs to another group, stop what copies the channel "
                + HelloMessage.CHANNEL
                + " between the groups; if that server is this group's master, send 'REPLICAOF "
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
        Finding.warning("hello-ignored", text, remedy).about(hello.from()).from(ignored.since()));
  }

  private void peer(PeerView peer) {
    if (peer.isDown()) {
      found.add(
          Finding.warning(
                  "supervisor-down",
                  "supervisor " + peer.address() + " is down",
                  "start it; if it is gone for good: sentinel remove-supervisor "
                      + master.name()
                      + " "
                      + peer.address())
              .about(peer.address())
              .from(peer.downSince()));
    }
  }
}
