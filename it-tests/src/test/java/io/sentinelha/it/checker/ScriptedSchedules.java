package io.sentinelha.it.checker;

import static io.sentinelha.it.checker.OperationHistory.seconds;

import io.sentinelha.it.checker.OperationHistory.Append;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Fixed fault schedules for known ways to lose writes. */
final class ScriptedSchedules {

  /** About a second of writes. */
  private static final int WRITES = 40;

  /** Leaves time for a split election. */
  private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(45);

  /** Beyond down-after: how long the supervisors get to promote a replica that lacks writes. */
  private static final Duration UNSAFE_PROMOTION_WINDOW = Duration.ofSeconds(8);

  private ScriptedSchedules() {}

  /** Each kind of {@link MemberFault}, of a replica and of the master. */
  static void memberFaults(CheckerRun run) throws IOException, InterruptedException {
    for (boolean hitsMaster : List.of(false, true)) {
      for (MemberFault.Kind kind : MemberFault.Kind.values()) {
        MemberFaultInjector.execute(run, new MemberFault(kind, hitsMaster, true, 0));
      }
    }
  }

  /**
   * Partitions the master and one supervisor from the rest until a new master acknowledges writes.
   * With asynchronous replication, the old master acknowledges writes that the heal discards.
   */
  static void splitBrain(CheckerRun run) throws IOException, InterruptedException {
    GroupProcess master = run.awaitMaster();
    List<GroupProcess> minority = List.of(master, run.group().supervisorBeside(master));
    run.group().isolate(minority);
    run.report("isolate " + minority);
    if (!run.awaitFailover(master, FAILOVER_TIMEOUT)) {
      throw new IllegalStateException("the majority did not replace the isolated master");
    }
    run.awaitWrites(WRITES);
    run.heal();
  }

  /** Isolates the master for a fixed time, and reports how long it went on acknowledging. */
  static void partition(CheckerRun run, Duration length) throws IOException, InterruptedException {
    GroupProcess master = run.awaitMaster();
    run.group().isolate(List.of(master, run.group().supervisorBeside(master)));
    long isolated = run.now();
    run.report("isolate " + master);
    Thread.sleep(length.toMillis());
    run.heal();
    run.awaitHealthy();
    long lastAcknowledged =
        run.log().toHistory(Map.of()).appends().stream()
            .filter(append -> append.isAcknowledged() && append.server().equals(master.name()))
            .mapToLong(Append::end)
            .reduce(isolated, Math::max);
    run.report(master + " kept acknowledging for " + seconds(lastAcknowledged - isolated));
  }

  /**
   * Leaves only a replica that lacks acknowledged writes, beside a supervisor whose last
   * information is that the other replica was down. That replica must not be promoted.
   */
  static void staleReplica(CheckerRun run) throws IOException, InterruptedException {
    NamespaceGroup group = run.group();
    GroupProcess master = run.awaitMaster();
    GroupProcess stale = group.serversExcept(master).get(0);
    GroupProcess current = group.serversExcept(master).get(1);

    current.kill();
    run.report("kill " + current);
    run.awaitWrites(4 * WRITES); // Meanwhile, the supervisors notice that it is down.

    List<GroupProcess> partitioned = List.of(stale, group.supervisorBeside(stale));
    group.isolate(partitioned);
    current.start();
    run.report("isolate " + partitioned + ", start " + current);
    run.awaitWrites(WRITES); // Only the restarted replica can confirm these.

    List<GroupProcess> killed = List.of(current, group.supervisorBeside(current), master);
    for (GroupProcess process : killed) {
      process.kill();
    }
    group.reconnect();
    run.report("kill " + killed + ", reconnect " + partitioned);
    boolean promoted =
        Polling.until(
            run.spec().downAfter().plus(UNSAFE_PROMOTION_WINDOW),
            () ->
                group
                    .masterAccordingTo(group.supervisorBeside(stale))
                    .filter(stale::equals)
                    .isPresent());
    run.report(stale + (promoted ? " was promoted alone" : " was not promoted"));
    run.heal();
  }

  /**
   * Hides the master from the supervisors only, so that its replicas acknowledge during the
   * failover.
   */
  static void hiddenMaster(CheckerRun run) throws IOException, InterruptedException {
    GroupProcess master = run.awaitMaster();
    run.group().filter().partition(List.of(master), run.group().supervisors());
    run.report("partition " + master + " from the supervisors");
    if (!run.awaitFailover(master, FAILOVER_TIMEOUT)) {
      throw new IllegalStateException("the supervisors did not replace the hidden master");
    }
    run.awaitWrites(WRITES);
    run.heal();
  }
}
