package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.forecast.RedisSentinelSelection;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.whatif.Confirmations;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the losses that Redis Sentinel would allow in a group, and that Sentinel HA prevents. */
public final class RedisSentinelLosses {

  private static final Set<FindingCode> CODES =
      Set.of(
          FindingCode.RESTART_LOSES_DATA,
          FindingCode.STALE_REPLICA_WINS,
          FindingCode.NO_GUARD,
          FindingCode.PRIORITIES_DIFFER);

  private RedisSentinelLosses() {}

  /** Whether a finding with this code is about such a loss, as some general ones are. */
  public static boolean includes(String code) {
    return CODES.stream().anyMatch(loss -> loss.is(code));
  }

  static List<Finding> of(MasterFacts facts) {
    return facts.observed().isRedisSentinel() && !facts.master().node().isDown()
        ? Stream.concat(staleReplica(facts).stream(), restart(facts.master()).stream()).toList()
        : List.of();
  }

  private static Optional<Finding> staleReplica(MasterFacts facts) {
    Confirmations group = facts.confirmations();
    return RedisSentinelSelection.best(facts.master())
        .filter(any -> group.successor().isPresent())
        .flatMap(chosen ->
            group
                .obstacle(chosen)
                .map(why ->
                    FindingCode.STALE_REPLICA_WINS
                        .warning(
                            "Redis Sentinel would promote %s, which %s; the other replicas would then lose what it lacks"
                                .formatted(chosen.address(), why),
                            "give it replica-priority 0 until it has caught up. Sentinel HA prefers"
                                + " a replica that has the data")
                        .about(chosen.address())));
  }

  private static Optional<Finding> restart(PrimaryView master) {
    String text =
        "the master has no append-only file. If it restarts within %s ms, it stays the master, and its replicas replace their data with its last snapshot, or with nothing"
            .formatted(master.settings().downAfterMillis());
    String remedy =
        "turn appendonly on with CONFIG SET and in every server's file, or keep"
            + " the master from restarting automatically. Sentinel HA promotes a "
            + "replica instead";
    return Optional.of(FindingCode.RESTART_LOSES_DATA.advice(text, remedy))
        .filter(any ->
            !master.replicas().isEmpty() && master.node().info().persistence().aof().isOff());
  }
}
