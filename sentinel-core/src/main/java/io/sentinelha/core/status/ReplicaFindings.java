package io.sentinelha.core.status;

import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.time.Duration;
import java.util.Optional;

/** Finds what is wrong with one replica. */
final class ReplicaFindings {

  private ReplicaFindings() {}

  static Optional<Finding> of(MasterFacts facts, NodeView replica) {
    PrimaryView master = facts.master();
    boolean isStable = !master.node().isDown() && !master.isFailingOver() && replica.infoAt() >= 0;
    Optional<Finding> found = Optional.empty();
    if (replica.isDown()) {
      found = Optional.of(down(facts, replica).from(replica.downSince()));
    } else if (master.leftAlone().containsKey(replica.address())) {
      found = Optional.of(leftAlone(facts, replica, master.leftAlone().get(replica.address())));
    } else if (isStable && replica.reportedRole() == Role.PRIMARY) {
      found = Optional.of(secondMaster(facts, replica).from(replica.reportedRoleSince()));
    } else if (isStable && !RoleChecks.follows(master, replica)) {
      long since = replica.linkDownMillis() > 0 ? replica.infoAt() - replica.linkDownMillis() : -1;
      found = Optional.of(unlinked(facts, replica).from(since));
    } else if (replica.isIncomplete()) {
      found =
          Optional.of(
              Finding.warning(
                  "replica-incomplete",
                  "replica "
                      + replica.address()
                      + " could not run a command or function library of the master, so it lacks data",
                  "see its log for the command, and replace it with a server that supports it"));
    }
    return found.map(f -> HostNameHints.ofReplica(facts, replica, f).about(replica.address()));
  }

  /** Whether the replica has acknowledged writes since this supervisor marked it as down. */
  static boolean isMisaddressed(PrimaryView master, NodeView replica) {
    Endpoint at = replica.address();
    String line = "ip=" + at.host() + ",port=" + at.port() + ",state=online";
    return replica.isDown()
        && !replica.link().connected()
        && !master.node().isDown()
        && master.node().infoAt() > replica.downSince() + 2_000
        && master
            .node()
            .infoText()
            .lines()
            .anyMatch(l -> l.contains(line) && l.matches(".*,lag=[01](,.*)?"));
  }

  private static Finding down(MasterFacts facts, NodeView replica) {
    Endpoint at = replica.address();
    Optional<String> refusal = Rejections.of(facts, replica);
    if (refusal.isPresent()) {
      return Finding.warning(
          "replica-down",
          "%s is running but rejects the supervisors (%s); if it is a former master, it still accepts writes"
              .formatted(at, refusal.get()),
          Rejections.remedy(refusal.get()));
    }
    if (isMisaddressed(facts.master(), replica)) {
      return Finding.warning(
          "replica-down",
          "a replica is connected to the master, but cannot be reached at "
              + at
              + ", the address that it announces",
          "correct its replica-announce-ip and replica-announce-port, or its bind and firewall");
    }
    String past =
        facts
            .observed()
            .lastSwitch()
            .apply(facts.master().name())
            .filter(change -> change.former().equals(at.toString()))
            .map(change -> "; it was the master until the failover " + ago(change.age()))
            .orElse("");
    String text = "replica " + at + " is down" + past;
    if (facts.master().node().isDown()) {
      // Only a working master would show a removed replica to the supervisors again.
      return Finding.warning("replica-down", text, "start it, so that it can replace the master");
    }
    return Finding.warning("replica-down", text, "start it; if it is gone for good")
        .withCommand(remove(facts, replica));
  }

  private static String ago(Duration age) {
    if (age.toMinutes() < 2) {
      return Math.max(0, age.toSeconds()) + " s ago";
    }
    return age.toHours() < 2 ? age.toMinutes() + " min ago" : age.toHours() + " h ago";
  }

  private static Finding leftAlone(MasterFacts facts, NodeView replica, LeftAlone reason) {
    Endpoint at = replica.address();
    Endpoint master = facts.master().address();
    String text = at + " is not made a replica: " + reason.text();
    String discard = "to erase its data and make it a replica: " + replicaOf(facts, at, master);
    return reason == LeftAlone.UNRELATED
        ? Finding.warning("left-alone", text, discard + ". To take it out of the group")
            .withCommand(remove(facts, replica))
        : Finding.warning(
                "left-alone",
                text,
                discard + ". To make it the master, and erase the present master's data")
            .withCommand(replicaOf(facts, master, at));
  }

  private static String replicaOf(MasterFacts facts, Endpoint node, Endpoint master) {
    return facts
        .commands()
        .redis(node, "REPLICAOF " + RemedyCommands.quote(master.host()) + " " + master.port());
  }

  private static Finding secondMaster(MasterFacts facts, NodeView replica) {
    return Finding.warning(
            "second-master",
            replica.address() + " also reports the master role",
            "stop writing to it: within seconds, or when a pause ends, it becomes a"
                + " replica and loses those writes. To keep it out of the group")
        .withCommand(remove(facts, replica));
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
    Endpoint to = master.address();
    if (replica.follows().filter(other -> !other.equals(to)).isPresent()) {

      return Finding.warning(
              "replica-unlinked", text, "wait for the supervisors to reconfigure it, or run")
          .withCommand(replicaOf(facts, replica.address(), to));
    }
    return Finding.warning(
        "replica-unlinked",
        text,
        "unless a full sync is running, check its log for a wrong masterauth, a"
            + " network fault or an exceeded output buffer limit");
  }

  private static String remove(MasterFacts facts, NodeView replica) {
    return facts
        .commands()
        .sentinel("remove-replica", RemedyCommands.quote(replica.address().toString()));
  }
}
