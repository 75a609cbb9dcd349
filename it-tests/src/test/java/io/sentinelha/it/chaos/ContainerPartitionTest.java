package io.sentinelha.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ContainerGroup;
import io.sentinelha.group.ContainerNode;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.PinnedWriter;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Network partitions between containers, with a client on the old master's side. */
final class ContainerPartitionTest {

  private static final int DOWN_AFTER_MILLIS = 2_000;
  private static final int FAILOVER_MILLIS = 60_000;
  private static final int LAG_SECONDS = 2;

  /** A server checks its replicas' lag once a second, and counts it in whole seconds. */
  private static final long WINDOW_MILLIS = (LAG_SECONDS + 2) * 1_000L;

  @Test
  void withoutAGuardWhatTheOldMasterAcknowledgesInAPartitionIsLost() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          try (PinnedWriter writer = new PinnedWriter(old.host(), old.port())) {
            Cut cut = Cut.of(group, writer, old);
            ContainerNode master = group.awaitOtherPrimary(old, FAILOVER_MILLIS);
            cut.awaitWriteAfter(master);

            Loss loss = cut.heal(master);
            loss.print("without a guard");
            assertThat(loss.count()).isPositive();
          }
        });
  }

  @Test
  void withAGuardTheLossStaysWithinTheLagWindow() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          Await.until("the guard is set", FAILOVER_MILLIS, () -> isGuarded(old));
          try (PinnedWriter writer = new PinnedWriter(old.host(), old.port())) {
            Cut cut = Cut.of(group, writer, old);
            ContainerNode master = group.awaitOtherPrimary(old, FAILOVER_MILLIS);
            Await.until(
                "the isolated master refuses writes",
                FAILOVER_MILLIS,
                () -> writer.firstRefusedAfter(cut.nanos()).isPresent());

            Loss loss = cut.heal(master);
            loss.print("with the guard");
            assertThat(loss.lastMillis()).isLessThanOrEqualTo(WINDOW_MILLIS);
          }
        },
        "sentinel min-replicas-to-write " + ContainerGroup.NAME + " 1",
        "sentinel min-replicas-max-lag " + ContainerGroup.NAME + " " + LAG_SECONDS);
  }

  @Test
  void aSupervisorInTheMinorityDoesNotFailOverAndFollowsAfterwards() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          ContainerNode minority = group.supervisors().get(0);
          ContainerNode[] majority = {group.supervisors().get(1), group.supervisors().get(2)};
          group.partition(old, minority);

          ContainerNode master = group.awaitOtherPrimary(old, FAILOVER_MILLIS, majority);
          Await.until(
              "the minority reports NOQUORUM",
              FAILOVER_MILLIS,
              () -> checkQuorum(minority).contains("NOQUORUM"));
          assertThat(group.masterAt(minority).name).isEqualTo(old.name);

          old.heal();
          minority.heal();
          group.awaitHealthy(master);
          assertThat(minority.output())
              .contains("+config-update-from")
              .doesNotContain("+try-failover");
        });
  }

  private static boolean isGuarded(ContainerNode server) throws IOException {
    try (RespClient client = server.connect()) {
      RespValue reply = client.call("CONFIG", "GET", "min-replicas-to-write");
      return "1".equals(RespClient.toMap(reply).get("min-replicas-to-write"));
    }
  }

  private static String checkQuorum(ContainerNode supervisor) throws IOException {
    try (RespClient client = supervisor.connect()) {
      return client.call("SENTINEL", "CKQUORUM", ContainerGroup.NAME).toString();
    }
  }

  /** A partition that isolates the master and its client from all other nodes. */
  private record Cut(ContainerGroup group, PinnedWriter writer, ContainerNode old, long nanos) {

    static Cut of(ContainerGroup group, PinnedWriter writer, ContainerNode old) throws Exception {
      Await.until("writes flow", FAILOVER_MILLIS, () -> writer.acknowledged().size() > 100);
      group.partition(old);
      return new Cut(group, writer, old, System.nanoTime());
    }

    /** Waits until the old master has acknowledged a write that the new master cannot have. */
    void awaitWriteAfter(ContainerNode master) throws Exception {
      assertThat(master.isMaster()).isTrue();
      int before = writer.acknowledged().size();
      Await.until(
          "the isolated master still takes writes",
          FAILOVER_MILLIS,
          () -> writer.acknowledged().size() > before);
    }

    /** Ends the partition, waits until the group is healthy, and counts the lost writes. */
    Loss heal(ContainerNode master) throws Exception {
      old.heal();
      group.awaitHealthy(master);
      writer.close();
      return new Loss(
          writer.acknowledged().size(), writer.missingOn(master.host(), master.port()), nanos);
    }
  }

  /**
   * The writes lost in the partition.
   *
   * @param acknowledged all writes that the former master acknowledged
   * @param missing those of them that the new master lacks
   * @param cut the moment of the partition
   */
  private record Loss(int acknowledged, List<PinnedWriter.Write> missing, long cut) {

    int count() {
      return missing.size();
    }

    /** From the start of the partition to the last lost write; negative if that came first. */
    long lastMillis() {
      return missing.stream()
          .mapToLong(write -> TimeUnit.NANOSECONDS.toMillis(write.nanos() - cut))
          .max()
          .orElse(Long.MIN_VALUE);
    }

    void print(String how) {
      System.out.printf(
          "partition %s: %d of %d acknowledged writes lost, the last one %d ms into the partition%n",
          how, count(), acknowledged, lastMillis());
    }
  }
}
