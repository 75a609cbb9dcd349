package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.TestResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of earlier releases. Those of 0814b44 have every type in its small and its large form. */
final class ReleasedFilesTest {
  /** What that server answered to DEBUG DIGEST. */
  private static final String DIGEST = "+4258de6e4879533acc4bcb5dc60968e3f18cf3e7";

  @TempDir private Path folder;

  @ParameterizedTest(name = "appendonly {0}")
  @ValueSource(strings = {"yes", "no"})
  void releasedFilesLoadCompletely(String appendOnly) throws Exception {
    Path dir = folder.resolve("data");
    Path released = copy("released", dir);
    try (ReplicationTestNode ours =
        ReplicationTestNode.bundled(
            dir,
            "--appendonly",
            appendOnly,
            "--aclfile",
            "users.acl",
            "--replicaof",
            "127.0.0.1",
            "" + FreePorts.next())) {
      ReplicationTestNode.until(() -> ours.number("loading") == 0);
      assertThat(ours.digest()).isEqualTo(DIGEST);
      assertThat(ours.line("XPENDING x g")).startsWith("*4\r\n:1\r\n");
      assertThat(ours.number("replication_fenced_epoch")).isEqualTo(7);
      assertThat(ours.line("ACL LIST")).contains(Files.readAllLines(released.resolve("users.acl")));
      assertThat(ours.line("AUTH app Ex4mplePass")).isEqualTo("+OK\r\n");
    }
  }

  /** A replica of release fba73d48 confirmed a write, was fenced in epoch 7, and was killed. */
  @Test
  void aFirstPromiseBuildsOnTheReleasedRankAndFence() throws Exception {
    try (ManagedGroup group = new ManagedGroup(folder)) {
      ReplicationTestNode empty = group.start();
      int port = FreePorts.next();
      copy("fba73d48/released", group.directory(port));
      ReplicationTestNode upgraded = group.start(port, ManagedGroup.replicaOf(empty));
      String rank = upgraded.info("replication_rank");
      assertThat(rank).isEqualTo("3503340513/0.1.231");
      assertThat(upgraded.line("REPLICATION PROMISE 7.1")).startsWith("-STALEEPOCH");

      group.promise(upgraded);
      upgraded = group.restart(upgraded, ManagedGroup.replicaOf(empty));

      assertThat(upgraded.info("replication_rank")).isEqualTo(rank);
      assertThat(upgraded.info("replication_witness")).isEqualTo("1");
      group.elect(upgraded, empty);
      ManagedGroup.assertConfirms(upgraded);
      assertThat(rank).startsWith(ManagedGroup.view(upgraded).era() + "/");
      assertThat(empty.line("GET k")).contains("acknowledged");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis.rdb", "valkey.rdb"})
  void expiringHashFieldsLoadFromBothDialects(String file) throws Exception {
    Path dir = folder.resolve("data");
    copy("1.0.0/released", dir);
    Files.delete(dir.resolve("replication.view"));
    try (ReplicationTestNode server = ReplicationTestNode.bundled(dir, "--dbfilename", file)) {
      assertHasExpiringField(server);
    }
  }

  /** A replica in a lossless group of release 1.0.0 was killed. */
  @Test
  void aMemberKeepsItsPromiseViewAndRank() throws Exception {
    Path dir = folder.resolve("data");
    copy("1.0.0/released", dir);
    try (ReplicationTestNode server =
        ReplicationTestNode.bundled(
            dir,
            "--appendonly",
            "yes",
            "--appendfsync",
            "always",
            "--replicaof",
            "127.0.0.1",
            "" + FreePorts.next())) {
      assertHasExpiringField(server);
      assertThat(server.info("replication_member")).isEqualTo("fc172d36f323");
      assertThat(server.info("replication_promised")).isEqualTo("1.1713260365");
      assertThat(server.info("replication_view")).startsWith("4204973311/1.1713260365.0;1,");
      assertThat(server.info("replication_rank")).startsWith("4204973311/1.1713260365.");
      assertThat(server.info("replication_witness")).isEqualTo("1");
    }
  }

  /** A lossless group was killed, one replica before the write of "late". */
  @ParameterizedTest
  @CsvSource({
    "1.0.0, master",
    "1.0.0, replica",
    "1.1.0, master",
    "1.1.0, replica",
    "1.2.0, master",
    "1.2.0, replica",
    "1.3.0, master",
    "1.3.0, replica",
    "1.4.0, master",
    "1.4.0, replica"
  })
  void aReleasedGroupElectsAServerWithEveryWrite(String release, String survivor) throws Exception {
    try (ManagedGroup group = new ManagedGroup(folder)) {
      ReplicationTestNode stale = startReleasedMember(group, release, "stale");
      ReplicationTestNode current = startReleasedMember(group, release, survivor);
      assertThat(group.promise(stale).setWithoutQuorum()).isPresent();
      assertThat(group.promise(stale, current).isUpToDate(ManagedGroup.report(stale))).isFalse();

      group.elect(current, stale);

      ManagedGroup.assertConfirms(current);
      assertThat(stale.line("EXISTS early late")).isEqualTo(":2\r\n");
      assertThat(group.viewFile(stale)).content().startsWith("format 2");
    }
  }

  /** The append-only file ends cleanly, so only replication.acked shows that it lacks a write. */
  @ParameterizedTest
  @ValueSource(strings = {"1.2.0", "1.3.0", "1.4.0"})
  void aMemberKnowsFromItsReleasedRecordThatItHasLostAWrite(String release) throws Exception {
    try (ManagedGroup group = new ManagedGroup(folder)) {
      int port = FreePorts.next();
      copy(release + "/group/released/master", group.directory(port));
      Path log = group.directory(port).resolve("appendonlydir/appendonly.aof.2.incr.aof");
      String whole = Files.readString(log);
      Files.writeString(
          log, whole.substring(0, whole.lastIndexOf("*3\r\n", whole.indexOf("late"))));

      ReplicationTestNode server = group.start(port, ManagedGroup.DURABLE);

      assertThat(server.number("replication_witness")).isZero();
    }
  }

  private static ReplicationTestNode startReleasedMember(
      ManagedGroup group, String release, String name) throws Exception {
    int port = FreePorts.next();
    copy(release + "/group/released/" + name, group.directory(port));
    return group.start(port, ManagedGroup.DURABLE);
  }

  /** Release 1.0.0 stored no history between a change of the replication ID and the next term. */
  @ParameterizedTest
  @CsvSource({"782, 1, 4204973311/1.1713260365.782", "99999, 0, 0/0.0.0"})
  void aRankWithoutHistoryCountsIfTheDataReachIt(long offset, int witness, String rank)
      throws Exception {
    try (ManagedGroup group = new ManagedGroup(folder)) {
      int port = FreePorts.next();
      copy("1.0.0/released", group.directory(port));
      Path file = group.directory(port).resolve("replication.view");
      Files.writeString(
          file, Files.readString(file).replaceAll("782\\s+history \\w+", offset + "\nhistory -"));

      ReplicationTestNode server =
          group.restart(group.start(port, ManagedGroup.DURABLE), ManagedGroup.DURABLE);

      assertThat(server.info("replication_rank")).isEqualTo(rank);
      assertThat(server.number("replication_witness")).isEqualTo(witness);
      assertThat(file).content().startsWith("format 2").doesNotContain("history -");
    }
  }

  private static void assertHasExpiringField(ReplicationTestNode server) throws Exception {
    ReplicationTestNode.until(() -> server.number("loading") == 0);
    assertThat(server.line("HPEXPIRETIME h FIELDS 2 kept expiring"))
        .isEqualTo("*2\r\n:-1\r\n:32503680000000\r\n");
  }

  private static Path copy(String resource, Path target) throws IOException {
    return TestResources.copy("io/sentinelha/server/" + resource, target);
  }
}
