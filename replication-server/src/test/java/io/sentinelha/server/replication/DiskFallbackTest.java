package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ManagedGroup.OK;
import static io.sentinelha.server.replication.ManagedGroup.assertConfirms;
import static io.sentinelha.server.replication.ManagedGroup.isCaughtUp;
import static io.sentinelha.server.replication.ManagedGroup.position;
import static io.sentinelha.server.replication.ManagedGroup.replicaOf;
import static io.sentinelha.server.replication.ManagedGroup.report;
import static io.sentinelha.server.replication.ManagedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.ViewChange;
import io.sentinelha.server.rdb.RdbBuilder;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Full syncs of a replica that has no memory for both data sets. */
final class DiskFallbackTest {

  /** Empty databases take 150 kB. */
  static final String NO_MEMORY = "CONFIG SET replica-ignore-maxmemory no maxmemory 240kb";

  private static final String ID = "a".repeat(40);
  private static final String OLD = "$3\r\nold\r\n";

  @TempDir Path directory;

  /** More than one batch, so that the load falls back before it reads what a test appends. */
  private static RdbBuilder dump() {
    RdbBuilder dump = RdbBuilder.version(10).key(0, "k").string("new");
    for (int i = 0; i < 300; i++) {
      dump.u8(0xfe, 0);
    }
    return dump;
  }

  private TestServer replicaWithData(Path files, FakeMaster master) throws Exception {
    TestServer replica = new TestServer(files, "--appendonly", "yes");
    replica.line("SET k old");
    replica.line(NO_MEMORY);
    replica.line("REPLICAOF 127.0.0.1 " + master.port());
    master.acceptNext();
    return replica;
  }

  private static void send(FakeMaster master, byte[] dump) throws IOException {
    master.send("+FULLRESYNC " + ID + " 100\r\n$" + dump.length + "\r\n").send(dump);
  }

  @Test
  void theOldDataStaysUnlessTheFileWouldLoad() throws Exception {
    byte[] wrongChecksum = dump().end();
    wrongChecksum[wrongChecksum.length - 1] ^= 1;
    List<byte[]> unusable =
        List.of(
            wrongChecksum,
            dump().key(2, "set").u8(2).string("twice").string("twice").end(),
            dump().key(7, "module").u8(1, 0).end(),
            dump().u8(0xfe, 16).key(0, "in a missing database").string("v").end(),
            RdbBuilder.version(10).end()); // An empty master.
    for (byte[] dump : unusable) {
      Path files = Files.createTempDirectory(directory, "replica");
      try (FakeMaster master = new FakeMaster();
          TestServer replica = replicaWithData(files, master)) {
        send(master, dump);
        assertThat(master.isClosed()).isTrue();
        assertThat(replica.line("GET k")).isEqualTo(OLD);
        assertThat(replica.info("master_replid")).isNotEqualTo(ID);
        until(() -> names(files).equals(List.of("appendonlydir")));
      }
    }
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> !name.endsWith(".lock"))
          .toList();
    }
  }

  /** Only the load itself can find a key that appears twice. */
  @Test
  void aFailureAfterTheDropEndsTheServerAndARestartHasTheOldData() throws Exception {
    try (FakeMaster master = new FakeMaster();
        TestServer replica = replicaWithData(directory, master)) {
      send(master, dump().key(0, "k").string("again").end());
      until(() -> replica.ended == 1);
      assertThat(replica.line("GET k")).startsWith("-LOADING");
      assertThat(replica.line("DEBUG RELOAD")).startsWith("-LOADING");
      assertThat(replica.info("master_link_status")).isEqualTo("down");
    }
    try (TestServer restarted = new TestServer(directory, "--appendonly", "yes")) {
      assertThat(restarted.line("GET k")).isEqualTo(OLD);
    }
  }

  @Test
  void theLoadOutlivesItsLinkAndIsResumedInTheDatabaseOfTheStream() throws Exception {
    try (FakeMaster master = new FakeMaster();
        TestServer replica = replicaWithData(directory, master)) {
      replica.line("CONFIG SET key-load-delay 3000");
      send(master, dump().u8(0xfa).string("repl-stream-db").string("3").end());
      until(() -> replica.info("loading").equals("1") || replica.info("master_replid").equals(ID));
      master.cut();

      assertThat(master.acceptNext()).isEqualTo("PSYNC " + ID + " 101");
      master.send("+CONTINUE\r\n" + FakeMaster.encoded("SET later v")).acknowledged(101);
      assertThat(replica.line("GET k")).isEqualTo("$3\r\nnew\r\n");
      assertThat(replica.info("db3")).startsWith("keys=1,");
      assertThat(replica.info("aof_enabled")).isEqualTo("1");
    }
  }

  /** The member {@code c} needs a full sync. */
  @Nested
  final class InALosslessGroup extends ManagedGroupFixture {

    private void leaveBehind() throws Exception {
      a.line("CONFIG SET repl-backlog-size 16kb");
      group.promise(c);
      for (int i = 0; i < 10; i++) {
        assertThat(a.line("SET late " + "x".repeat(30_000))).isEqualTo(OK);
      }
      c.line(NO_MEMORY);
    }

    @Test
    void withoutItsDataAMemberServesAndPromisesNothingAndARestartUndoesTheDrop() throws Exception {
      leaveBehind();
      c.line("CONFIG SET key-load-delay 2000000000");
      Report before = report(c);
      try (RawClient reader = new RawClient(c.port());
          RawClient supervisor = new RawClient(c.port())) {
        reader.call("MULTI");
        reader.call("GET", "k");
        supervisor.call("MULTI");
        supervisor.call("REPLICAOF", "NO", "ONE");
        group.elect(a, b); // c reconnects by itself.
        until(() -> c.info("loading").equals("1"));

        assertThat(reader.call("EXEC")).contains("LOADING");
        assertThat(supervisor.call("EXEC")).contains("LOADING");
      }
      for (String request :
          List.of("GET k", "REPLICATION PROMISE 99.1", "PSYNC ? -1", "SAVE", "BGREWRITEAOF")) {
        assertThat(c.line(request)).startsWith("-LOADING");
      }
      assertThat(c.info("replication_rank")).isEmpty();

      c = group.restart(c, ManagedGroup.DURABLE);
      assertThat(report(c).rank()).isEqualTo(before.rank());
      assertThat(report(c).witness()).isTrue();
      assertThat(c.line("EXISTS k late")).isEqualTo(":1\r\n");
    }

    @Test
    void aMemberConfirmsWritesAfterwardsAndKeepsThemInItsFiles() throws Exception {
      leaveBehind();
      group.elect(a, b, c);
      assertThat(c.number("rdb_last_load_keys_loaded")).isEqualTo(2);
      group.stop(b);
      assertConfirms(a);

      long fullSyncs = a.number("sync_full");
      c = group.restart(c, replicaOf(a));
      until(() -> isCaughtUp(c, a));
      assertThat(c.digest()).isEqualTo(a.digest());
      assertThat(a.number("sync_full")).isEqualTo(fullSyncs);
    }

    @Test
    void aCandidateFetchesThroughTheDiskAndLeads() throws Exception {
      leaveBehind();
      ViewChange change = group.promise(a, c);
      Position wanted = position(a);
      assertThat(group.fetch(c, a, wanted)).isEqualTo(OK);
      until(() -> position(c).covers(wanted));
      assertThat(c.number("rdb_last_load_keys_loaded")).isEqualTo(2);

      c.line("CONFIG SET maxmemory 0");
      group.lead(change, c, a);
      assertConfirms(c);
      assertThat(c.line("EXISTS k late")).isEqualTo(":2\r\n");
    }
  }
}
