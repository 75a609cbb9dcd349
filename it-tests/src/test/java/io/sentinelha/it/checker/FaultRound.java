package io.sentinelha.it.checker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * The plan for the faults between two heals. It names roles instead of processes, so a seed gives
 * the same plans whatever the group does.
 *
 * @param lag applied first, so that one replica falls behind or a supervisor misses the failover
 * @param trigger the fault that should start a failover
 * @param aimed applied in order, each as soon as a supervisor publishes its event
 * @param hold how long the faults last after a new master has acknowledged a write
 * @param awaitHealthy false if the next round begins while the group is still converging
 * @param choice selects the replica and the supervisor, and the members of a random subset
 */
record FaultRound(
    Optional<InjectedFault> lag,
    InjectedFault trigger,
    List<AimedFault> aimed,
    Duration hold,
    boolean awaitHealthy,
    int choice) {

  enum FaultAction {
    KILL,
    /** SIGKILL and an immediate start. */
    RESTART,
    PAUSE,
    ISOLATE,
    DROP_INCOMING_PACKETS,
    DROP_OUTGOING_PACKETS,
    BLOCK_INCOMING_CONNECTIONS,
    BLOCK_OUTGOING_CONNECTIONS,
    PARTITION_FROM_SUPERVISORS,
    PARTITION_FROM_SERVERS,
    SWITCHOVER
  }

  enum FaultTarget {
    MASTER,
    MASTER_AND_SUPERVISOR,
    MASTER_AND_REPLICA,
    ALL_SERVERS,
    RANDOM_SUBSET,
    REPLICA,
    REPLICA_AND_SUPERVISOR,
    SUPERVISOR,
    /** The supervisor that published the event: the leader, except for {@code +switch-master}. */
    PUBLISHER,
    /** The server that the event is about. */
    SUBJECT,
    PUBLISHER_AND_SUBJECT,
    PUBLISHER_AND_MASTER
  }

  record InjectedFault(FaultAction action, FaultTarget target) {}

  /**
   * A fault that waits for an event.
   *
   * @param reconnectFirst ends the earlier partitions and pauses, so that the old master returns in
   *     the middle of the failover
   */
  record AimedFault(String channel, boolean reconnectFirst, InjectedFault fault) {}

  // An entry that is repeated is drawn more often.
  private static final List<FaultAction> ACTIONS =
      List.of(
          FaultAction.KILL,
          FaultAction.KILL,
          FaultAction.RESTART,
          FaultAction.PAUSE,
          FaultAction.PAUSE,
          FaultAction.ISOLATE,
          FaultAction.ISOLATE,
          FaultAction.ISOLATE,
          FaultAction.DROP_INCOMING_PACKETS,
          FaultAction.DROP_OUTGOING_PACKETS,
          FaultAction.BLOCK_INCOMING_CONNECTIONS,
          FaultAction.BLOCK_OUTGOING_CONNECTIONS,
          FaultAction.PARTITION_FROM_SUPERVISORS,
          FaultAction.PARTITION_FROM_SERVERS);
  private static final List<FaultAction> SIMPLE_ACTIONS =
      List.of(
          FaultAction.PAUSE,
          FaultAction.ISOLATE,
          FaultAction.BLOCK_INCOMING_CONNECTIONS,
          FaultAction.SWITCHOVER);
  private static final List<FaultTarget> LAG_TARGETS =
      List.of(FaultTarget.REPLICA, FaultTarget.REPLICA_AND_SUPERVISOR, FaultTarget.SUPERVISOR);
  private static final List<FaultTarget> SINGLE_FAILURES =
      List.of(FaultTarget.MASTER, FaultTarget.MASTER, FaultTarget.MASTER_AND_SUPERVISOR);
  private static final List<FaultTarget> MULTIPLE_FAILURES =
      List.of(FaultTarget.MASTER_AND_REPLICA, FaultTarget.ALL_SERVERS, FaultTarget.RANDOM_SUBSET);
  private static final List<FaultTarget> AIMED_TARGETS =
      List.of(
          FaultTarget.PUBLISHER,
          FaultTarget.PUBLISHER,
          FaultTarget.SUBJECT,
          FaultTarget.SUBJECT,
          FaultTarget.PUBLISHER_AND_SUBJECT,
          FaultTarget.PUBLISHER_AND_MASTER,
          FaultTarget.REPLICA);

  /** One fault that replaces the master within seconds, and restarts no JVM. */
  static FaultRound drawSimple(Random random) {
    return new FaultRound(
        Optional.empty(),
        new InjectedFault(pick(random, SIMPLE_ACTIONS), FaultTarget.MASTER),
        List.of(),
        Duration.ofMillis(random.nextInt(500)),
        percent(random, 70),
        random.nextInt(Integer.MAX_VALUE));
  }

  /** Any combination of faults. About half of these rounds end without a promotion. */
  static FaultRound drawCompound(Random random) {
    Optional<InjectedFault> lag =
        percent(random, 15) ? Optional.of(drawFault(random, LAG_TARGETS)) : Optional.empty();
    InjectedFault trigger =
        percent(random, 20)
            ? new InjectedFault(FaultAction.SWITCHOVER, FaultTarget.SUPERVISOR)
            : drawFault(random, percent(random, 12) ? MULTIPLE_FAILURES : SINGLE_FAILURES);
    List<AimedFault> aimed = new ArrayList<>();
    while (aimed.size() < 3 && percent(random, aimed.isEmpty() ? 75 : 30)) {
      aimed.add(
          new AimedFault(
              pick(random, FailoverEventFeed.CHANNELS),
              percent(random, 40),
              drawFault(random, AIMED_TARGETS)));
    }
    return new FaultRound(
        lag,
        trigger,
        List.copyOf(aimed),
        Duration.ofMillis(random.nextInt(1_200)),
        percent(random, 70),
        random.nextInt(Integer.MAX_VALUE));
  }

  /** Any one fault of the master, or of its whole machine. */
  static FaultRound drawMasterFault(Random random) {
    return single(drawFault(random, SINGLE_FAILURES), random);
  }

  static FaultRound drawMasterCrash(Random random) {
    FaultAction action = percent(random, 75) ? FaultAction.KILL : FaultAction.RESTART;
    return single(new InjectedFault(action, pick(random, SINGLE_FAILURES)), random);
  }

  /** A fault of one replica, one supervisor or both, which is no reason for a failover. */
  static FaultRound drawMinorityFault(Random random) {
    return single(drawFault(random, LAG_TARGETS), random);
  }

  private static FaultRound single(InjectedFault fault, Random random) {
    return new FaultRound(
        Optional.empty(),
        fault,
        List.of(),
        Duration.ofMillis(random.nextInt(3_000)),
        true,
        random.nextInt(Integer.MAX_VALUE));
  }

  private static InjectedFault drawFault(Random random, List<FaultTarget> targets) {
    return new InjectedFault(pick(random, ACTIONS), pick(random, targets));
  }

  static <T> T pick(Random random, List<T> options) {
    return options.get(random.nextInt(options.size()));
  }

  private static boolean percent(Random random, int chance) {
    return random.nextInt(100) < chance;
  }
}
