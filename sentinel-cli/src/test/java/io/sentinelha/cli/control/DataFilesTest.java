package io.sentinelha.cli.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    assertThat(DataFiles.of(Files.writeString(directory.resolve("redis.conf"), text)).exist())
        .isEqualTo(exists);
  }
}
