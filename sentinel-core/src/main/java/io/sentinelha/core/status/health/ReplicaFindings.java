package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.whatif.Confirmations;
import java.util.Optional;

/** Finds what is wrong with one replica. */
final class ReplicaFindings {

  /** Without a working master, a server's files may be the last copy of the data. */
  static final String KEEP_DAMAGED_FILES =
      "(if its log shows a damaged data file, keep its files, and see the manual's when-something-breaks.md)";

  private ReplicaFindings() {}

  static Optional<Finding> of(MasterFacts facts, NodeView replica) {
    PrimaryView master = facts.master();
    boolean isStable =
        !master.node().isDown() && !master.isFailingOver() && replica.info().receivedAt() >= 0;
    Optional<Finding> otherGroup = LosslessFindings.otherGroup(master, replica);
    Optional<Finding> found = Optional.empty();
    if (isStable
        && facts.confirmations().seemsPaused(replica)
        && Rejections.of(facts, replica).isEmpty()) {
      found =
          Optional.of(
              stalled(facts, replica, "does not answer, and lacks the writes of the last seconds"));
    } else if (replica.isDown()) {
      found = Optional.of(down(facts, replica).from(failingSince(replica)));
    } else if (otherGroup.isPresent()) {
      found = otherGroup;
    } else if (master.leftAlone().containsKey(replica.address())) {
      found = Optional.of(leftAlone(facts, replica, master.leftAlone().get(replica.address())));
    } else if (isStable && replica.reportedRole() == Role.PRIMARY) {
      found =
          Optional.of(SecondMasters.besideMaster(facts, replica).from(replica.reportedRoleSince()));
    } else if (master.node().isDown() && SecondMasters.includes(facts.confirmations(), replica)) {
      // The finding about the outage covers a replica that was promoted.
      found =
          Optional.of(SecondMasters.withoutData(replica))
              .filter(any -> !SecondMasters.promotedByHand(facts).equals(Optional.of(replica)));
    } else if (isStable && facts.confirmations().awaitsSource(replica)) {
      // The finding about the standby's link covers a replica that still has the data.
      found =
          Optional.of(replica)
              .filter(facts.confirmations()::lacksAllData)
              .map(ReplicaFindings::empty);
    } else if (isStable && !RoleChecks.follows(master, replica) && !hasGivenUp(master, replica)) {
      long since =
          replica.info().linkDownMillis() > 0
              ? replica.info().receivedAt() - replica.info().linkDownMillis()
              : -1;
      found = Optional.of(unlinked(facts, replica).from(since));
    } else if (replica.info().isIncomplete()) {
      found =
          Optional.of(
              FindingCode.REPLICA_INCOMPLETE.warning(
                  "replica "
                      + replica.address()
                      + " could not run a command or function library of the master, so it lacks data",
                  "see its log for the command, and replace it with a server that supports it, without its data files"));
    }
    return found
        .map(f -> HostNameHints.ofReplica(facts, replica, f))
        .or(() ->
            facts
                .confirmations()
                .stall(replica)
                .filter(any -> isStable)
                .map(why -> stalled(facts, replica, why)))
        .map(f -> f.about(replica.address()));
  }

  /** A bundled replica ends its link at a command that it lacks, so the link is not the cause. */
  private static boolean hasGivenUp(PrimaryView master, NodeView replica) {
    return replica.info().isIncomplete()
        && replica.follows().equals(Optional.of(master.address()))
        && LoadingProgress.of(replica).isEmpty();
  }

  /** The engine marks every node as down again after a change of master, but keeps its link. */
  private static long failingSince(NodeView replica) {
    return Math.min(replica.downSince(), replica.link().lastValidReply());
  }

  private static Finding empty(NodeView replica) {
    return FindingCode.REPLICA_UNLINKED.warning(
        "replica "
            + replica.address()
            + " is empty, and cannot sync while the standby's link is down",
        "repair the link; until then, restart no other server that would lose its data");
  }

  private static Finding stalled(MasterFacts facts, NodeView replica, String why) {
    String text = "replica " + replica.address() + " is connected, but " + why;
    return Confirmations.cannotSave(replica)
        ? FindingCode.REPLICA_SAVE_FAILED.warning(
            text,
            "free space on its disk, but delete none of its data files; or fix the "
                + "error in its log")
        : FindingCode.REPLICA_BEHIND.warning(
            text,
            Remedy.of(
                    "wait; if this lasts, check its disk, its CPU and its network. To end a forgotten CLIENT PAUSE: ")
                .then(facts.commands().redis(replica.address(), "CLIENT", "UNPAUSE")));
  }

  /** Whether the replica has acknowledged writes since this supervisor marked it as down. */
  static boolean isMisaddressed(PrimaryView master, NodeView replica) {
    Endpoint at = replica.address();

    return replica.isDown()
        && !replica.link().connected()
        && !master.node().isDown()
        && master.node().info().receivedAt() > replica.downSince() + 2_000
        && master.node().info().replication().listed().stream()
            .filter(line -> line.host().equals(at.host()) && line.port() == at.port())
            .anyMatch(line -> line.hasAcknowledgedIn(1));
  }

  private static Finding down(MasterFacts facts, NodeView replica) {
    Endpoint at = replica.address();
    Optional<String> refusal = Rejections.of(facts, replica);
    if (refusal.isPresent()) {
      boolean wasMaster =
          replica.info().receivedAt() >= 0 && replica.reportedRole() == Role.PRIMARY;
      return FindingCode.REPLICA_DOWN.of(
          wasMaster ? Finding.Severity.CRITICAL : Finding.Severity.WARNING,
          "%s is running but rejects the supervisors (%s); if it is a former master, it still accepts writes"
              .formatted(at, refusal.get()),
          Rejections.remedy(facts.refusal(at)));
    }
    if (isMisaddressed(facts.master(), replica)) {
      return FindingCode.REPLICA_DOWN.warning(
          "a replica is connected to the master, but cannot be reached at "
              + at
              + ", the address that it announces",
          "correct its replica-announce-ip and replica-announce-port, or its bind and firewall");
    }
    boolean wasMaster =
        facts
            .observed()
            .lastSwitch()
            .apply(facts.master().name())
            .filter(change -> change.former().equals(at.toString()))
            .isPresent();
    String text = (wasMaster ? "the former master " : "replica ") + at + " is down";
    if (facts.master().node().isDown() || Confirmations.awaitsTerm(facts.master().node())) {
      // Only a working master would show a removed replica to the supervisors again.
      return FindingCode.REPLICA_DOWN.warning(
          text, "start it, so that it can replace the master " + KEEP_DAMAGED_FILES);
    }
    if (facts.master().leftAlone().getOrDefault(at, LeftAlone.UNRELATED) != LeftAlone.UNRELATED) {
      return FindingCode.REPLICA_DOWN.warning(
          text,
          Remedy.of(
                  "start it with its data files. It may have writes that the master lacks, so it"
                      + " is not erased. To give up those writes: ")
              .then(facts.commands().keep(facts.master().address()))
              .then(". If it is gone for good")
              .withLastResort(remove(facts, replica)));
    }
    return FindingCode.REPLICA_DOWN.warning(
        text,
        Remedy.of(
                "start it. If its log shows a damaged data file, move its data files aside first,"
                    + " so that it copies the master's data. If it is gone for good")
            .withLastResort(remove(facts, replica)));
  }

  private static Finding leftAlone(MasterFacts facts, NodeView replica, LeftAlone reason) {
    Endpoint at = replica.address();
    Endpoint master = facts.master().address();
    String text = at + " is not made a replica: " + reason.text();
    if (reason == LeftAlone.IN_MONITOR_LINE) {
      text +=
          "; it has %s keys, and the master %s has %s keys"
              .formatted(keys(replica), master, keys(facts.master().node()));
    }
    if (reason == LeftAlone.SPLIT_OFF) {
      return FindingCode.LEFT_ALONE.warning(text, "wait until the master is healthy or replaced");
    }
    if (facts.master().standby().isStandby() && reason != LeftAlone.UNRELATED) {
      return FindingCode.LEFT_ALONE.warning(
          text,
          Remedy.of(
                  "keep it running, and write nothing to it. To erase it, and keep the head's data: ")
              .then(facts.commands().keep(master))
              .then(". To make it the head, and erase the other copies")
              .withLastResort(facts.commands().keep(at)));
    }
    Optional<String> loopback = loopbackAdvice(at, master);
    Finding.Severity severity = Finding.Severity.WARNING;
    if (SecondMasters.includes(facts.confirmations(), replica)) {
      severity = Finding.Severity.CRITICAL;
      text += "; it runs as a second master";
    }
    if (loopback.isPresent()) {
      return FindingCode.LEFT_ALONE.of(severity, text, loopback.get());
    }
    if (reason == LeftAlone.UNRELATED) {
      // No supervisor erases such a server, not even on an operator's word.
      return FindingCode.LEFT_ALONE.warning(
          text,
          Remedy.of("to erase its data and make it a replica: ")
              .then(replicaOf(facts, at, master))
              .then(". To take it out of the group")
              .withLastResort(remove(facts, replica)));
    }
    Remedy remedy =
        Remedy.of("to keep the master's data, and erase that of " + at + ": ")
            .then(facts.commands().keep(master))
            .then(". To make " + at + " the master, and erase the present master's data")
            .withLastResort(facts.commands().keep(at));
    return FindingCode.LEFT_ALONE.warning(text, remedy).withSeverity(severity);
  }

  private static String keys(NodeView node) {
    return node.info().keys().isPresent()
        ? Long.toString(node.info().keys().getAsLong())
        : "an unknown number of";
  }

  /** Present if a REPLICAOF with the master's address could make the node a replica of itself. */
  private static Optional<String> loopbackAdvice(Endpoint node, Endpoint master) {
    if (!IpLiteral.isLoopback(master.host()) || IpLiteral.isLoopback(node.host())) {
      return Optional.empty();
    }
    return Optional.of(
        ("the master is monitored as %s, which on another machine means that machine. Put an address"
                + " that %s can reach into the 'sentinel monitor' line, and restart the supervisor")
            .formatted(master.host(), node));
  }

  private static ShellCommand replicaOf(MasterFacts facts, Endpoint node, Endpoint master) {
    return facts
        .commands()
        .redis(node, "REPLICAOF", master.host(), Integer.toString(master.port()));
  }

  private static Finding unlinked(MasterFacts facts, NodeView replica) {
    PrimaryView master = facts.master();
    Eligibility eligibility = master.eligibilityOf(replica);
    String text =
        "replica "
            + replica.address()
            + " does not replicate from the master"
            + eligibility
                .exclusion()
                .map(why -> ", and cannot be promoted: " + why)
                .or(() -> eligibility.doubt().map(why -> ", and may lack its data: " + why))
                .orElse("");
    if (StockLosslessFindings.awaitsRole(master, replica)) {
      return FindingCode.REPLICA_UNLINKED.warning(
          "replica "
              + replica.address()
              + " "
              + LoadingProgress.of(replica).orElse("has no role yet"),
          "wait, and send it no REPLICAOF. A majority of the supervisors attaches it when the master has every acknowledged write");
    }
    Endpoint to = master.address();
    Optional<String> loopback = loopbackAdvice(replica.address(), to);
    if (loopback.isPresent() && !replica.info().isLoading()) {
      return FindingCode.REPLICA_UNLINKED.warning(text, loopback.get());
    }
    if (replica.follows().filter(other -> !other.equals(to)).isPresent()) {

      return FindingCode.REPLICA_UNLINKED.warning(
          text,
          Remedy.of(
                  "wait for the supervisors to reconfigure it. To replace its data with "
                      + "the master's now")
              .withCommand(replicaOf(facts, replica.address(), to)));
    }
    Optional<String> progress = LoadingProgress.of(replica);
    if (progress.isPresent()) {
      return FindingCode.REPLICA_UNLINKED.warning(
          "replica " + replica.address() + " " + progress.get(),
          "wait; if it keeps starting over, check its log and the master's");
    }
    if (Confirmations.awaitsTerm(master.node())) {
      return FindingCode.REPLICA_UNLINKED.warning(
          text, "keep it running with its files: it waits for an elected master");
    }
    return FindingCode.REPLICA_UNLINKED.warning(
        text,
        "unless a full sync is running, check its log for a wrong masterauth, a"
            + " network fault or an exceeded output buffer limit");
  }

  private static ShellCommand remove(MasterFacts facts, NodeView replica) {
    return facts.commands().remove("remove-replica", replica.address());
  }
}
