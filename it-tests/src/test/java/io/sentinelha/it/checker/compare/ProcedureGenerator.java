package io.sentinelha.it.checker.compare;

import static io.sentinelha.it.checker.compare.Incident.Length.BRIEF;
import static io.sentinelha.it.checker.compare.Incident.Length.LONG;
import static io.sentinelha.it.checker.compare.Incident.Length.PERMANENT;
import static io.sentinelha.it.checker.compare.Incident.Target.FIRST_MASTER;
import static io.sentinelha.it.checker.compare.Incident.Target.GROUP;
import static io.sentinelha.it.checker.compare.Incident.Target.MASTER;
import static io.sentinelha.it.checker.compare.Incident.Target.PREVIOUS_MASTER;
import static io.sentinelha.it.checker.compare.Incident.Target.REPLICA;

import io.sentinelha.it.checker.compare.ComparedScenario.Deployment;
import io.sentinelha.it.checker.compare.ComparedScenario.Persistence;
import io.sentinelha.it.checker.compare.ComparedScenario.Sequel;
import io.sentinelha.it.checker.compare.ComparedScenario.Stage;
import io.sentinelha.it.checker.compare.ComparedScenario.Topology;
import io.sentinelha.it.checker.compare.ComparedScenario.Workload;
import io.sentinelha.it.checker.compare.Incident.Kind;
import io.sentinelha.it.checker.compare.Incident.Target;
import io.sentinelha.testkit.ServerBinary;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws a procedure from a seed: the steps of a configuration tool or an operator, and the
 * failovers around them. The main choices take turns, so that any 100 consecutive seeds have all of
 * them.
 */
final class ProcedureGenerator {

  private static final int TURNS = 50;

  /** Three masters to name, three ways to restart, and four deployments. */
  private static final int TEMPLATE_TURNS = 36;

  private static final int SPLIT_TURNS = 7;

  /** Has no factor in common with TURNS. It mixes the procedures within a short range of seeds. */
  private static final int STRIDE = 19;

  /** Most supervisors have polled the nodes by then, and none has corrected a role. */
  private static final int POLLED_MILLIS = 6_000;

  private static final Incident FAILOVER = step(Kind.SENTINEL_FAILOVER, GROUP);
  private static final Incident TOGETHER = step(Kind.RESTART_TOGETHER, GROUP);
  private static final Incident IN_TURN = step(Kind.RESTART_IN_TURN, GROUP);
  private static final Incident CRASH = new Incident(Kind.KILL, MASTER, LONG);
  private static final Incident LOSS = new Incident(Kind.KILL, MASTER, PERMANENT);
  private static final Incident POWER_CUT = new Incident(Kind.RESTART_EVERYTHING, MASTER, BRIEF);
  private static final Incident POWER_CUT_WITH_LOSS =
      new Incident(Kind.RESTART_EVERYTHING, MASTER, PERMANENT);

  private final long seed;
  private final SplittableRandom random;
  private final List<Sequel> steps = new ArrayList<>();

  private ProcedureGenerator(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
  }

  /** True for half of the odd seeds and half of the even ones. */
  static boolean hasProcedure(long seed) {
    return Math.floorMod(seed, 4) >= 2;
  }

  static ComparedScenario draw(long seed) {
    int number = Math.floorMod(seed, 2 * TURNS) / 4 * 2 + Math.floorMod(seed, 2);
    int turn = number * STRIDE % TURNS;
    var deployment = new Deployment(turn % 2 == 1, turn / 2 % 2 == 1);
    var generator = new ProcedureGenerator(seed);
    if (turn < TEMPLATE_TURNS) {
      Target named = List.of(FIRST_MASTER, MASTER, PREVIOUS_MASTER).get(turn / 4 % 3);
      List<List<Incident>> restarts = List.of(List.of(), List.of(IN_TURN), List.of(TOGETHER));
      return generator.template(deployment, named, restarts.get(turn / 12));
    }
    return turn < TEMPLATE_TURNS + SPLIT_TURNS
        ? generator.split(deployment, turn % 3 == 1 ? REPLICA : GROUP)
        : generator.failoverAfterSync(deployment);
  }

  private ComparedScenario template(Deployment deployment, Target named, List<Incident> restart) {
    // After two failovers, the first master could be the present one in only one of the runs.
    int failovers =
        switch (named) {
          case FIRST_MASTER -> pick(0, 1, 1);
          case PREVIOUS_MASTER -> 2;
          default -> 1;
        };
    for (int i = 0; i < failovers; i++) {
      whenSettled(anyFailover());
    }
    whenSettled(step(Kind.TEMPLATE, named));
    restart.forEach(incident -> steps.add(new Sequel(Stage.BEGUN, 500, incident)));
    (restart.isEmpty() ? afterUnreadTemplate() : afterRestart()).forEach(this::whenSettled);
    return scenario(deployment, 3, random.nextBoolean());
  }

  /** The supervisors save their state, and most of them read the file only after that. */
  private List<Incident> afterUnreadTemplate() {
    return switch (random.nextInt(8)) {
      case 0 -> List.of(anyFailover());
      case 1 -> List.of(anyFailover(), IN_TURN);
      case 2, 3 -> List.of(anyFailover(), TOGETHER);
      case 4, 5 -> List.of(LOSS, POWER_CUT);
      default -> List.of(pick(step(Kind.FLUSH_CONFIG, GROUP), FAILOVER), POWER_CUT_WITH_LOSS);
    };
  }

  private List<Incident> afterRestart() {
    return random.nextInt(4) == 0 ? List.of() : List.of(pick(FAILOVER, LOSS, POWER_CUT_WITH_LOSS));
  }

  private ComparedScenario split(Deployment deployment, Target nodes) {
    if (random.nextInt(3) == 0) {
      whenSettled(anyFailover());
    }
    whenSettled(step(Kind.SPLIT_OFF, nodes));
    int delay = pick(500, POLLED_MILLIS, POLLED_MILLIS);
    steps.add(new Sequel(Stage.BEGUN, delay, step(Kind.RESET, GROUP)));
    if (random.nextBoolean()) {
      whenSettled(nodes == REPLICA ? pick(LOSS, FAILOVER) : TOGETHER);
    }
    return scenario(deployment, 3, random.nextBoolean());
  }

  /**
   * A pair, so that no other replica can be promoted. The delay of the sync lets the supervisors
   * reconnect first; without it, chance would decide whether redis-sentinel accepts the command.
   */
  private ComparedScenario failoverAfterSync(Deployment deployment) {
    for (int round = 0; round < 2; round++) {
      whenSettled(pick(new Incident(Kind.LOST_DISK, REPLICA, pick(BRIEF, LONG)), CRASH));
      steps.add(new Sequel(Stage.SYNCED, 0, FAILOVER));
    }
    return scenario(deployment, 2, true);
  }

  private ComparedScenario scenario(Deployment deployment, int servers, boolean delaysSync) {
    // Without an append-only file, a power cut would lose the writes in both runs.
    boolean hasPowerCut = steps.stream().anyMatch(s -> s.incident().kind().stopsAllServers());
    Persistence persistence = hasPowerCut ? Persistence.AOF : pick(Persistence.values());
    ServerBinary binary = pick(ServerBinary.REDIS, ServerBinary.REDIS_8, ServerBinary.VALKEY_9);
    return new ComparedScenario(
        seed,
        new Topology(binary, servers, persistence, delaysSync, false, false),
        deployment,
        Workload.STEADY_WRITES,
        2_000,
        steps.get(0).incident(),
        List.copyOf(steps.subList(1, steps.size())));
  }

  private Incident anyFailover() {
    return pick(FAILOVER, FAILOVER, CRASH);
  }

  private void whenSettled(Incident incident) {
    steps.add(new Sequel(Stage.SETTLED, 0, incident));
  }

  private static Incident step(Kind kind, Target target) {
    return new Incident(kind, target, PERMANENT);
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
