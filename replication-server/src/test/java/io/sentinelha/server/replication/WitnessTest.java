package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ManagedGroup.DURABLE;
import static io.sentinelha.server.replication.ManagedGroup.OK;
import static io.sentinelha.server.replication.ManagedGroup.assertConfirms;
import static io.sentinelha.server.replication.ManagedGroup.assertUnconfirmed;
import static io.sentinelha.server.replication.ManagedGroup.position;
import static io.sentinelha.server.replication.ManagedGroup.replicaOf;
import static io.sentinelha.server.replication.ManagedGroup.report;
import static io.sentinelha.server.replication.ManagedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.ViewChange;
import io.sentinelha.testkit.NeedsLinux;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a server claims about its data after a restart, and the file replication.view. */
@NeedsLinux // The server reads the kernel's boot ID.
final class WitnessTest extends ManagedGroupFixture {

  /** Stops b after a promise that keeps it from catching up, and returns its last report. */
  private Report stopWaiting() throws Exception {
    group.promise(b);
    Report last = report(b);
    group.stop(b);
    return last;
  }

  private void editViewFile(String regex, String replacement) throws IOException {
    Path file = group.viewFile(b);
    Files.writeString(file, Files.readString(file).replaceAll(regex, replacement));
  }

  private Path appendOnlyFile() throws IOException {
    try (Stream<Path> files = Files.list(group.directory(b.port()).resolve("appendonlydir"))) {
      return files.filter(file -> file.toString().endsWith(".incr.aof")).findAny().orElseThrow();
    }
  }

  @Test
  void anIntactRestartChangesNothingEvenWithCrlfInTheFile() throws Exception {
    Report before = stopWaiting();
    editViewFile("\n", "\r\n");

    b = group.start(b.port(), replicaOf(a));

    assertThat(report(b)).isEqualTo(before);
    assertThat(before.witness()).isTrue();
  }

  @Test
  void aServerRestartedBetweenPromotionAndLeadKeepsItsRank() throws Exception {
    group.promise(b);
    Rank before = report(b).rank();
    group.reconfigure(b, "NO ONE");
    assertUnconfirmed(b, "SET junk 1");

    b = group.restart(group.restart(b, DURABLE), DURABLE);

    assertThat(report(b).rank()).isEqualTo(before);
    assertThat(report(b).witness()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"everysec, process, false", "always, reboot, true"})
  void afterARebootOnlyAppendfsyncAlwaysLeavesAWitness(
      String appendfsync, String durability, boolean witness) throws Exception {
    b.line("CONFIG SET appendfsync " + appendfsync);
    group.stop(c);
    assertConfirms(a);
    assertThat(b.info("replication_durability")).isEqualTo(durability);
    Report before = stopWaiting();
    editViewFile("process:.*", "process:another-boot");

    b = group.start(b.port(), replicaOf(a));

    assertThat(report(b).witness()).isEqualTo(witness);
    assertThat(report(b).rank()).isEqualTo(before.rank());
  }

  /** As redis-check-aof --fix leaves it: the file ends with a whole command and its position. */
  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true", "false, true"})
  void aFileThatLostAnAcknowledgedWriteMakesNoWitness(boolean wasMaster, boolean isCut)
      throws Exception {
    group.stop(c);
    if (wasMaster) {
      group.elect(b, a);
    }
    ReplicationTestNode master = wasMaster ? b : a;
    assertThat(master.line("SET earlier 1")).isEqualTo(OK);
    long size = Files.size(appendOnlyFile());
    assertConfirms(master);
    group.stop(b);
    group.stop(a);
    if (isCut) {
      try (FileChannel file = FileChannel.open(appendOnlyFile(), StandardOpenOption.WRITE)) {
        file.truncate(size);
      }
    }

    b = group.start(b.port(), DURABLE);

    assertThat(b.line("EXISTS earlier confirmed")).isEqualTo(isCut ? ":1\r\n" : ":2\r\n");
    assertThat(report(b).witness()).isEqualTo(!isCut);
    b = group.restart(b, DURABLE);
    assertThat(report(b).witness()).isEqualTo(!isCut);
  }

  @Test
  void anOldAppendOnlyFileMakesNoWitnessAfterWritesWithoutOne() throws Exception {
    b.line("CONFIG SET appendonly no");
    group.stop(c);
    assertConfirms(a);
    stopWaiting();

    b = group.start(b.port(), replicaOf(a));

    assertThat(b.line("EXISTS k confirmed")).isEqualTo(":1\r\n");
    assertThat(report(b).witness()).isFalse();
  }

  @Test
  void aServerThatLedDuringARewriteHasTheRankOfItsOldFileAfterARestart() throws Exception {
    Report old = stopWaiting();
    a.line("CONFIG SET repl-backlog-size 16kb");
    for (int i = 0; i < 10; i++) {
      assertThat(a.line("SET late " + "x".repeat(30_000))).isEqualTo(OK);
    }
    b = group.start(b.port(), replicaOf(a) + " --rdb-key-save-delay 600000000");
    group.elect(a, c);
    b.caughtUpWith(a);
    assertThat(b.info("aof_rewrite_in_progress")).isEqualTo("1");
    group.lead(group.promise(a, b), b);
    group.promise(a, b);
    group.reconfigure(b, "127.0.0.1 " + a.port());
    group.reconfigure(b, "NO ONE");

    b = group.restart(b, replicaOf(a));

    assertThat(b.line("EXISTS late")).isEqualTo(":0\r\n");
    assertThat(report(b).rank()).isEqualTo(old.rank());
    assertThat(report(b).witness()).isFalse();
    assertThat(group.promise(b, c).setWithoutQuorum()).isPresent();
  }

  @Test
  void aDumpFromAnEarlierTermKeepsTheRankOfThatTerm() throws Exception {
    b.line("SAVE");
    Rank saved = report(b).rank();
    group.elect(c, a, b);
    assertConfirms(c);

    for (int restarts = 0; restarts < 2; restarts++) {
      b = group.restart(b, "--sync-replicas 1");

      assertThat(report(b).rank()).isEqualTo(saved);
      assertThat(report(b).witness()).isFalse();
    }
  }

  @Test
  void aDumpKeepsTheRankButMakesNoWitness() throws Exception {
    b.line("SAVE");
    Report before = stopWaiting();

    b = group.start(b.port(), replicaOf(a) + " --appendonly no");

    assertThat(b.info("replication_durability")).isEqualTo("none");
    assertThat(report(b).witness()).isFalse();
    assertThat(report(b).rank()).isEqualTo(before.rank());
  }

  @Test
  void withoutItsDataAServerIsNoWitnessUntilItHasCaughtUp() throws Exception {
    Report before = stopWaiting();
    ManagedGroup.delete(group.directory(b.port()).resolve("appendonlydir"));

    b = group.restart(group.start(b.port(), replicaOf(a)), replicaOf(a));

    assertThat(report(b).id()).isEqualTo(before.id());
    assertThat(report(b).rank()).isEqualTo(Rank.NONE);
    assertThat(group.promise(b, c).setWithoutQuorum()).isPresent();
    group.elect(a, b, c);
    assertThat(report(b).witness()).isTrue();
    assertThat(b.digest()).isEqualTo(a.digest());
  }

  @Test
  void anAnnouncementFromTheBacklogMakesNoWitness() throws Exception {
    group.stop(b);
    editViewFile("process:.*", "process:another-boot");
    group.attach(a, group.start());
    assertConfirms(a);
    long missed = position(a).offset();
    a.line("CLIENT PAUSE 60000 WRITE"); // The master announces nothing during a pause.

    b = group.start(b.port(), replicaOf(a));

    until(() -> position(b).offset() >= missed);
    assertThat(report(b).witness()).isFalse();
    a.line("CLIENT UNPAUSE");
    until(() -> report(b).witness());
  }

  @Test
  void aTruncatedFileCountsUpToItsLastMarkAndNeedsAFullSync() throws Exception {
    Report before = stopWaiting();
    String torn = "*3\r\n$3\r\nSET\r\n$4\r\ntorn\r\n$1\r\n1\r\n*3\r\n$3\r\nSE";
    Files.writeString(appendOnlyFile(), torn, StandardOpenOption.APPEND);

    b = group.start(b.port(), replicaOf(a));

    assertThat(report(b).rank()).isEqualTo(before.rank());
    assertThat(report(b).witness()).isTrue();
    assertThat(position(b).covers(before.position())).isFalse();
    group.elect(a, b, c);
    assertThat(b.digest()).isEqualTo(a.digest());
  }

  @Test
  void whileTheFileIsUnwritableAServerNeitherPromisesNorConfirmsInANewTerm() throws Exception {
    Path obstacle = group.viewFile(b).resolveSibling("temp-replication.view");
    ViewChange change = group.promise(a, b);
    group.stop(c);
    Report before = report(b);
    Files.createDirectory(obstacle);

    assertThat(b.line("REPLICATION PROMISE 99.1")).contains("cannot be written");
    assertThat(report(b)).isEqualTo(before);
    group.lead(change, a);
    group.pointAt(a, b);
    b.linked();
    assertUnconfirmed(a, "SET k w");

    Files.delete(obstacle);
    assertConfirms(a);
  }

  @ParameterizedTest
  @CsvSource({
    "format 2, format 3",
    "(?s)witness.*, ''",
    "end\\s+$, ''",
    "grows, x",
    "promised .*, promised x"
  })
  void aDamagedFileStopsTheStart(String regex, String replacement) throws Exception {
    group.stop(b);
    editViewFile(regex, replacement);

    assertThatThrownBy(() -> group.start(b.port(), replicaOf(a)))
        .hasMessageContaining("replication.view is damaged");
  }
}
