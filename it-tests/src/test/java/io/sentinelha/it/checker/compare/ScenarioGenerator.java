package io.sentinelha.it.checker.compare;

import static io.sentinelha.it.checker.compare.Incident.Length.BRIEF;
import static io.sentinelha.it.checker.compare.Incident.Length.LONG;
import static io.sentinelha.it.checker.compare.Incident.Length.PERMANENT;
import static io.sentinelha.it.checker.compare.Incident.Target.FORMER_MASTER;
import static io.sentinelha.it.checker.compare.Incident.Target.GROUP;
import static io.sentinelha.it.checker.compare.Incident.Target.MASTER;
import static io.sentinelha.it.checker.compare.Incident.Target.REPLICA;

import io.sentinelha.it.checker.compare.ComparedScenario.Deployment;
import io.sentinelha.it.checker.compare.ComparedScenario.Persistence;
import io.sentinelha.it.checker.compare.ComparedScenario.Sequel;
import io.sentinelha.it.checker.compare.ComparedScenario.Stage;
import io.sentinelha.it.checker.compare.ComparedScenario.Topology;
import io.sentinelha.it.checker.compare.ComparedScenario.Workload;
import io.sentinelha.it.checker.compare.Incident.Kind;
import io.sentinelha.it.checker.compare.Incident.Length;
import io.sentinelha.it.checker.compare.Incident.Target;
import io.sentinelha.testkit.ServerBinary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Draws a scenario from a seed. A choice that is listed twice is twice as likely. */
final class ScenarioGenerator {

  /** Just over the supervisors' INFO period. */
  private static final int NOTICED_MILLIS = 11_000;

  private final SplittableRandom random;
  private final Topology topology;

  private ScenarioGenerator(long seed) {
    random = new SplittableRandom(seed);
    int servers = pick(2, 3);
    topology =
        new Topology(
            pick(ServerBinary.REDIS, ServerBinary.REDIS_8, ServerBinary.VALKEY_9),
            servers,
            pick(Persistence.values()),
            random.nextBoolean(),
            servers == 3 && random.nextInt(4) == 0,
            servers == 3 && random.nextInt(3) == 0);
  }

  /** Draws a scenario with one or two incidents. */
  static ComparedScenario draw(long seed, int incidents) {
    ScenarioGenerator generator = new ScenarioGenerator(seed);
    ComparedScenario scenario = generator.scenario(seed, incidents);
    return incidents == 1 && generator.random.nextInt(8) == 0 ? generator.setup(seed) : scenario;
  }

  /** A master that is moved by hand needs a third server, and takes writes without a replica. */
  private ComparedScenario setup(long seed) {
    Topology three =
        new Topology(
            topology.binary(), 3, topology.persistence(), topology.delaysSync(), false, false);
    Incident incident = new Incident(pick(kinds(true)), MASTER, LONG);
    return new ComparedScenario(
        seed, three, new Deployment(true, false), Workload.NO_WRITES, 2_000, incident, List.of());
  }

  private static Kind[] kinds(boolean isSetup) {
    return Stream.of(Kind.values())
        .filter(kind -> kind.isSetup() == isSetup && !kind.isProcedureStep())
        .toArray(Kind[]::new);
  }

  private ComparedScenario scenario(long seed, int incidents) {
    Workload workload = pick(Workload.values());
    int firstDelay = pick(2_000, 2_000, NOTICED_MILLIS);
    if (incidents == 1) {
      return new ComparedScenario(
          seed, topology, Deployment.PLAIN, workload, firstDelay, incident(), List.of());
    }
    Incident first = random.nextInt(6) == 0 ? causeOfFullSync() : incident();
    Stage stage = stageOf(first);
    Incident second;
    do {
      second = stage == Stage.FULL_SYNC && random.nextInt(3) > 0 ? lossOfMaster() : incident();
      if (stage == Stage.SWITCHED && second.target() == REPLICA && random.nextBoolean()) {
        second = new Incident(second.kind(), FORMER_MASTER, second.length(), second.answerMillis());
      }
    } while (!canFollow(first, stage, second) || lacksReplica(first, stage, second));
    Sequel sequel = new Sequel(stage, delay(first, stage), second);
    return new ComparedScenario(
        seed, topology, Deployment.PLAIN, workload, firstDelay, first, List.of(sequel));
  }

  private Incident incident() {
    Kind kind =
        random.nextInt(3) == 0
            ? pick(Kind.KILL, Kind.HANG, Kind.CLEAN_RESTART, Kind.FAILED_SAVE, Kind.RESTART_SERVERS)
            : pick(kinds(false));
    if (kind == Kind.FAILED_SAVE && topology.persistence() == Persistence.NO_PERSISTENCE) {
      return incident();
    }
    int answer = kind.isRoutine() ? pick(0, 0, 2_000, NOTICED_MILLIS) : 0;
    return new Incident(kind, target(kind), length(kind), answer);
  }

  /** A group is most vulnerable during a full sync, which the other draws would seldom reach. */
  private Incident causeOfFullSync() {
    Kind kind = topology.delaysSync() ? pick(Kind.KILL, Kind.HANG) : Kind.SLOW_FULL_SYNC;
    return new Incident(kind, MASTER, LONG);
  }

  private Incident lossOfMaster() {
    return new Incident(
        pick(Kind.KILL, Kind.KILL, Kind.HANG), MASTER, pick(LONG, PERMANENT, PERMANENT));
  }

  private Target target(Kind kind) {
    return switch (kind) {
      case RESTART_SUPERVISORS, MANUAL_SWITCH, RESET -> GROUP;
      case SECOND_ADDRESS, STOP_HOOK -> MASTER;
      // After a failover, the first files name a replica.
      case REDEPLOY -> pick(MASTER, REPLICA, REPLICA);
      case SLOW_FULL_SYNC, FAILED_SAVE, RESTART_SERVERS, RESTART_EVERYTHING, FAILOVER -> MASTER;
      case ADDRESS_REUSED, REPLICAOF_NO_ONE, RETURN_AS_MASTER -> REPLICA;
      case REPLICAOF_PEER -> topology.servers() == 2 ? MASTER : pick(MASTER, REPLICA, REPLICA);
      default -> pick(MASTER, MASTER, MASTER, REPLICA);
    };
  }

  private Length length(Kind kind) {
    return switch (kind) {
      case KILL -> pick(BRIEF, LONG, PERMANENT, PERMANENT);
      case HANG -> pick(BRIEF, LONG, LONG, PERMANENT);
      case CLEAN_RESTART, LOST_DISK, RESTART_SUPERVISORS, STOP_HOOK -> pick(BRIEF, BRIEF, LONG);
      case REDEPLOY, RETURN_AS_MASTER, SECOND_ADDRESS -> BRIEF;
      case RESTART_SERVERS, RESTART_EVERYTHING -> pick(Length.values());
      case SLOW_FULL_SYNC -> LONG;
      case FAILED_SAVE, BROKEN_LINK -> pick(LONG, PERMANENT);
      case REPLICAOF_OUTSIDE -> pick(LONG, LONG, PERMANENT);
      default -> PERMANENT;
    };
  }

  /** Only stages that both runs should reach. */
  private Stage stageOf(Incident first) {
    if (first.kind() == Kind.SLOW_FULL_SYNC) {
      return Stage.FULL_SYNC;
    }
    List<Stage> stages = new ArrayList<>(List.of(Stage.BEGUN));
    if (first.length() != PERMANENT) {
      stages.addAll(List.of(Stage.ENDED, Stage.ENDED));
    }
    boolean isReplaced = first.causesFailover() && !first.kind().stopsAllServers();
    if (isReplaced) {
      stages.addAll(List.of(Stage.SWITCHED, Stage.SWITCHED));
    }
    boolean returns = first.length() == LONG && first.kind() != Kind.FAILED_SAVE;
    boolean needsFullSync =
        (isReplaced && returns) || (first.kind() == Kind.LOST_DISK && first.target() == REPLICA);
    if (topology.delaysSync() && needsFullSync) {
      stages.addAll(Collections.nCopies(stages.size(), Stage.FULL_SYNC));
    }
    return stages.get(random.nextInt(stages.size()));
  }

  private int delay(Incident first, Stage stage) {
    if (first.kind() == Kind.SLOW_FULL_SYNC) {
      return pick(1_500, NOTICED_MILLIS);
    }
    if (stage == Stage.BEGUN) {
      // Either well before a failover, or after a lasting change has been noticed.
      return first.length() == PERMANENT && !first.causesFailover()
          ? pick(500, NOTICED_MILLIS)
          : 500;
    }
    return stage == Stage.ENDED ? pick(1_500, 4_000, NOTICED_MILLIS) : pick(500, 2_000);
  }

  /** A server that is stopped or hangs takes no command; it can only lose its disk or address. */
  private static boolean canFollow(Incident first, Stage stage, Incident second) {
    if (second.target() == FORMER_MASTER) {
      return second.kind() == Kind.LOST_DISK || second.kind() == Kind.ADDRESS_REUSED;
    }
    boolean isTargetSilent = stage == Stage.BEGUN && first.kind().silencesTarget();
    boolean isSameTarget = first.target() == second.target() || first.kind().stopsAllServers();
    return !isTargetSilent
        || !isSameTarget
        || second.kind() == Kind.LOST_DISK
        || second.kind() == Kind.RESTART_SUPERVISORS;
  }

  /** Whether the second incident needs a replica, and the first has left a pair with one server. */
  private boolean lacksReplica(Incident first, Stage stage, Incident second) {
    boolean isOneLeft =
        first.kind() == Kind.ADDRESS_REUSED
            || (first.kind().silencesTarget() && (stage == Stage.SWITCHED || stage == Stage.BEGUN));
    boolean needsReplica =
        switch (second.kind()) {
          case SLOW_FULL_SYNC, BROKEN_LINK, REPLICAOF_PEER, FAILOVER, STOP_HOOK -> true;
          case MANUAL_SWITCH -> stage != Stage.BEGUN || first.target() == REPLICA;
          default ->
              second.target() == REPLICA && (stage != Stage.BEGUN || first.target() == REPLICA);
        };
    return topology.servers() == 2 && isOneLeft && needsReplica;
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
