package io.sentinelha.core.sim.fault;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import io.sentinelha.core.sim.check.ErasureChecker;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The configuration and fault schedule of one run, derived from its seed: group size, timeouts,
 * network and disk latencies, and faults.
 *
 * @param supervisors 3 to 7
 * @param quorum from 1 to all
 * @param groups the number of monitored masters
 * @param replicas the number of replicas per master
 * @param acquainted whether the supervisors know their peers and the replicas from the start
 * @param faults in time order
 */
public record FaultPlan(
    int supervisors,
    int quorum,
    int groups,
    int replicas,
    PrimarySettings settings,
    Map<TunablePeriod, Long> periods,
    boolean acquainted,
    int latency,
    int disk,
    int duplicates,
    List<Fault> faults) {

  /** The fault-free time at the start of a run. */
  public static final long WARM_UP_MILLIS = 5_000;

  /** The length of the phase in which faults start. */
  public static final long FAULT_PHASE_MILLIS = 22_000;

  private static final int SHORTEST_FAULT_MILLIS = 200;
  private static final int LONGEST_SPREAD_MILLIS = 12_000;

  /** The maximum duration of a partition or pause. */
  public static final long LONGEST_FAULT_MILLIS = SHORTEST_FAULT_MILLIS + LONGEST_SPREAD_MILLIS;

  private static final long SALT = 0x5DEECE66DL;

  public record Fault(long at, FaultKind kind, long duration) {}

  /** Draws the plan of a seed. */
  public static FaultPlan of(long seed) {
    SplittableRandom random = new SplittableRandom(seed ^ SALT);
    int supervisors = pick(random, 3, 3, 3, 3, 4, 5, 5, 6, 7);
    int majority = supervisors / 2 + 1;
    int quorum =
        Math.max(1, Math.min(supervisors, majority + pick(random, 0, 0, 0, 0, -1, -1, 1, -2)));
    long downAfter = pick(random, 500, 1_000, 2_000, 2_000, 3_000, 5_000);
    PrimarySettings drawn =
        PrimarySettings.defaults(quorum)
            .withDownAfterMillis(downAfter)
            .withFailoverTimeoutMillis(pick(random, 3_000, 5_000, 8_000, 10_000))
            .withParallelSyncs(pick(random, 1, 1, 1, 2, 5))
            .withRefusedDownAfterMillis(pick(random, 0, 0, 300))
            .withGuard(random.nextInt(4) == 0 ? new Guard(1, pick(random, 2, 3, 10)) : Guard.OFF);
    PrimarySettings settings =
        isLossless(seed)
            ? drawn.withWriteSafety(WriteSafety.LOSSLESS)
            : drawn.withPriorityMaxLagMillis(
                pick(new SplittableRandom(~seed), 1_000, 2_000, 5_000));
    return new FaultPlan(
        supervisors,
        quorum,
        pick(random, 1, 1, 1, 1, 1, 1, 2, 3),
        pick(random, 1, 2, 2, 2, 2, 3, 4),
        settings,
        periods(random),
        random.nextInt(4) > 0,
        pick(random, 2, 2, 5, 20, 60),
        pick(random, 3, 5, 5, 30, 150),
        pick(random, 0, 0, 2_000, 20_000),
        faults(random));
  }

  /** One in this many runs has switchovers during the faults. */
  private static final int SEEDS_PER_SWITCHOVER_RUN = 4;

  /** One in this many runs that are not lossless has a {@link BadReplicaFault}. */
  private static final int SEEDS_PER_BAD_REPLICA = 3;

  /** One in this many runs receives the hellos of another group with the same name. */
  private static final int SEEDS_PER_OTHER_GROUP = 7;

  /** One in this many runs uses {@code write-safety lossless}. */
  private static final int SEEDS_PER_LOSSLESS_RUN = 5;

  /**
   * One in this many runs is lossless and has a server that loses its data. No replica has priority
   * 0 in those runs.
   */
  private static final int SEEDS_PER_LOST_DISK = 3 * SEEDS_PER_LOSSLESS_RUN;

  /** One in this many runs that are not lossless also has a gray failure. */
  private static final int SEEDS_PER_GRAY_FAILURE = 3;

  /** One in this many runs that are not lossless ends with a master that stays away. */
  private static final int SEEDS_PER_LOST_MASTER = 8;

  /** One in this many runs that are not lossless has servers with append-only files. */
  private static final int SEEDS_PER_APPEND_ONLY_RUN = 7;

  /** One in this many runs that are not lossless has an {@link AddressReuseFault}. */
  private static final int SEEDS_PER_REUSED_ADDRESS = 11;

  public static boolean losesItsMaster(long seed) {
    return seed % SEEDS_PER_LOST_MASTER == 3 && !isLossless(seed);
  }

  public static boolean isLossless(long seed) {
    return seed % SEEDS_PER_LOSSLESS_RUN == 2;
  }

  /** The n-th seed of a lossless run. */
  public static long losslessSeed(long n) {
    return n % (Long.MAX_VALUE / SEEDS_PER_LOSSLESS_RUN) * SEEDS_PER_LOSSLESS_RUN + 2;
  }

  /** The n-th seed of a run that loses a disk. */
  public static long lostDiskSeed(long n) {
    return n % (Long.MAX_VALUE / SEEDS_PER_LOST_DISK) * SEEDS_PER_LOST_DISK + 2;
  }

  private static boolean losesADisk(long seed) {
    return seed % SEEDS_PER_LOST_DISK == 2;
  }

  private static int pick(SplittableRandom random, int... among) {
    return among[random.nextInt(among.length)];
  }

  private static Map<TunablePeriod, Long> periods(SplittableRandom random) {
    Map<TunablePeriod, Long> periods = new EnumMap<>(TunablePeriod.class);
    periods.put(TunablePeriod.TILT_PERIOD, (long) pick(random, 4_000, 8_000));
    periods.put(TunablePeriod.INFO_PERIOD, (long) pick(random, 3_000, 5_000, 10_000));
    periods.put(TunablePeriod.ELECTION_TIMEOUT, (long) pick(random, 3_000, 10_000));
    periods.put(TunablePeriod.MIN_LINK_RECONNECT_PERIOD, (long) pick(random, 3_000, 15_000));
    return periods;
  }

  private static List<Fault> faults(SplittableRandom random) {
    FaultKind[] kinds = FaultKind.values();
    int weights = 0;
    for (FaultKind kind : kinds) {
      weights += kind.weight();
    }
    int count = pick(random, 1, 2, 2, 3, 3, 4, 5, 7);
    List<Fault> faults = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int drawn = random.nextInt(weights);
      int at = 0;
      while (drawn >= kinds[at].weight()) {
        drawn -= kinds[at].weight();
        at++;
      }
      long moment = WARM_UP_MILLIS + random.nextLong(FAULT_PHASE_MILLIS);
      // Overlapping faults are the most likely to find bugs.
      if (i > 0 && random.nextInt(3) == 0) {
        moment = faults.get(i - 1).at() + random.nextLong(3_000);
      }
      long duration =
          SHORTEST_FAULT_MILLIS
              + random.nextLong(pick(random, 1_500, 5_000, LONGEST_SPREAD_MILLIS));
      faults.add(new Fault(moment, kinds[at], duration));
    }
    faults.sort((a, b) -> Long.compare(a.at(), b.at()));
    return List.copyOf(faults);
  }

  public ErasureChecker.Bounds bounds() {
    return new ErasureChecker.Bounds(
        settings, periods.getOrDefault(TunablePeriod.INFO_PERIOD, 10_000L), false);
  }

  /** Builds the simulation, without scheduling its faults. */
  public SimulationRun build(long seed) {
    SimulationRun world = new SimulationRun(seed);
    world.network.latencyUpTo(latency);
    world.network.duplicate(duplicates);
    world.setMaxDiskLatency(disk);
    SplittableRandom random = world.newRandom();
    world.configureReplication(
        pick(random, 3_000, 6_000), pick(random, 50, 300, 1_500), pick(random, 5, 1_000));
    for (int i = 0; i < groups; i++) {
      world.addGroup(String.valueOf((char) ('p' + i)), replicas);
    }
    for (SimulatedDataServer server : world.servers()) {
      int priority = pick(random, 100, 100, 100, 100, 10, 1, 0);
      server.setPriority(losesADisk(seed) ? Math.max(1, priority) : priority);
      server.setGuard(settings.enforcedGuard());
      server.isAppendOnly = seed % SEEDS_PER_APPEND_ONLY_RUN == 1 && !settings.isLossless();
    }
    populate(world);
    for (String group : world.groups()) {
      world.addClient(group, true, pick(random, 200, 400));
      world.addClient(group, random.nextBoolean(), pick(random, 300, 700));
    }
    return world;
  }

  private void populate(SimulationRun world) {
    List<SimulatedSupervisor> added = new ArrayList<>();
    for (int i = 0; i < supervisors; i++) {
      SimulatedSupervisor supervisor =
          acquainted
              ? world.addSupervisor(idOf(i), known(world, i))
              : world.addSupervisor(settings);
      supervisor.tune(periods);
      added.add(supervisor);
    }
    added.forEach(world::begin);
  }

  /** The saved state of a supervisor that has already discovered its peers and the replicas. */
  private List<DurableState.Primary> known(SimulationRun world, int me) {
    List<DurableState.Peer> peers = new ArrayList<>();
    for (int i = 0; i < supervisors; i++) {
      if (i != me) {
        peers.add(new DurableState.Peer(idOf(i), new Endpoint("10.0.1." + (i + 1), 26379)));
      }
    }
    List<DurableState.Primary> masters = new ArrayList<>();
    for (String group : world.groups()) {
      List<Endpoint> nodes = world.dataOf(group).stream().map(node -> node.address).toList();
      masters.add(
          new DurableState.Primary(
              group,
              nodes.get(0),
              Epoch.ZERO,
              Epoch.ZERO,
              settings,
              nodes.subList(1, nodes.size()),
              peers));
    }
    return masters;
  }

  private static String idOf(int i) {
    return String.valueOf((char) ('a' + i)).repeat(40);
  }

  /** Schedules all faults. */
  public SimulatedFaults scheduleFaults(SimulationRun world) {
    SimulatedFaults faultPhase = new SimulatedFaults(world, settings.isLossless());
    for (Fault fault : faults) {
      world.scheduler.in(fault.at(), () -> faultPhase.inject(fault));
    }
    if (world.seed % SEEDS_PER_SWITCHOVER_RUN == 0) {
      RandomSwitchovers.schedule(world, WARM_UP_MILLIS, FAULT_PHASE_MILLIS);
    }
    if (world.seed % SEEDS_PER_OTHER_GROUP == 0 && !settings.isLossless()) {
      ForeignHelloFault.schedule(world, WARM_UP_MILLIS, FAULT_PHASE_MILLIS);
    }
    if (world.seed % SEEDS_PER_GRAY_FAILURE == 1 && !settings.isLossless()) {
      GrayFailureFault.schedule(world, settings.enforcedGuard().isOn());
    }
    if (world.seed % SEEDS_PER_REUSED_ADDRESS == 5 && !settings.isLossless()) {
      AddressReuseFault.schedule(world);
    }
    if (losesADisk(world.seed)) {
      DiskLossFault.schedule(world, WARM_UP_MILLIS, FAULT_PHASE_MILLIS);
    }
    if (!settings.isLossless() && world.seed % SEEDS_PER_BAD_REPLICA == 0) {
      BadReplicaFault.schedule(world, WARM_UP_MILLIS, FAULT_PHASE_MILLIS);
    }
    return faultPhase;
  }

  /** The time within which the system must converge after the faults end. */
  public long convergenceMillis() {
    return 45_000
        + 4 * settings.failoverTimeoutMillis()
        + 4 * settings.downAfterMillis()
        + periods.getOrDefault(TunablePeriod.TILT_PERIOD, 30_000L)
        + 3 * periods.getOrDefault(TunablePeriod.INFO_PERIOD, 10_000L);
  }
}
