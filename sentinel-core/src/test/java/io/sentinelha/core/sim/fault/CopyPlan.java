package io.sentinelha.core.sim.fault;

import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import io.sentinelha.core.sim.check.ErasureChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The group and the faults of one seed of {@code bin/sim --copies}. Supervisor n shares a machine
 * with server n. First some conditions make the copies differ, and then the incidents occur.
 *
 * @param priorities by server
 * @param leadMillis the time from the start of the conditions to the first incident
 */
public record CopyPlan(
    int replicas,
    Level level,
    Persistence persistence,
    Memory memory,
    List<Integer> priorities,
    long downAfterMillis,
    long maxFailoverDelayMillis,
    long infoPeriodMillis,
    long syncDelayMillis,
    List<Condition> conditions,
    long leadMillis,
    List<Incident> incidents) {

  /** The {@code write-safety} line. */
  public enum Level {
    UNSET,
    NONE,
    GUARDED
  }

  /** What the servers restart from. */
  public enum Persistence {
    NONE,
    SNAPSHOT,
    APPEND_ONLY
  }

  /** The servers' {@code maxmemory}. */
  public enum Memory {
    UNLIMITED,
    /** A cache that is full on every node. */
    ALL_FULL,
    ONE_SMALL_REPLICA,
    ALL_REPLICAS_SMALL
  }

  /** What is wrong with a group before an incident. */
  public enum Condition {
    /** A replica is partitioned from the master. */
    REPLICA_CUT_OFF,
    /** A replica receives the stream seconds late. */
    REPLICA_LAGS,
    REPLICA_DOWN,
    /** A replica is down, and so is the supervisor beside it. */
    MACHINE_DOWN,
    /** A replica has failed to apply one of the master's commands. */
    SKIPPED_COMMAND,
    FAILOVERS_PAUSED,
    /** Some supervisors stall shortly before the incident. */
    TILT,
    SUPERVISORS_DOWN,
    /** Another application's server takes a dead replica's address. */
    ADDRESS_REUSED
  }

  /** A fault or a command that may change the master. */
  public enum Incident {
    /** The master's process crashes, and starts again at once. */
    MASTER_RESTARTS,
    MASTER_MACHINE_FAILS,
    MASTER_HANGS,
    /** The master is partitioned from the rest, with a client and mostly with its supervisor. */
    PARTITION,
    REPLICA_MACHINE_FAILS,
    /** All machines lose power, and some return late. */
    POWER_CUT,
    FORCED_FAILOVER,
    SWITCHOVER,
    /** The supervisors restart with a monitor line that names another server. */
    CHANGED_LINE
  }

  /** The keys that the master has at the start. */
  private static final int KEYS = 100;

  private static final int SUPERVISORS = 3;
  private static final long FAILOVER_TIMEOUT_MILLIS = 6_000;
  private static final long SALT = 0x636f70696573L;

  /** Draws the plan of a seed. */
  public static CopyPlan of(long seed) {
    SplittableRandom random = new SplittableRandom(seed ^ SALT);
    int replicas = pick(random, 1, 2, 2, 2, 2, 3);
    boolean hasPriorities = random.nextBoolean();
    List<Integer> priorities = new ArrayList<>();
    for (int i = 0; i <= replicas; i++) {
      priorities.add(hasPriorities ? pick(random, 100, 100, 100, 10, 10, 1, 0) : 100);
    }
    return new CopyPlan(
        replicas,
        pick(random, Level.UNSET, Level.UNSET, Level.GUARDED, Level.GUARDED, Level.NONE),
        random.nextInt(6) == 0
            ? Persistence.NONE
            : pick(random, Persistence.SNAPSHOT, Persistence.APPEND_ONLY),
        random.nextInt(5) == 0 ? pick(random, Memory.values()) : Memory.UNLIMITED,
        priorities,
        pick(random, 1_000, 2_000, 3_000),
        pick(random, 0, 6_000, 6_000, 6_000),
        pick(random, 2_000, 2_000, 2_000, 10_000),
        pick(random, 0, 5_000, 5_000),
        conditions(random),
        pick(random, 500, 5_000, 13_000, 13_000) + random.nextLong(7_000),
        incidents(random));
  }

  /** A loss needs a replica that is behind, so half of all runs begin with one. */
  private static List<Condition> conditions(SplittableRandom random) {
    List<Condition> conditions = new ArrayList<>();
    if (random.nextBoolean()) {
      conditions.add(
          pick(
              random,
              Condition.REPLICA_CUT_OFF,
              Condition.REPLICA_LAGS,
              Condition.REPLICA_DOWN,
              Condition.MACHINE_DOWN));
    }
    for (int others = pick(random, 0, 0, 0, 1, 1, 2); others > 0; others--) {
      conditions.add(pick(random, Condition.values()));
    }
    return conditions;
  }

  private static List<Incident> incidents(SplittableRandom random) {
    Incident first =
        random.nextInt(5) < 2
            ? pick(random, Incident.MASTER_MACHINE_FAILS, Incident.POWER_CUT)
            : pick(random, Incident.values());
    return random.nextInt(4) == 0
        ? List.of(first, pick(random, Incident.values()))
        : List.of(first);
  }

  @SafeVarargs
  private static <T> T pick(SplittableRandom random, T... among) {
    return among[random.nextInt(among.length)];
  }

  /** Whether one fault hits a healthy group. A power cut is a fault of every machine. */
  public boolean isSingleFault() {
    return conditions.isEmpty()
        && incidents.size() == 1
        && incidents.getFirst() != Incident.POWER_CUT;
  }

  /** The main draws, for a failure message. */
  public String outline() {
    return "%s %s %s %s %s".formatted(level, persistence, priorities, conditions, incidents);
  }

  public PrimarySettings settings() {
    PrimarySettings unset =
        PrimarySettings.defaults(2)
            .withDownAfterMillis(downAfterMillis)
            .withFailoverTimeoutMillis(FAILOVER_TIMEOUT_MILLIS)
            .withMaxFailoverDelayMillis(maxFailoverDelayMillis);
    return switch (level) {
      case UNSET -> unset;
      case NONE -> unset.withWriteSafety(WriteSafety.NONE);
      case GUARDED -> unset.withWriteSafety(WriteSafety.GUARDED);
    };
  }

  public ErasureChecker.Bounds bounds() {
    return new ErasureChecker.Bounds(settings(), infoPeriodMillis, level == Level.NONE);
  }

  /** Builds the simulation, without its faults. */
  public SimulationRun build(long seed) {
    SimulationRun world = SimulationRun.of(seed, SUPERVISORS, replicas, settings());
    SplittableRandom random = world.newRandom();
    world.network.latencyUpTo(pick(random, 2, 2, 20));
    world.configureReplication(
        pick(random, 10_000, 60_000), pick(random, 50, 1_000), pick(random, 20, 1_000));
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      supervisor.tune(
          Map.of(TunablePeriod.INFO_PERIOD, infoPeriodMillis, TunablePeriod.TILT_PERIOD, 8_000L));
    }
    for (int i = 0; i <= replicas; i++) {
      SimulatedDataServer server = world.servers().get(i);
      server.setPriority(priorities.get(i));
      server.setGuard(settings().enforcedGuard());
      server.isAppendOnly = persistence == Persistence.APPEND_ONLY;
      limitMemory(server, i);
      if (syncDelayMillis == 0 && seed % 4 != 0) {
        server.startFromOlderFile();
      }
    }
    world.servers().getFirst().addKeys(KEYS);
    // The first syncs need no delay, which keeps the run short.
    world.scheduler.in(
        500, () -> world.servers().forEach(s -> s.syncDelayMillis = syncDelayMillis));
    world.addClient(SimulationRun.MASTER, true, 300);
    world.addClient(SimulationRun.MASTER, true, 500);
    return world;
  }

  private void limitMemory(SimulatedDataServer server, int index) {
    boolean isSmall =
        switch (memory) {
          case UNLIMITED, ALL_FULL -> false;
          case ONE_SMALL_REPLICA -> index == 1;
          case ALL_REPLICAS_SMALL -> index > 0;
        };
    if (isSmall) {
      server.memory.evictAbove(KEYS / 4);
    } else if (memory == Memory.ALL_FULL) {
      server.memory.evictAbove(KEYS);
    } else {
      server.memory.removeLimit();
    }
  }
}
