package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Checks what backup and restore refuse, and that a partial restore touches nothing else. */
@NeedsRedis
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RestoreMistakesTest {

  private static final String END_WITHOUT_CHECKSUM = "\377" + "\0".repeat(8);

  private static final String LIBRARY =
      "\365\072#!lua name=l\nredis.register_function('f', function() end)\n";

  private Path folder;
  private SupervisedGroup group;
  private Daemon master;
  private String file;

  @BeforeAll
  void start(@TempDir Path shared) throws Exception {
    folder = shared;
    group = SupervisedGroup.start(folder, Optional.of(ServerBinary.REDIS));
    master = group.master();
    file = folder.resolve("backup.rdb").toString();
    master.run("MSET cart:1 a cart:2 b user:1 c", "SELECT 9", "SET cart:9 d");
    master.run("SETRANGE large 2000000 x");
    assertThat(group.cli("backup", file).status()).isZero();
  }

  @AfterAll
  void stop() {
    group.close();
  }

  @BeforeEach
  void changeTheData() throws IOException {
    master.run("FLUSHALL", "MSET cart:2 newer user:1 newer extra 1");
  }

  @Test
  void matchBringsBackADeletedKeyAndTouchesNothingElse() throws IOException {
    CliResult result = group.cli("restore", file, "--match", "cart:*", "--db", "0");

    assertThat(result.out()).isEqualToIgnoringNewLines("restored 1 key; kept 1 key that existed");
    assertThat(group.onAll("MGET cart:1 cart:2 user:1 extra")).containsOnly("a newer newer 1");
    assertThat(master.run("DBSIZE")).isEqualTo("4");
    assertThat(master.run("SELECT 9", "DBSIZE")).isEqualTo("0");
  }

  @Test
  void matchWithReplaceOverwritesOnlyTheMatchingKeys() throws IOException {
    group.cli("restore", file, "--match", "cart:*", "--replace", "--yes");

    assertThat(group.onAll("MGET cart:1 cart:2 user:1 extra")).containsOnly("a b newer 1");
    assertThat(master.run("SELECT 9", "GET cart:9")).isEqualTo("d");
  }

  @Test
  void replacingOneDatabaseKeepsTheOthers() throws IOException {
    master.run("SELECT 9", "SET newer 1");

    group.cli("restore", file, "--db", "9", "--replace", "--yes");

    assertThat(master.run("SELECT 9", "KEYS *")).isEqualTo("cart:9");
    assertThat(master.run("DBSIZE")).isEqualTo("3");
  }

  @Test
  void dataIsDeletedOnlyWithReplaceAndConsent() throws IOException {
    assertUntouched(1, "already has 3 keys", file);
    assertUntouched(1, "this deletes 3 keys in m (master " + master.address(), file, "--replace");
    assertUntouched(0, "will restore 5 keys", file, "--replace", "--dry-run");
    assertUntouched(1, "has no keys that", file, "--db", "4", "--replace", "--yes");
  }

  @Test
  void aBadFileIsRefusedBeforeAnythingChanges() throws IOException {
    assertRefused("wrong checksum", content -> content.replace("cart:1", "cart:7"));
    assertRefused("truncated", content -> content.substring(0, content.length() / 2));
    assertRefused("truncated", content -> content.substring(0, content.length() - 1));
    assertRefused("after the end of its snapshot", content -> content + "*1\r\n$5\r\nMULTI\r\n");
    assertRefused("begins with REDIS0099", content -> content.replace("REDIS0010", "REDIS0099"));
    assertRefused(
        "cannot load RDB version 15", content -> "REDIS0015\0\1k\1v" + END_WITHOUT_CHECKSUM);
    assertRefused("type or opcode 40 of RDB version 15", content -> "REDIS0015\050\1k\1v");
    assertRefused("rdbcompression yes", content -> "VCS\1\1\0\1" + content);
    assertRefused("it is empty", content -> "");
    assertRefused("is an archive", content -> "PK" + content);
    assertRefused("has no keys", content -> "REDIS0009" + END_WITHOUT_CHECKSUM);
    assertRefused("has no keys", content -> "REDIS0010" + LIBRARY + END_WITHOUT_CHECKSUM);
    assertRefused(
        "cannot load RDB version 12", content -> "REDIS0012\0\1k\1v" + END_WITHOUT_CHECKSUM);
    assertRefused(
        "has no database 40", content -> "REDIS0009\376\050\0\1k\1v" + END_WITHOUT_CHECKSUM);
    assertRefused("damaged listpack", content -> "REDIS0010\020\1k\3bad" + END_WITHOUT_CHECKSUM);
  }

  @Test
  void theLimitsOfAReplicaCountToo() throws IOException {
    Daemon replica = group.replica();
    try {
      replica.run("CONFIG SET maxmemory 1mb");
      assertUntouched(1, "maxmemory on " + replica.address(), file, "--replace", "--yes");
    } finally {
      replica.run("CONFIG SET maxmemory 0");
    }
  }

  @Test
  void aUserWhoMayNotRestoreDeletesNothing() throws IOException {
    master.run("ACL SETUSER default -restore");
    try {
      assertUntouched(7, "NOPERM", file, "--replace", "--yes");
    } finally {
      master.run("ACL SETUSER default +restore");
    }
  }

  @Test
  void expiredKeysAreSkippedAndCounted() throws IOException {
    String expired = "\374\1\0\0\0\0\0\0\0" + "\0\3old\1v";
    String markOfRedisCli = "0123456789".repeat(4);
    String other =
        write("REDIS0009" + expired + "\0\3new\1v" + END_WITHOUT_CHECKSUM + markOfRedisCli);

    CliResult result = group.cli("restore", other, "--replace", "--yes", "--json");

    assertThat(result.out()).contains("\"expired\" : 1", "\"restored\" : 1");
    assertThat(master.run("KEYS *")).isEqualTo("new");
  }

  @Test
  void aUserWhoMayNotWriteEveryKeyOrDatabaseDeletesNothing() throws IOException {
    try {
      master.run("ACL SETUSER default resetkeys ~cart:* ~large");
      assertUntouched(7, "may not restore \"user:1\"", file, "--replace", "--yes");
      assertThat(group.cli("restore", file, "--match", "cart:*").status()).isZero();

      master.run("ACL SETUSER default allkeys -select");
      assertUntouched(7, "NOPERM", file, "--replace", "--yes");
    } finally {
      master.run("ACL SETUSER default allkeys +select");
    }
  }

  @Test
  void aRestoreThatCannotFinishSaysSo() throws IOException {
    master.run("CONFIG SET maxmemory 1");
    try {
      CliResult result = group.cli("restore", file, "--replace", "--yes", "--force");

      assertThat(result.status()).isEqualTo(1);
      assertThat(result.err())
          .contains("incomplete: 0 of 5 keys were confirmed", "former keys may already be deleted");
    } finally {
      master.run("CONFIG SET maxmemory 0");
    }
  }

  @Test
  void aDryRunSendsNoLargeValue() throws IOException {
    String value = "\200\0\60\0\0" + "x".repeat(3 << 20);
    String other = write("REDIS0009\4\4hash\1\1f" + value + END_WITHOUT_CHECKSUM);
    long before = Long.parseLong(master.info().get("total_net_input_bytes"));

    assertUntouched(0, "will restore 1 key", other, "--replace", "--dry-run");

    assertThat(Long.parseLong(master.info().get("total_net_input_bytes")) - before)
        .isLessThan(1 << 20);
  }

  @Test
  void aBackupOfTheFewKeysAfterAFlushPushesOutNoOther() throws IOException {
    Path series = Files.createDirectory(folder.resolve("flushed"));
    Path full = series.resolve("m-20200101-000000.rdb");
    master.run("DEBUG POPULATE 10");
    group.cli("backup", full.toString(), "--from", master.address());
    master.run("FLUSHALL", "SET session 1");

    CliResult result = group.cli("backup", series.toString(), "--keep", "1");

    assertThat(result.status()).isZero();
    assertThat(result.err()).contains("kept " + full, "ten times the keys");
    assertThat(series.toFile().list()).hasSize(2);
  }

  @Test
  void aBackupDeletesTheFileOfAKilledOneButNotThatOfARunningOne() throws IOException {
    Path directory = Files.createDirectory(folder.resolve("killed"));
    Path killed = Files.createFile(directory.resolve("monday.rdb.partial.tmp-1-ab"));
    Path running = Files.createFile(directory.resolve("other.rdb.partial.tmp-1-cd"));

    try (FileChannel writer = FileChannel.open(running, StandardOpenOption.WRITE)) {
      writer.lock();
      assertThat(group.cli("backup", "" + directory.resolve("tuesday.rdb")).status()).isZero();
    }

    assertThat(killed).doesNotExist();
    assertThat(running).exists();
  }

  @Test
  void aFailedBackupKeepsTheOldFileAndLeavesNoOther() throws IOException {
    Path old = Files.createDirectory(folder.resolve("backups")).resolve("old.rdb");
    Files.copy(Path.of(file), old);
    assertThat(group.cli("backup", old.toString()).err()).contains("Add --yes");

    group.onAll("ACL SETUSER default -sync");
    try {
      assertThat(group.cli("backup", old.toString(), "--yes").status()).isEqualTo(7);
    } finally {
      group.onAll("ACL SETUSER default +sync");
    }
    assertThat(old).hasSameBinaryContentAs(Path.of(file));
    try (Stream<Path> files = Files.list(old.getParent())) {
      assertThat(files).containsExactly(old);
    }
  }

  @Test
  void aBackupDoesNotReplaceAFileOfAnotherKind() throws IOException {
    Path notes = Files.writeString(folder.resolve("notes.txt"), "notes");

    assertThat(group.cli("backup", notes.toString(), "--yes").err()).contains("not an RDB file");
    assertThat(notes).hasContent("notes");
  }

  @Test
  void aBackupWithoutKeysReplacesOneWithKeysOnlyByForce() throws IOException {
    Path last = Files.copy(Path.of(file), folder.resolve("last.rdb"));
    master.run("FLUSHALL");

    assertThat(group.cli("backup", last.toString(), "--yes").err()).contains("group has none");
    assertThat(last).hasSameBinaryContentAs(Path.of(file));

    assertThat(group.cli("backup", last.toString(), "--yes", "--force").out()).contains("0 keys");
    assertThat(group.cli("backup", last.toString(), "--yes").status()).isZero();
  }

  @Test
  void keepDeletesOnlyTheOldestBackupsOfThisMasterAndOnlyAfterASuccess() throws IOException {
    Path series = Files.createDirectory(folder.resolve("series"));
    List<String> others =
        List.of(
            "m-20200102-000000.rdb",
            "m-by-hand.rdb",
            "m-29990101-000000.rdb",
            "n-20100101-000000.rdb");
    Files.copy(Path.of(file), series.resolve("m-20200101-000000.rdb"));
    for (String name : others) {
      Files.copy(Path.of(file), series.resolve(name));
    }

    assertThat(group.cli("backup", series.toString(), "--keep", "2").status()).isZero();
    String[] kept = series.toFile().list();
    assertThat(kept).hasSize(5).containsAll(others).doesNotContain("m-20200101-000000.rdb");

    master.run("FLUSHALL");
    assertThat(group.cli("backup", series.toString(), "--keep", "1", "--yes").err())
        .contains("group has none");
    assertThat(series.toFile().list()).containsExactlyInAnyOrder(kept);
  }

  @Test
  void aBackupIsNotTakenFromADisconnectedReplica() throws IOException {
    String stale = folder.resolve("stale.rdb").toString();
    master.run("ACL SETUSER default -psync -sync", "CLIENT KILL TYPE replica");
    try {
      until(() -> "0".equals(master.info().get("connected_slaves")));
      master.run("SET latest 1");

      assertThat(group.cli("backup", stale).err()).contains("add --from " + master.address());
      assertThat(Path.of(stale)).doesNotExist();
    } finally {
      // A replica whose PSYNC was just refused tries SYNC, after which it reports no offset.
      master.run("ACL SETUSER default +psync");
      group.awaitReplication();
      master.run("ACL SETUSER default +sync");
    }
  }

  private void assertRefused(String reason, UnaryOperator<String> damage) throws IOException {
    String damaged = write(damage.apply(Files.readString(Path.of(file), ISO_8859_1)));
    assertUntouched(1, reason, damaged, "--replace", "--yes");
  }

  private String write(String content) throws IOException {
    return Files.writeString(folder.resolve("other.rdb"), content, ISO_8859_1).toString();
  }

  private void assertUntouched(int status, String message, String... arguments) throws IOException {
    String digest = master.run("DEBUG DIGEST");
    CliResult result = group.cli("restore", arguments);
    assertThat(result.err()).contains(message);
    assertThat(result.status()).isEqualTo(status);
    assertThat(master.run("DEBUG DIGEST")).isEqualTo(digest);
  }
}
