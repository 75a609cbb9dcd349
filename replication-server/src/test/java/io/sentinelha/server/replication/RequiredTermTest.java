package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ManagedGroup.assertConfirms;
import static io.sentinelha.server.replication.ManagedGroup.assertUnconfirmed;
import static io.sentinelha.server.replication.ManagedGroup.replicaOf;
import static io.sentinelha.server.replication.ManagedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** sync-requires-term, by which a member that has lost its disk knows that it was one. */
final class RequiredTermTest {

  private final int port = FreePorts.next();
  @TempDir private Path directory;

  private Path configuration() {
    return directory.resolve("server.conf");
  }

  private ReplicationTestNode startOnEmptyDisk() throws Exception {
    Path data = directory.resolve("data");
    if (Files.exists(data)) {
      ManagedGroup.delete(data);
    } else {
      Files.write(
          configuration(),
          List.of("port " + port, "bind 127.0.0.1", "save \"\"", "sync-replicas 1"));
    }
    Files.createDirectory(data);
    return ReplicationTestNode.bundled(
        port, List.of(configuration().toString(), "--dir", data.toString()));
  }

  @Test
  void aMasterThatLostItsDiskConfirmsNothingWithANewReplicaUntilItIsElected() throws Exception {
    try (ManagedGroup group = new ManagedGroup(directory)) {
      try (ReplicationTestNode member = startOnEmptyDisk()) {
        group.promise(member);
      }

      try (ReplicationTestNode empty = startOnEmptyDisk()) {
        ReplicationTestNode replica = group.start(FreePorts.next(), replicaOf(empty));
        // From here on, a master that was never a member confirms writes.
        until(() -> replica.info("replication_rank").matches("[1-9].*"));

        assertThat(empty.info("replication_awaits_term")).isEqualTo("1");
        assertUnconfirmed(empty, "SET k v");
        assertUnconfirmed(empty, "DEL missing");
        replica.caughtUpWith(empty);
        group.elect(empty, replica);
        assertConfirms(empty);
      }
    }
  }

  @Test
  void aServerThatLeavesItsGroupNeedsNoTermAfterARestart() throws Exception {
    try (ManagedGroup group = new ManagedGroup(directory);
        ReplicationTestNode member = startOnEmptyDisk()) {
      group.promise(member);
      assertThat(configuration()).content().contains("sync-requires-term yes");

      member.line("CONFIG SET sync-replicas 0");

      assertThat(configuration()).content().doesNotContain("sync-requires-term yes");
    }
  }
}
