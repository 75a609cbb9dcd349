package io.sentinelha.it.checker;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * One fault of servers with {@code sync-replicas 1}, from a healthy group to a healthy group. A
 * write may be lost only if every server that had it was killed.
 */
final class SyncFaultRound {

  enum Fault {
    MASTER_KILLED,
    REPLICA_KILLED,
    MASTER_PAUSED,
    REPLICA_PAUSED,
    MASTER_RESTARTED,
    REPLICA_RESTARTED,
    MASTER_SHUT_DOWN_AND_STARTED,
    BOTH_REPLICAS_KILLED,
    MASTER_AND_CURRENT_REPLICA_KILLED,
    MASTER_AND_LAGGING_REPLICA_KILLED,
    /** The replicas restart from their files, and the master only after it was replaced. */
    ALL_KILLED;

    boolean killsTwo() {
      return this == BOTH_REPLICAS_KILLED || name().startsWith("MASTER_AND_");
    }
  }

  /** The order in which two killed servers restart. */
  enum RestartOrder {
    IN_TURN,
    IN_REVERSE,
    TOGETHER
  }

  private static final int STEADY_WRITES = 800;

  /** Long enough to cover a failover and the time after it. */
  private static final int ABSENCE_MILLIS = 4_000;

  private final CheckerRun run;
  private final Random random;
  private final long began;
  private final GroupProcess master;
  private final GroupProcess replica;

  /** The replica that falls behind before several servers are killed. */
  private final GroupProcess lagging;

  private boolean hasMasterEnded;

  SyncFaultRound(CheckerRun run, Random random) throws InterruptedException {
    this.run = run;
    this.random = random;
    this.began = run.now();
    this.master = run.awaitMaster();
    int choice = random.nextInt(2);
    this.replica = run.group().serversExcept(master).get(choice);
    this.lagging = run.group().serversExcept(master).get(1 - choice);
  }

  void execute(Fault fault, RestartOrder order, FalseAlarmDetector alarms)
      throws IOException, InterruptedException {
    run.awaitWrites(STEADY_WRITES);
    run.report(fault + (fault.killsTwo() ? " " + order : "") + " (master " + master + ")");
    inject(fault, order);
    run.heal();
    long healed = run.now();
    CheckerRun.requireInTime(
        () -> alarms.isQuietSince(healed) && run.group().isHealthy(), "the group has not settled");
    alarms.check(hasMasterEnded ? Optional.of(master) : Optional.empty());
  }

  /** The heal that follows restarts and resumes the remaining servers. */
  private void inject(Fault fault, RestartOrder order) throws IOException, InterruptedException {
    switch (fault) {
      case MASTER_KILLED -> {
        kill(master);
        awaitReplacement();
      }
      case REPLICA_KILLED -> {
        kill(replica);
        sleep(0, ABSENCE_MILLIS);
      }
      case MASTER_PAUSED, REPLICA_PAUSED -> {
        (fault == Fault.MASTER_PAUSED ? master : replica).pause();
        sleep(1_200, 10_000);
      }
      case MASTER_RESTARTED, REPLICA_RESTARTED -> {
        kill(fault == Fault.MASTER_RESTARTED ? master : replica);
        sleep(0, 80);
      }
      case MASTER_SHUT_DOWN_AND_STARTED -> {
        hasMasterEnded = true;
        master.shutDown();
      }
      case BOTH_REPLICAS_KILLED -> {
        killAfterLag(replica, lagging);
        restart(replica, lagging, order);
      }
      case MASTER_AND_CURRENT_REPLICA_KILLED -> {
        killAfterLag(master, replica);
        lagging.resume();
        exemptWritesMissingOn(List.of(lagging));
        restart(master, replica, order);
      }
      case MASTER_AND_LAGGING_REPLICA_KILLED -> {
        killAfterLag(master, lagging);
        exemptWritesMissingOn(List.of(replica));
        restart(master, lagging, order);
      }
      case ALL_KILLED -> {
        killAfterLag(master, lagging, replica);
        NamespaceGroup.startAll(List.of(lagging, replica));
        exemptWritesMissingOn(List.of(lagging, replica));
        awaitReplacement();
      }
    }
  }

  private void kill(GroupProcess... servers) throws InterruptedException {
    hasMasterEnded |= List.of(servers).contains(master);
    GroupProcess.killAtOnce(List.of(servers));
  }

  private void killAfterLag(GroupProcess... servers) throws IOException, InterruptedException {
    lagging.pause();
    sleep(100, 300); // Less than down-after.
    kill(servers);
  }

  private void restart(GroupProcess first, GroupProcess second, RestartOrder order)
      throws IOException, InterruptedException {
    sleep(0, ABSENCE_MILLIS);
    (order == RestartOrder.IN_REVERSE ? second : first).start();
    if (order != RestartOrder.TOGETHER) {
      sleep(0, ABSENCE_MILLIS);
    }
  }

  /** The delay is part of the fault, not a wait for a condition. */
  private void sleep(int fromMillis, int toMillis) throws InterruptedException {
    Thread.sleep(random.nextInt(fromMillis, toMillis + 1));
  }

  private void awaitReplacement() throws InterruptedException {
    CheckerRun.require(
        run.awaitFailover(master, CheckerRun.STUCK_TIMEOUT), "no replica was promoted");
  }

  private void exemptWritesMissingOn(List<GroupProcess> survivors) throws InterruptedException {
    Set<Long> surviving = new HashSet<>();
    for (GroupProcess survivor : survivors) {
      CheckerRun.requireInTime(
          () -> hasAppliedAll(survivor) && readAll(survivor, surviving),
          survivor + " cannot be read");
    }
    run.log().exempt(master.name(), began, surviving);
    run.report(survivors + " have " + surviving.size() + " writes");
  }

  /** Whether it has noticed the master's end, and so has applied all that the master sent. */
  private boolean hasAppliedAll(GroupProcess survivor) throws IOException {
    return !survivor.info("master_link_status").equals("up")
        || !survivor.info("master_host").equals(master.address());
  }

  private boolean readAll(GroupProcess server, Set<Long> values) throws IOException {
    try (ListClient client = new ListClient(server, run.log())) {
      for (String key : run.log().keys()) {
        values.addAll(
            client.readInAnyRole(key).orElseThrow(() -> new IOException("an error reply")));
      }
    }
    return true;
  }
}
