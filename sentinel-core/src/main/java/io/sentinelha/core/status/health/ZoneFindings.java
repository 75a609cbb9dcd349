package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.ZoneSettings;
import io.sentinelha.core.engine.ZoneSettings.Policy;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.quorum.Ballot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds weaknesses in how a group is spread over zones. A group without zones has none. */
final class ZoneFindings {

  private ZoneFindings() {}

  static List<Finding> of(SupervisorView view, PrimaryView master, RemedyCommands commands) {
    List<Finding> found = new ArrayList<>();
    supervisors(view, master, found);
    nodes(master, commands, found);
    failback(master, commands, found);
    return found;
  }

  private static void supervisors(SupervisorView view, PrimaryView master, List<Finding> found) {
    Map<String, Integer> votersByZone = new TreeMap<>();
    if (view.isVoter(view.myId())) {
      votersByZone.put(view.identity().zone(), 1);
    }
    master.peers().stream()
        .filter(peer -> view.isVoter(peer.runId()))
        .forEach(peer -> votersByZone.merge(master.zoneOf(peer.address()), 1, Integer::sum));
    votersByZone.remove("");
    int voters = view.voters(master);
    int needed = Math.max(Ballot.majority(voters), master.settings().quorum());
    votersByZone.forEach((zone, count) -> {
      // A zone with one voter is left to the findings about the quorum and the group's size.
      if (count > 1 && voters - count < needed) {
        String text =
            "zone %s holds %s of %s supervisors: without it, the others lack the %s votes that a failover needs"
                .formatted(zone, count, voters, needed);
        String remedy = "spread the supervisors evenly over at least three zones";
        found.add(FindingCode.ZONE_MAJORITY.advice(text, remedy).about(zone));
      }
    });
  }

  private static void nodes(PrimaryView master, RemedyCommands commands, List<Finding> found) {
    ZoneSettings settings = master.settings().zones();
    if (settings.policy() != Policy.NONE || !settings.failbackZone().isEmpty()) {
      master
          .nodes()
          .map(NodeView::address)
          .filter(address -> master.zoneOf(address).isEmpty())
          .forEach(address -> found.add(unknownZone(master, address, commands)));
    }
    String zone = master.zoneOf(master.address());
    List<String> others =
        master.replicas().stream()
            .filter(replica -> replica.info().priority() != 0)
            .map(replica -> master.zoneOf(replica.address()))
            .toList();
    if (zone.isEmpty() || others.isEmpty()) {
      return;
    }
    if (settings.policy() == Policy.REQUIRE) {
      if (!others.contains(zone)) {
        found.add(
            FindingCode.ZONE_WITHOUT_REPLICA.advice(
                "zone-policy is require, but the master's zone "
                    + zone
                    + " has no replica to promote",
                Remedy.of("add a replica there, or")
                    .withCommand(commands.set("zone-policy", "prefer"))));
      }
    } else if (others.stream().allMatch(zone::equals)) {
      found.add(
          FindingCode.ONE_ZONE.advice(
              "the master and all replicas that could replace it are in zone " + zone,
              "move a replica to another zone"));
    }
  }

  private static Finding unknownZone(
      PrimaryView master, Endpoint address, RemedyCommands commands) {
    String listed = master.settings().zones().options().getOrDefault("node-zones", "");
    return FindingCode.ZONE_UNKNOWN
        .advice(
            "the zone of " + address + " is not known, so it counts as being in no zone",
            Remedy.of("set availability-zone on it, or name its ZONE in: ")
                .then(
                    commands.set(
                        "node-zones", (listed.isEmpty() ? "" : listed + ",") + address + "=ZONE")))
        .about(address);
  }

  private static void failback(PrimaryView master, RemedyCommands commands, List<Finding> found) {
    String zone = master.settings().zones().failbackZone();
    if (!zone.isEmpty() && master.nodes().noneMatch(n -> master.zoneOf(n.address()).equals(zone))) {
      found.add(
          FindingCode.FAILBACK_ZONE_EMPTY.advice(
              "failback-zone is " + zone + ", but no node is known to be there",
              Remedy.of("add a replica there, or name another ZONE in: ")
                  .then(commands.set("failback-zone", "ZONE"))));
    }
  }
}
