package io.sentinelha.it.chaos;

import io.sentinelha.group.Await;
import io.sentinelha.group.ContainerGroup;
import io.sentinelha.group.ContainerNode;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.it.checker.JsonOutput;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Injects one fault into a group of containers and waits until the group accepts writes again. The
 * caller heals the group afterwards.
 */
record ContainerFaults(
    ContainerGroup group, SupervisorMounts machines, SentinelWriter writer, Random random) {

  private static final int WAIT_MILLIS = 120_000;

  enum Kind {
    KILL,
    PAUSE,
    PARTITION,
    ONE_WAY_PARTITION,
    PACKET_LOSS,
    FULL_DISK,
    CLOCK_STEP,
    ROLLING_RESTART,
    CANDIDATE_DIES,
    LEADER_DIES_ELECTED,
    LEADER_DIES_PROMOTING,
    LEADER_DIES_REPOINTING
  }

  void inject(Kind kind) throws IOException, InterruptedException {
    ContainerNode master = group.master();
    ContainerNode supervisor = group.supervisors().get(random.nextInt(ContainerGroup.NODES));
    switch (kind) {
      case KILL -> master.kill();
      case PAUSE -> master.pause();
      case PARTITION -> group.partition(master, supervisor);
      case ONE_WAY_PARTITION -> {
        supervisor.blockCallsTo(others(supervisor));
        master.kill();
      }
      case PACKET_LOSS -> {
        supervisor.losePacketsFrom(
            0.1 + 0.3 * random.nextDouble(), group.nodes().toArray(ContainerNode[]::new));
        master.kill();
      }
      case FULL_DISK -> {
        machines.disk(supervisor).fillAll();
        group.awaitFailover(group.killMaster());
        machines.disk(supervisor).free();
      }
      case CLOCK_STEP -> {
        stepClock(supervisor, random.nextInt(-7_200, 7_200));
        master.kill();
      }
      case ROLLING_RESTART -> {
        restartEach();
        return;
      }
      case CANDIDATE_DIES -> killLeader(supervisor, "+try-failover");
      case LEADER_DIES_ELECTED -> killLeader(supervisor, "crash-after-election");
      case LEADER_DIES_PROMOTING -> killLeader(supervisor, "crash-after-promotion");
      case LEADER_DIES_REPOINTING -> killLeader(supervisor, "+slave-reconf-sent");
    }
    group.awaitFailover(master);
    awaitWrite();
  }

  void awaitWrite() {
    long now = System.nanoTime();
    Await.until(
        "a write is acknowledged",
        WAIT_MILLIS,
        () -> writer.latest().filter(write -> write.nanos() > now).isPresent());
  }

  private void stepClock(ContainerNode supervisor, int seconds) throws IOException {
    machines.setClock(supervisor, seconds);
    Await.until(
        "the clock has stepped",
        WAIT_MILLIS,
        () -> {
          try (RespClient client = supervisor.connect()) {
            long reported =
                JsonOutput.parse(RespClient.text(client.call("SENTINEL", "STATUS")))
                    .path("timeMillis")
                    .asLong(0);
            return Math.abs(reported - System.currentTimeMillis() - 1_000L * seconds) < 1_000;
          }
        });
  }

  private void restartEach() throws IOException, InterruptedException {
    List<ContainerNode> nodes = new ArrayList<>(group.nodes());
    Collections.shuffle(nodes, random);
    for (ContainerNode node : nodes) {
      node.terminate();
      group.heal();
      awaitWrite();
    }
  }

  /** Makes this supervisor the leader of a failover, and kills it at an event or a crash point. */
  private void killLeader(ContainerNode leader, String moment)
      throws IOException, InterruptedException {
    // With an unreachable quorum, the other supervisors vote but never start an election.
    setQuorum(others(leader), ContainerGroup.NODES + 1);
    if (moment.startsWith("crash")) {
      ContainerScenarios.sendExpectingOk(leader, "SENTINEL", "SIMULATE-FAILURE", moment);
      group.killMaster();
      Await.until("the leader crashes", WAIT_MILLIS, () -> !leader.isAlive());
    } else {
      try (RespClient events = leader.connect()) {
        events.call("SUBSCRIBE", moment);
        group.killMaster();
        events.receive(WAIT_MILLIS);
        leader.kill();
      }
    }
    setQuorum(others(leader), 2);
  }

  static void setQuorum(ContainerNode[] supervisors, int quorum) throws IOException {
    for (ContainerNode supervisor : supervisors) {
      ContainerScenarios.sendExpectingOk(
          supervisor, "SENTINEL", "SET", ContainerGroup.NAME, "quorum", "" + quorum);
    }
  }

  private ContainerNode[] others(ContainerNode supervisor) {
    return group.supervisors().stream()
        .filter(node -> !node.equals(supervisor))
        .toArray(ContainerNode[]::new);
  }
}
