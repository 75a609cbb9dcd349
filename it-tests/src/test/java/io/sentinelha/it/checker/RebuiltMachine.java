package io.sentinelha.it.checker;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Checks that a lossless group is created once. After a power failure, the master's machine returns
 * with an empty disk and gets a new replica, while the other members are still down. Only the files
 * of two supervisors then show that the group exists.
 */
final class RebuiltMachine {

  /** Several times as long as a first election takes. */
  private static final Duration OBSERVATION = Duration.ofSeconds(15);

  private RebuiltMachine() {}

  static void execute(CheckerRun run) throws IOException, InterruptedException {
    NamespaceGroup group = run.group();
    GroupProcess master = run.awaitMaster();
    GroupProcess supervisor = group.supervisorBeside(master);
    run.endHealthyPeriod();
    GroupProcess.killAtOnce(group.processes());
    run.report("kill all; rebuild " + master + " and " + supervisor + ", and add a replica");
    master.eraseDisk();
    supervisor.eraseDisk();
    supervisor.configure(group, NamespaceGroup.supervisorDirectives(run.spec(), master));
    NamespaceGroup.startAll(List.of(master, group.addReplica(run.spec(), master)));
    CheckerRun.requireInTime(
        () -> master.info("connected_slaves").equals("1"), "the new replica has not connected");
    NamespaceGroup.startAll(group.supervisors());

    if (Polling.until(OBSERVATION, () -> hasView(master))) {
      run.fail("empty servers have created the group again");
    }
    run.heal();
  }

  private static boolean hasView(GroupProcess server) throws IOException {
    return !server.info("replication_view").isEmpty();
  }
}
