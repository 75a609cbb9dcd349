package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.quorum.Ballot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds weaknesses in a group's quorum, replicas and guard that would matter in a failure. */
final class SetupFindings {

  static final int MIN_SUPERVISORS = 3;

  private SetupFindings() {}

  static List<Finding> of(PrimaryView master, int voters, RemedyCommands commands) {
    List<Finding> found = new ArrayList<>();
    votes(master, voters, commands, found);
    replicas(master, commands, found);
    guard(master, commands, found);
    found.addAll(LosslessFindings.weakSpots(master));
    return found;
  }

  private static void votes(
      PrimaryView master, int voters, RemedyCommands commands, List<Finding> found) {
    int quorum = master.settings().quorum();
    ShellCommand toMajority = commands.set("quorum", Ballot.majority(voters));
    if (voters < MIN_SUPERVISORS) {
      found.add(
          FindingCode.FEW_SUPERVISORS.advice(
              "with fewer than three supervisors, losing one disables automatic failover",
              "run three supervisors on three machines"));
    } else if (quorum > Ballot.majority(voters)) {
      found.add(
          FindingCode.QUORUM_HIGH.advice(
              "the quorum "
                  + quorum
                  + " is above the majority of "
                  + voters
                  + " supervisors, so fewer supervisor failures are tolerated",
              Remedy.of("").withCommand(toMajority)));
    } else if (quorum == 1) {
      found.add(
          FindingCode.QUORUM_LOW.advice(
              "with quorum 1, one supervisor with a bad network can fail over a healthy master",
              Remedy.of("").withCommand(toMajority)));
    }
  }

  private static void replicas(PrimaryView master, RemedyCommands commands, List<Finding> found) {
    List<NodeView> eligible =
        master.replicas().stream().filter(r -> r.info().priority() != 0).toList();
    if (eligible.isEmpty() && !master.replicas().isEmpty()) {
      found.add(
          FindingCode.PRIORITIES_ZERO.advice(
              "every replica has priority 0, so none is ever promoted",
              Remedy.of("")
                  .withCommand(
                      commands.redis(
                          master.replicas().get(0).address(),
                          "CONFIG",
                          "SET",
                          "replica-priority",
                          "100"))));
    }
    if (master.settings().isLossless()
        && eligible.size() < master.replicas().size()
        && LosslessFindings.report(master.node()).isEmpty()) {
      found.add(
          FindingCode.PRIORITY_0_CONFIRMS.advice(
              "a replica of priority 0 confirms writes: if it alone has the last write,"
                  + " a failover waits until another server has copied it",
              Remedy.of("give it a high number, as the offset outranks the priority with lossless")
                  .withCommand(
                      master.replicas().stream()
                          .filter(replica -> replica.info().priority() == 0)
                          .map(r ->
                              commands.redis(
                                  r.address(), "CONFIG", "SET", "replica-priority", "1000"))
                          .toArray(ShellCommand[]::new))));
    }
    if (commands.observed().isRedisSentinel()
        && eligible.stream().map(replica -> replica.info().priority()).distinct().count() > 1) {
      found.add(
          FindingCode.PRIORITIES_DIFFER.advice(
              "priorities differ: the preferred replica is promoted, however many writes it lacks",
              "give the replicas one priority. Sentinel HA first promotes the one with the most data"));
    }
    String host = master.address().host();
    if (!eligible.isEmpty()
        && eligible.stream().allMatch(r -> r.address().host().equalsIgnoreCase(host))) {
      found.add(
          FindingCode.ONE_HOST.advice(
              "the master and all replicas that could replace it are on " + host,
              "move a replica to another machine"));
    }
  }

  private static void guard(PrimaryView master, RemedyCommands commands, List<Finding> found) {
    Guard guard = master.settings().enforcedGuard();
    int replicas = master.replicas().size();
    long downAfter = master.settings().downAfterMillis();
    if (!guard.isOn()) {
      if (replicas > 1 && master.node().info().replicas().good() < 0) {
        String text = "a partitioned master keeps accepting writes, which a failover then discards";
        found.add(
            commands.observed().isRedisSentinel()
                ? FindingCode.NO_GUARD.advice(
                    text,
                    "set min-replicas-to-write 1 and min-replicas-max-lag 3 on every "
                        + "server. Sentinel HA maintains them with write-safety guarded")
                : FindingCode.NO_GUARD.advice(
                    text, Remedy.of("").withCommand(commands.set("write-safety", "guarded"))));
      }
      return;
    }
    if (!guard.isSynchronous() && guard.maxLagSeconds() * 1_000L > downAfter) {
      found.add(
          FindingCode.GUARD_WINDOW.advice(
              "a partitioned master accepts writes for "
                  + guard.maxLagSeconds()
                  + " s, but is replaced after "
                  + downAfter
                  + " ms",
              "lower min-replicas-max-lag, or raise down-after-milliseconds"));
    }
  }

  /** The guard is the supervisors', or else the min-replicas-to-write of the next master. */
  static Optional<Finding> tightGuard(MasterFacts facts) {
    Confirmations group = facts.confirmations();
    int needed = group.needed(group.successor().orElse(facts.master().node()));
    int replicas = facts.master().replicas().size();
    if (needed <= 0 || needed < replicas) {
      return Optional.empty();
    }
    String text =
        "the guard needs %s of %s replicas: after a failover the new master refuses writes"
            .formatted(needed, replicas);
    String remedy =
        "while the master takes writes, add a replica. A lower "
            + "min-replicas-to-write would keep fewer copies of each write";
    return Optional.of(FindingCode.GUARD_TIGHT.advice(text, remedy));
  }
}
