package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Restores the files that people have: compressed ones, append-only ones, and a server's own. */
@NeedsRedis
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RestoreSourcesTest {

  private Path folder;
  private SupervisedGroup group;
  private Daemon master;
  private Path backup;

  /** Has the key "early" in its base, and the key "late" in its incremental file. */
  private Path appendOnly;

  @BeforeAll
  void start(@TempDir Path shared) throws Exception {
    folder = shared;
    group = SupervisedGroup.start(folder, Optional.of(ServerBinary.REDIS), "save 3600 1000000");
    master = group.master();
    master.run("SET early 1", "CONFIG SET appendonly yes");
    until(() -> Files.exists(master.file.resolveSibling("appendonlydir/appendonly.aof.manifest")));
    until(() -> "0".equals(master.info().get("aof_rewrite_in_progress")));
    master.run("MULTI", "INCR late", "INCR late", "EXEC");
    backup = folder.resolve("backup.rdb");
    assertThat(group.cli("backup", backup.toString()).status()).isZero();
    assertThat(restore(master.file.resolveSibling("appendonlydir")).err())
        .contains("would record the restore. Restore a copy");
    master.run("CONFIG SET appendonly no");
    appendOnly = Files.move(master.file.resolveSibling("appendonlydir"), folder.resolve("aof"));
  }

  @AfterAll
  void stop() {
    group.close();
  }

  @BeforeEach
  void changeTheData() throws IOException {
    master.run("FLUSHALL", "SET newer 1");
  }

  @Test
  void aGzipFileOfSeveralMembersIsRestoredAndATruncatedOneIsNot() throws IOException {
    byte[] plain = Files.readAllBytes(backup);
    ByteArrayOutputStream members = new ByteArrayOutputStream();
    for (int from = 0; from < plain.length; from += 100) {
      try (GZIPOutputStream member = new GZIPOutputStream(members)) {
        member.write(plain, from, Math.min(100, plain.length - from));
      }
    }
    byte[] truncated = Arrays.copyOf(members.toByteArray(), members.size() - 3);

    assertRefused(Files.write(folder.resolve("cut.gz"), truncated), "damaged or truncated");
    assertRestored(Files.write(folder.resolve("backup.gz"), members.toByteArray()));
  }

  @Test
  void aZstdFileIsRestoredAndATruncatedOneIsNot() throws Exception {
    Path compressed = folder.resolve("backup.zst");
    assertThat(
            new ProcessBuilder("zstd", "-q", "" + backup, "-o", "" + compressed).start().waitFor())
        .isZero();
    byte[] truncated = Arrays.copyOf(Files.readAllBytes(compressed), 40);

    assertRefused(Files.write(folder.resolve("cut.zst"), truncated), "cannot be decompressed");
    assertRestored(compressed);
  }

  @Test
  void anAppendOnlyDirectoryIsRestoredOnlyAsAWhole() throws IOException {
    Path base = appendOnly.resolve("appendonly.aof.1.base.rdb");
    assertRefused(base, "only one part");
    assertRefused(Files.copy(base, folder.resolve("renamed.rdb")), "only one part");
    assertRefused(appendOnly.resolve("appendonly.aof.1.incr.aof"), "only one part");
    assertRefused(folder, "a directory with no manifest");

    assertRestored(appendOnly);

    assertThat(restore(base, "--force").status()).isZero();
    assertThat(master.run("KEYS *")).isEqualTo("early");
  }

  @Test
  void anAppendOnlyFileOfOldServersIsRestoredWithoutItsIncompleteEnd() throws IOException {
    String preamble = "REDIS0009\372\14aof-preamble\300\1\0\5early\0011\377" + "\0".repeat(8);
    String commands = "*3\r\n$3\r\nSET\r\n$4\r\nlate\r\n$1\r\n2\r\n*2\r\n$3\r\nDEL";
    Path file = Files.writeString(folder.resolve("old.aof"), preamble + commands, ISO_8859_1);

    Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2024-01-01T00:00:00Z")));
    assertThat(assertRestored(file))
        .contains(
            "append-only file, last modified or copied 2024-01-01T00:00:00Z, without a checksum")
        .containsPattern("warning: .*unexpected end of file");
    assertThat(file).content(ISO_8859_1).endsWith("DEL");
  }

  @Test
  void anAppendOnlyFileWithACommandThatFailsIsRefused() throws IOException {
    String commands = "*2\r\n$4\r\nINCR\r\n$1\r\nk\r\n*3\r\n$5\r\nLPUSH\r\n$1\r\nk\r\n$1\r\nx\r\n";

    assertRefused(
        Files.writeString(folder.resolve("bad.aof"), commands), "Let the server that wrote it");
  }

  @Test
  void anAppendOnlyFileWithAnEndlessScriptIsRefused() throws IOException {
    String commands = "*3\r\n$4\r\nEVAL\r\n$17\r\nwhile true do end\r\n$1\r\n0\r\n";
    assertRefused(Files.writeString(folder.resolve("endless.aof"), commands), "may never end");
  }

  @Test
  void aCompressedFileOfAnotherKindIsRefusedBeforeItsEndIsRead() throws IOException {
    ByteArrayOutputStream zeros = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(zeros)) {
      out.write(new byte[4 << 20]);
    }
    byte[] withoutEnd = Arrays.copyOf(zeros.toByteArray(), zeros.size() / 2);

    assertRefused(Files.write(folder.resolve("zeros.gz"), withoutEnd), "is neither an RDB file");
  }

  @Test
  void theMastersOwnSnapshotSurvivesARestoreThatFails() throws IOException {
    master.run("FLUSHALL", "SETRANGE large 4000000 x", "SET small 1", "SAVE");
    Path own = master.file.resolveSibling("dump.rdb");
    byte[] content = Files.readAllBytes(own);
    Path kept = own.resolveSibling("dump.rdb.unfinished-restore");
    master.run("SELECT 1", "SET other 1", "CONFIG SET maxmemory 1");
    try {
      CliResult failed = restore(own, "--force");
      assertThat(failed.err()).contains("OOM", "incomplete", "use " + kept);
    } finally {
      master.run("CONFIG SET maxmemory 0");
    }

    assertThat(kept).hasBinaryContent(content);
    assertThat(restore(own).err()).contains("was replaced after an unfinished restore");
    assertThat(restore(kept).out()).contains("restored 2 keys");

    Files.delete(kept);
    assertThat(restore(own).err()).contains("its former content is in");
    assertThat(kept).doesNotExist();
  }

  @Test
  void everyNodeHasSavedWhatWasRestored() throws IOException {
    assertRestored(backup);

    for (Daemon server : group.servers) {
      assertThat(server.file.resolveSibling("dump.rdb"))
          .content(ISO_8859_1)
          .contains("early", "late");
    }
  }

  private CliResult restore(Path file, String... more) {
    return group.cli(
        "restore",
        Stream.concat(Stream.of(file.toString(), "--replace", "--yes"), Stream.of(more))
            .toArray(String[]::new));
  }

  /** Returns the command's standard error. */
  private String assertRestored(Path file) throws IOException {
    CliResult result = restore(file);
    assertThat(result.status()).as(result.err()).isZero();
    assertThat(group.onAll("MGET early late")).containsOnly("1 2");
    assertThat(master.run("DBSIZE")).isEqualTo("2");
    return result.err();
  }

  private void assertRefused(Path file, String reason) throws IOException {
    CliResult result = restore(file);
    assertThat(result.err()).contains(reason);
    assertThat(result.status()).isEqualTo(1);
    assertThat(master.run("KEYS *")).isEqualTo("newer");
  }
}
