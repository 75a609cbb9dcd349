package io.sentinelha.cli.hook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.lifecycle.NodeFiles;
import io.sentinelha.core.lifecycle.NodeFiles.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DataFilesTest {

  @ParameterizedTest
  @CsvSource({
    "'', dump.rdb, true",
    "'', other.rdb, false",
    "DBFILENAME \"other.rdb\", other.rdb, true",
    "save \"\", dump.rdb, false",
    "save 60 1, dump.rdb, true",
    "appendonly yes, dump.rdb, false",
    "appendonly yes, appendonlydir, true",
    "appendonly yes, appendonly.aof, true"
  })
  void onlyTheFileThatTheServerWouldLoadCounts(
      String included, String file, boolean exists, @TempDir Path directory) throws IOException {
    Files.createFile(directory.resolve(file));
    Files.writeString(directory.resolve("a.part"), included);
    String text = "dir /nowhere\r\ndir \"%s\"\r\ninclude %1$s/*.part\r\n".formatted(directory);

    assertThat(DataFiles.of(Files.writeString(directory.resolve("redis.conf"), text)).describe())
        .isEqualTo(exists ? NodeFiles.WITHOUT_POSITION : NodeFiles.NONE);
  }

  /** The included file turns the append-only file on, of which there is none. */
  @ParameterizedTest
  @CsvSource({
    "*/a.conf, sub/a.conf, true",
    "sub/*.conf, sub/.a.conf, false",
    "'sub/{a,b}.conf', sub/a.conf, false",
    "missing.conf, sub/a.conf, false",
    "redis.conf, sub/a.conf, false"
  })
  void anIncludeFindsTheFilesThatRedisFinds(
      String pattern, String file, boolean isIncluded, @TempDir Path directory) throws IOException {
    Files.createFile(directory.resolve("dump.rdb"));
    Files.createDirectory(directory.resolve("sub"));
    Files.writeString(directory.resolve(file), "appendonly yes");
    String text = "dir \"%s\"\ninclude %s\n".formatted(directory, pattern);

    assertThat(DataFiles.of(Files.writeString(directory.resolve("redis.conf"), text)).describe())
        .isEqualTo(isIncluded ? NodeFiles.NONE : NodeFiles.WITHOUT_POSITION);
  }

  @Test
  void aRelativeDirBeginsAtTheOneBefore(@TempDir Path directory) throws IOException {
    Files.createFile(Files.createDirectory(directory.resolve("sub")).resolve("dump.rdb"));
    String text = "dir \"%s\"\ndir sub\n".formatted(directory);

    assertThat(DataFiles.of(Files.writeString(directory.resolve("redis.conf"), text)).describe())
        .isEqualTo(NodeFiles.WITHOUT_POSITION);
  }

  /** The header of an RDB file. The byte 0xfe begins a database, and 0xff ends the file. */
  private static DataFiles withSnapshot(Path directory, String fields, char next)
      throws IOException {
    StringBuilder file = new StringBuilder("REDIS0010");
    for (String field : fields.split(" ")) {
      file.append((char) 0xfa);
      for (String part : field.split("=")) {
        file.append((char) part.length()).append(part);
      }
    }
    Files.writeString(directory.resolve("dump.rdb"), file.append(next), ISO_8859_1);
    return DataFiles.of(Files.writeString(directory.resolve("redis.conf"), "dir " + directory));
  }

  @Test
  void aSnapshotIsFinalIfItWasWrittenAfterTheStopHook(@TempDir Path directory) throws IOException {
    DataFiles files = withSnapshot(directory, "repl-id=abc repl-offset=70", (char) 0xfe);
    Path snapshot = directory.resolve("dump.rdb");
    assertThat(files.describe()).isEqualTo(new NodeFiles(Kind.SNAPSHOT, "abc", 70));

    files.markStopping();
    Instant stop = Files.getLastModifiedTime(files.stopMarker()).toInstant();
    Files.setLastModifiedTime(snapshot, FileTime.from(stop.minusSeconds(1)));
    assertThat(files.describe().kind()).as("the power went first").isEqualTo(Kind.SNAPSHOT);
    Files.setLastModifiedTime(snapshot, FileTime.from(stop.plusSeconds(1)));
    assertThat(files.describe().kind()).isEqualTo(Kind.FINAL_SNAPSHOT);

    files.markRunning();
    assertThat(files.describe().kind()).isEqualTo(Kind.SNAPSHOT);
  }

  @Test
  void aSnapshotWithoutAnOffsetIsReportedAsSuch(@TempDir Path directory) throws IOException {
    assertThat(withSnapshot(directory, "ctime=1", (char) 0xfe).describe())
        .isEqualTo(NodeFiles.SNAPSHOT_WITHOUT_ID);
    assertThat(withSnapshot(directory, "ctime=1", (char) 0xff).describe())
        .isEqualTo(new NodeFiles(Kind.SNAPSHOT, "?", 0));
  }

  @Test
  void aStopKeepsTheFormerValueAndIsSavedOnce(@TempDir Path where) throws IOException {
    Path file = Files.writeString(where.resolve("redis.conf"), "min-slaves-to-write 1\n");

    DataFiles.of(file).saveStop(file);
    DataFiles.of(file).saveStop(file);

    assertThat(Files.readString(file)).containsOnlyOnce("min-replicas-to-write 1000001\n");
  }
}
