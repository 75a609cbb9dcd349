package io.sentinelha.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.resp.RequestEncoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AofCutTest {
  private static final String FIRST = "#TS:100\r\n" + encode("SET a #TS:900\r\n", "FLUSHDB");
  private static final String SECOND = "#TS:200\r\n" + encode("SET b *1\r\n$8\r\nFLUSHALL\r\n");

  @TempDir private Path directory;
  private final List<Path> files = new ArrayList<>();

  private static String encode(String... commands) {
    return Stream.of(commands)
        .map(command -> RequestEncoder.encode(List.of(command.split(" "))))
        .map(bytes -> new String(bytes, ISO_8859_1))
        .collect(Collectors.joining());
  }

  private String cut(String before, String... contents) throws IOException {
    for (String content : contents) {
      files.add(Files.writeString(directory.resolve("incr" + files.size()), content, ISO_8859_1));
    }
    return new AofCut.Converter().convert(before).apply(files);
  }

  private List<String> contents() throws IOException {
    List<String> all = new ArrayList<>();
    for (Path file : files) {
      all.add(Files.readString(file, ISO_8859_1));
    }
    return all;
  }

  @Test
  void theLastFlushGoesWithItsTransactionAndAllLaterWrites() throws IOException {
    String mistake = encode("MULTI", "SET c 1", "flushall async", "EXEC", "SET d 1");

    String said = cut("flush", FIRST, SECOND + mistake, encode("SET e 1") + "*1\r\n$8\r\nFLUSHALL");

    assertThat(contents()).containsExactly(FIRST, SECOND, "");
    assertThat(said)
        .isEqualTo(
            "stopping before the FLUSHALL of 1970-01-01T00:03:20Z; the files reach back to 1970-01-01T00:01:40Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1970-01-01T00:01:41Z", "1970-01-01T01:03:20.900+01:00"})
  void aTimeKeepsTheWritesOfEarlierSeconds(String time) throws IOException {
    cut(time, FIRST + SECOND, SECOND);

    assertThat(contents()).containsExactly(FIRST, "");
  }

  @Test
  void aTimeAfterTheLastWriteKeepsAll() throws IOException {
    assertThat(cut("2027-01-01T00:00:00Z", FIRST)).startsWith("no write is that late");
    assertThat(contents()).containsExactly(FIRST);
  }

  @Test
  void whatTheFilesDoNotReachIsRefused() {
    assertThatThrownBy(() -> cut("1970-01-01T00:00:00Z", encode("SET a 1")))
        .hasMessageContaining("aof-timestamp-enabled");
    assertThatThrownBy(() -> cut("1970-01-01T00:03:19Z", SECOND))
        .hasMessageContaining("reach back to 1970-01-01T00:03:20Z only");
    assertThatThrownBy(() -> cut("flush")).hasMessageContaining("no FLUSHALL or FLUSHDB");
    assertThatThrownBy(() -> cut("2027-01-31T14:05:00")).hasMessageContaining("with its zone");
  }
}
