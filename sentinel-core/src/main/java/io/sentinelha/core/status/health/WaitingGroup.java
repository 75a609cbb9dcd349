package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds a lossless group of stock servers that stays without a master so as not to lose writes. */
final class WaitingGroup {

  private WaitingGroup() {}

  static Optional<Finding> of(MasterFacts facts) {
    SupervisorView.PrimaryView master = facts.master();
    if (!master.settings().isLossless()
        || !master.node().isDown()
        || master.rememberedView().isPresent()
        || master.nodes().allMatch(node -> LosslessFindings.report(node).isPresent())
        || FailoverObstacles.hasEligibleReplica(master)) {
      return Optional.empty();
    }
    // The engine gives the group's reason to every replica that an operator could promote.
    return master.replicas().stream()
        .map(master::eligibilityOf)
        .filter(Eligibility::canBeForced)
        .flatMap(replica -> replica.exclusion().stream())
        .findFirst()
        .map(why -> FindingCode.TOO_FEW_SERVERS.critical(why, remedy(facts)));
  }

  /** Whether the master runs without a role, which only a leader may give it. */
  static boolean awaitsRole(SupervisorView.PrimaryView master) {
    return master.settings().isLossless()
        && master.node().reportedRole() == Role.REPLICA
        && master.node().follows().filter(at -> !at.isReachable()).isPresent();
  }

  private static Remedy remedy(MasterFacts facts) {
    String missing =
        facts
            .master()
            .nodes()
            .filter(node -> !node.isRunning(facts.now()) || node.isLoading())
            .map(node -> node.address().toString())
            .collect(Collectors.joining(" and "));
    String text =
        missing.isEmpty()
            ? "if a replica-priority of 0 or the zone-policy excludes the server with the most data, change it. To promote another one, and lose the acknowledged writes that it lacks"
            : "start or reconnect "
                + missing
                + ", and erase no disk. To promote a server now, and lose the acknowledged writes that are left only on "
                + missing;
    return Remedy.of(text).withLastResort(facts.commands().sentinel("failover"));
  }
}
