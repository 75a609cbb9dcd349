package io.sentinelha.core.status;

import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.quorum.Ballot;
import java.util.ArrayList;
import java.util.List;

/** Finds weaknesses in a group's quorum, replicas and guard that would matter in a failure. */
final class WeakSpots {

  private static final int FEWEST_SUPERVISORS = 3;

  private WeakSpots() {}

  static List<Finding> of(PrimaryView primary, int voters) {
    List<Finding> found = new ArrayList<>();
    votes(primary, voters, found);
    replicas(primary, found);
    guard(primary, found);
    found.addAll(LosslessFindings.weakSpots(primary));
    return found;
  }

  private static void votes(PrimaryView primary, int voters, List<Finding> found) {
    int quorum = primary.settings().quorum();
    String toMajority =
        "sentinel set --all " + primary.name() + " quorum " + Ballot.majority(voters);
    if (voters < FEWEST_SUPERVISORS) {
      found.add(
          Finding.advice(
              "few-supervisors",
              "with fewer than three supervisors, losing one disables automatic failover",
              "run three supervisors on three machines"));
    } else if (quorum > Ballot.majority(voters)) {
      found.add(
          Finding.advice(
              "quorum-high",
              "the quorum "
                  + quorum
                  + " is above the majority of "
                  + voters
                  + " supervisors, so fewer supervisor failures are tolerated",
              toMajority));
    } else if (quorum == 1) {
      found.add(
          Finding.advice(
              "quorum-low",
              "with quorum 1, one supervisor with a bad network can fail over a healthy master",
              toMajority));
    }
  }

  private static void replicas(PrimaryView primary, List<Finding> found) {
    List<NodeView> eligible = primary.replicas().stream().filter(r -> r.priority() != 0).toList();
    if (eligible.isEmpty() && !primary.replicas().isEmpty()) {
      found.add(
          Finding.advice(
              "priorities-zero",
              "every replica has priority 0, so none is ever promoted",
              "CONFIG SET replica-priority 100 on one of them"));
    }
    // Bundled servers copy the last writes from such a replica.
    if (primary.settings().isLossless()
        && eligible.size() < primary.replicas().size()
        && LosslessFindings.report(primary.node()).isEmpty()) {
      found.add(
          Finding.advice(
              "priority-0-confirms",
              "a replica of priority 0 confirms writes: if it alone has the last write,"
                  + " nobody is promoted",
              "CONFIG SET replica-priority 1000 on it; with lossless, the offset outranks"
                  + " the priority"));
    }
    boolean priorityDecides = !primary.settings().offsetFirst() && !primary.settings().isLossless();
    if (priorityDecides && eligible.stream().map(NodeView::priority).distinct().count() > 1) {
      found.add(
          Finding.advice(
              "priorities-differ",
              "priorities differ: within priority-max-lag, the preferred replica is promoted even if another has more writes",
              "if writes matter more: sentinel set --all "
                  + primary.name()
                  + " promotion-order offset"));
    }
    String host = primary.address().host();
    if (!eligible.isEmpty()
        && eligible.stream().allMatch(r -> r.address().host().equalsIgnoreCase(host))) {
      found.add(
          Finding.advice(
              "one-host",
              "the master and all replicas that could replace it are on " + host,
              "move a replica to another machine"));
    }
  }

  private static void guard(PrimaryView primary, List<Finding> found) {
    Guard guard = primary.settings().enforcedGuard();
    int replicas = primary.replicas().size();
    long downAfter = primary.settings().downAfterMillis();
    if (!guard.isOn()) {
      if (replicas > 1 && primary.node().goodReplicas() < 0) {
        found.add(
            Finding.advice(
                "no-guard",
                "a partitioned master keeps accepting writes, which a failover then discards",
                "sentinel set --all " + primary.name() + " write-safety guarded"));
      }
      return;
    }
    if (guard.minReplicas() >= replicas) {
      found.add(
          Finding.advice(
              "guard-tight",
              "the guard needs "
                  + guard.minReplicas()
                  + " of "
                  + replicas
                  + " replicas: after a failover the new master refuses writes",
              "add a replica, or lower min-replicas-to-write"));
    }
    if (!guard.isSynchronous() && guard.maxLagSeconds() * 1_000L > downAfter) {
      found.add(
          Finding.advice(
              "guard-window",
              "a partitioned master accepts writes for "
                  + guard.maxLagSeconds()
                  + " s, but is replaced after "
                  + downAfter
                  + " ms",
              "lower min-replicas-max-lag, or raise down-after-milliseconds"));
    }
  }
}
