package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.quorum.stock.Obstacle;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds a lossless group of stock servers that stays without a master so as not to lose writes. */
final class WaitingGroup {

  private WaitingGroup() {}

  static Optional<Finding> of(MasterFacts facts) {
    SupervisorView.PrimaryView master = facts.master();
    boolean needsForce =
        !FailoverObstacles.hasEligibleReplica(master)
            && master.replicas().stream()
                .map(master::eligibilityOf)
                .anyMatch(Eligibility::canBeForced);
    return master
        .stock()
        .flatMap(StockView::outage)
        .filter(any -> needsForce)
        .map(wait -> FindingCode.TOO_FEW_SERVERS.critical(wait.text(), remedy(facts, wait)));
  }

  /** Whether the master runs without a role, which only a leader may give it. */
  static boolean awaitsRole(SupervisorView.PrimaryView master) {
    return master.settings().isLossless()
        && master.node().reportedRole() == Role.REPLICA
        && master.node().follows().filter(at -> !at.isReachable()).isPresent();
  }

  private static Remedy remedy(MasterFacts facts, StockView.Wait wait) {
    String servers =
        wait.servers().stream().map(Endpoint::toString).collect(Collectors.joining(" and "));
    String now =
        wait.keptByForce()
            .map(server -> "To keep the data of " + server + " now, erase the other copies, and ")
            .orElse("To promote a server now, and ");
    String lossless =
        switch (wait.obstacle()) {
          case SERVER_MISSING ->
              "start or reconnect %s with %s data, which loses nothing"
                  .formatted(servers, wait.servers().size() == 1 ? "its" : "their");
          case FILE_REWRITE ->
              "wait for the rewrite, which loses nothing; if it fails, free disk space on "
                  + servers;
          case SERVERS_UNKNOWN -> "start a supervisor that knows the group, which loses nothing";
          case NONE_ELIGIBLE ->
              "raise a replica-priority above 0, or change the zone-policy, which loses nothing";
          case LAST_MASTER_UNKNOWN ->
              "start the supervisors that have kept their state, which loses nothing";
          case WRITES_SKIPPED ->
              "if the master has kept running, reconnect it, which loses nothing";
          case COPIES_UNORDERED -> "copy the data directories of " + servers;
        };
    if (!wait.unordered().isEmpty()) {
      String compare =
          (wait.obstacle() == Obstacle.COPIES_UNORDERED ? ". Then" : ". Otherwise")
              + " compare the servers' data, as in 'Choose a server' in the manual's lossless-redis.md";
      return UnorderedCopies.withChoices(
          Remedy.of(lossless + compare), wait.unordered(), facts.commands());
    }
    String loss =
        wait.obstacle() == Obstacle.SERVER_MISSING
            ? "lose the acknowledged writes that are left only on " + servers
            : "perhaps lose acknowledged writes";
    return Remedy.of(lossless + ". " + now + loss)
        .withLastResort(facts.commands().sentinel("failover"));
  }
}
