package io.sentinelha.it.chaos;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ContainerGroup;
import io.sentinelha.group.ContainerNode;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.SentinelWriter.Acknowledged;
import io.sentinelha.it.guard.WriteGuardFixture;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** A partition separates the master, a client and one supervisor from the rest of the group. */
final class ContainerPartitionTest {

  private static final Duration PAUSE = Duration.ofMillis(5);

  @Test
  void withoutAGuardTheMajorityFailsOverAndTheOldMastersWritesAreLost() throws Exception {
    ContainerScenarios.with(
        WriteGuardFixture.DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          ContainerNode minority = group.supervisors().get(0);
          SentinelWriter writer = SentinelWriter.pinnedTo(old, "pinned", PAUSE);
          ContainerNode master;
          try (writer) {
            group.partition(old, minority);
            master = awaitFailoverByTheMajority(group, old);
            int before = writer.count();
            until("the isolated master still takes writes", () -> writer.count() > before + 1);
          }

          heal(group, master);
          assertThat(writer.missingOn(master)).isNotEmpty();
        });
  }

  @Test
  void withAGuardTheOldMasterRefusesWritesAndTheNewOneIsGuarded(TestReporter reporter)
      throws Exception {
    ContainerScenarios.with(
        WriteGuardFixture.DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          until(
              "the master is guarded",
              () -> isGuarded(old) && "2".equals(old.replication().get("min_slaves_good_slaves")));
          SentinelWriter writer = SentinelWriter.pinnedTo(old, "pinned", PAUSE);
          ContainerNode master;
          long replicated;
          try (writer) {
            replicated = awaitReplicatedWrites(group, writer);
            group.partition(old, group.supervisors().get(0));
            until("the isolated master refuses writes", () -> isRefused(writer));
            int accepted = writer.count();

            master = awaitFailoverByTheMajority(group, old);
            until("the new master takes writes", () -> reply(master, "SET", "k", "v").equals("OK"));
            assertThat(isGuarded(master)).as("the new master is guarded").isTrue();
            assertThat(writer.count()).as("writes accepted in the partition").isEqualTo(accepted);
          }

          heal(group, master);
          List<Acknowledged> lost = writer.missingOn(master);
          assertThat(lost).allMatch(write -> write.sequence() > replicated);
          reporter.publishEntry("lost %d of %d writes".formatted(lost.size(), writer.count()));
        },
        WriteGuardFixture.lines().toArray(String[]::new));
  }

  /** Returns the number of a write that all servers have. */
  private static long awaitReplicatedWrites(ContainerGroup group, SentinelWriter writer) {
    until("the client writes", () -> writer.count() > 100);
    long sequence = writer.latest().orElseThrow().sequence();
    for (ContainerNode server : group.servers()) {
      until(
          server.name + " has the write",
          () -> reply(server, "EXISTS", writer.key(sequence)).equals("1"));
    }
    return sequence;
  }

  private static ContainerNode awaitFailoverByTheMajority(ContainerGroup group, ContainerNode old)
      throws IOException {
    List<ContainerNode> supervisors = group.supervisors();
    ContainerNode minority = supervisors.get(0);
    ContainerNode master =
        group.awaitOtherPrimary(old, WAIT_MILLIS, supervisors.get(1), supervisors.get(2));
    until(
        "the minority reports NOQUORUM",
        () -> reply(minority, "SENTINEL", "CKQUORUM", ContainerGroup.NAME).contains("NOQUORUM"));
    assertThat(group.masterAt(minority).name).isEqualTo(old.name);
    return master;
  }

  private static void heal(ContainerGroup group, ContainerNode master) throws Exception {
    for (ContainerNode node : group.nodes()) {
      node.heal();
    }
    group.awaitHealthy(master);
    assertThat(group.supervisors().get(0).output())
        .contains("+config-update-from")
        .doesNotContain("+try-failover");
  }

  private static boolean isRefused(SentinelWriter writer) {
    return writer.errors().keySet().stream().anyMatch(error -> error.startsWith("NOREPLICAS"));
  }

  private static boolean isGuarded(ContainerNode server) throws IOException {
    try (RespClient client = server.connect()) {
      return WriteGuardFixture.has(client);
    }
  }

  private static String reply(ContainerNode node, String... words) throws IOException {
    try (RespClient client = node.connect()) {
      return RespClient.text(client.call(words));
    }
  }
}
