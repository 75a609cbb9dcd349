package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.ZoneSettings;
import io.sentinelha.core.engine.ZoneSettings.Policy;
import io.sentinelha.quorum.Ballot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds weaknesses in how a group is spread over zones. A group without zones has none. */
final class ZoneFindings {

  private ZoneFindings() {}

  static List<Finding> of(SupervisorView view, PrimaryView primary) {
    List<Finding> found = new ArrayList<>();
    supervisors(view, primary, found);
    nodes(primary, found);
    failback(primary, found);
    return found;
  }

  private static void supervisors(SupervisorView view, PrimaryView primary, List<Finding> found) {
    Map<String, Integer> votersByZone = new TreeMap<>();
    if (view.isVoter(view.myId())) {
      votersByZone.put(view.identity().zone(), 1);
    }
    primary.peers().stream()
        .filter(peer -> view.isVoter(peer.runId()))
        .forEach(peer -> votersByZone.merge(primary.zoneOf(peer.address()), 1, Integer::sum));
    votersByZone.remove("");
    int voters = view.voters(primary);
    int needed = Math.max(Ballot.majority(voters), primary.settings().quorum());
    votersByZone.forEach(
        (zone, count) -> {
          // A zone with one voter is left to the findings about the quorum and the group's size.
          if (count > 1 && voters - count < needed) {
            String text =
                "zone "
                    + zone
                    + " holds "
                    + count
                    + " of "
                    + voters
                    + " supervisors: without it, "
                    + "the others lack the "
                    + needed
                    + " votes that a failover needs";
            String remedy = "spread the supervisors evenly over at least three zones";
            found.add(
                new Finding(Finding.Severity.ADVICE, "zone-majority", zone, text, -1, remedy));
          }
        });
  }

  private static void nodes(PrimaryView primary, List<Finding> found) {
    ZoneSettings settings = primary.settings().zones();
    if (settings.policy() != Policy.NONE || !settings.failbackZone().isEmpty()) {
      addresses(primary)
          .filter(address -> primary.zoneOf(address).isEmpty())
          .forEach(address -> found.add(unknownZone(primary, address)));
    }
    String zone = primary.zoneOf(primary.address());
    List<String> others =
        primary.replicas().stream()
            .filter(replica -> replica.priority() != 0)
            .map(replica -> primary.zoneOf(replica.address()))
            .toList();
    if (zone.isEmpty() || others.isEmpty()) {
      return;
    }
    if (settings.policy() == Policy.REQUIRE) {
      if (!others.contains(zone)) {
        found.add(
            Finding.advice(
                "zone-without-replica",
                "zone-policy is require, but the master's zone "
                    + zone
                    + " has no replica to promote",
                "add a replica there, or: sentinel set --all "
                    + primary.name()
                    + " zone-policy prefer"));
      }
    } else if (others.stream().allMatch(zone::equals)) {
      found.add(
          Finding.advice(
              "one-zone",
              "the master and all replicas that could replace it are in zone " + zone,
              "move a replica to another zone"));
    }
  }

  private static Finding unknownZone(PrimaryView primary, Endpoint address) {
    String listed = primary.settings().zones().options().getOrDefault("node-zones", "");
    return Finding.advice(
            "zone-unknown",
            "the zone of " + address + " is not known, so it counts as being in no zone",
            "set availability-zone on it, or: sentinel set --all %s node-zones %s%s=ZONE"
                .formatted(primary.name(), listed.isEmpty() ? "" : listed + ",", address))
        .about(address);
  }

  private static void failback(PrimaryView primary, List<Finding> found) {
    String zone = primary.settings().zones().failbackZone();
    if (!zone.isEmpty() && addresses(primary).map(primary::zoneOf).noneMatch(zone::equals)) {
      found.add(
          Finding.advice(
              "failback-zone-empty",
              "failback-zone is " + zone + ", but no node is known to be there",
              "add a replica there, or: sentinel set --all "
                  + primary.name()
                  + " failback-zone ZONE"));
    }
  }

  private static Stream<Endpoint> addresses(PrimaryView primary) {
    return Stream.concat(Stream.of(primary.node()), primary.replicas().stream())
        .map(NodeView::address);
  }
}
