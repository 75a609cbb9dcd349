package io.sentinelha.it.checker;

import io.sentinelha.it.checker.CheckerRun.FaultSchedule;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Upgrades a running group one process at a time. Replicas are upgraded before the master.
 *
 * @param killAfter the number of upgraded processes after which the master is killed; 0 for never
 */
record RollingUpgrade(Implementation target, UpgradeOrder order, int killAfter)
    implements FaultSchedule {

  static final int STEPS = 2 * NamespaceGroup.SIZE;

  /** At least two seconds of writes in each mix of releases. */
  private static final int WRITES_PER_STEP = 80;

  /** How long a failover may take, as a multiple of down-after. */
  private static final int FAILOVER_TIMEOUT_FACTOR = 20;

  enum UpgradeOrder {
    SUPERVISORS_FIRST,
    SERVERS_FIRST,
    INTERLEAVED;

    /** Whether a step, counted from 0, upgrades a data server. */
    boolean upgradesServer(int step) {
      return switch (this) {
        case SUPERVISORS_FIRST -> step >= NamespaceGroup.SIZE;
        case SERVERS_FIRST -> step < NamespaceGroup.SIZE;
        case INTERLEAVED -> step % 2 == 0;
      };
    }
  }

  @Override
  public void execute(CheckerRun run) throws IOException, InterruptedException {
    List<GroupProcess> pending = run.group().processes();
    for (int step = 0; step < STEPS; step++) {
      GroupProcess master = run.awaitMaster();
      GroupProcess next =
          (order.upgradesServer(step) ? run.group().servers() : run.group().supervisors())
              .stream()
                  .filter(pending::contains)
                  .min(Comparator.comparing(master::equals))
                  .orElseThrow();
      pending = NamespaceGroup.without(pending, List.of(next));
      run.report("upgrade " + next + (next.equals(master) ? ", the master" : ""));
      if (next.equals(master)) {
        run.endHealthyPeriod();
      }
      next.upgradeTo(target);
      recover(run);
      if (step + 1 == killAfter) {
        killMaster(run);
      }
    }
    // The upgraded group must be able to fail over with the state that it inherited.
    if (!killMaster(run)) {
      throw new IllegalStateException("the upgraded group did not replace its killed master");
    }
  }

  /** Kills the master, restarts it with the release it had, and returns whether it was replaced. */
  private static boolean killMaster(CheckerRun run) throws IOException, InterruptedException {
    GroupProcess master = run.awaitMaster();
    run.endHealthyPeriod();
    master.kill();
    run.report("kill " + master + ", the master");
    Duration timeout = run.spec().downAfter().multipliedBy(FAILOVER_TIMEOUT_FACTOR);
    boolean replaced = run.awaitFailover(master, timeout);
    run.report(
        replaced
            ? "failed over"
            : "NO FAILOVER within " + timeout.toSeconds() + " s; restarting the master");
    recover(run);
    return replaced;
  }

  private static void recover(CheckerRun run) throws IOException, InterruptedException {
    run.heal();
    run.awaitHealthy();
    run.awaitWrites(WRITES_PER_STEP);
    run.beginHealthyPeriod();
  }
}
