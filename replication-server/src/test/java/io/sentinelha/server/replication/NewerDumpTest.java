package io.sentinelha.server.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.server.rdb.RdbBatch;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbReader;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests loading RDB files of newer Redis and Valkey versions. */
final class NewerDumpTest {

  @Test
  void aDumpOfRedis88WithKnownTypesOpensWhole(@TempDir Path folder) throws Exception {
    copy("redis-8.8.rdb", folder);
    try (ReplicationTestNode loaded = ReplicationTestNode.bundled(folder);
        ReplicationTestNode typed = ReplicationTestNode.bundled(folder.resolve("typed"))) {
      for (String write : List.of("set s v", "rpush l a", "hset h a 1", "sadd t a", "zadd z 1 a")) {
        typed.line(write);
      }
      ReplicationTestNode.until(() -> loaded.info("loading").equals("0"));

      assertThat(loaded.digest()).isEqualTo(typed.digest());
    }
  }

  @Test
  void aStreamOfRedis88OpensWithItsGroups(@TempDir Path folder) throws Exception {
    copy("redis-8.8-stream.rdb", folder);
    try (ReplicationTestNode loaded = ReplicationTestNode.bundled(folder)) {
      ReplicationTestNode.until(() -> loaded.info("loading").equals("0"));

      assertThat(loaded.line("XLEN x")).isEqualTo(":2\r\n");
      assertThat(loaded.line("XPENDING x g")).startsWith("*4\r\n:1\r\n").contains("1-1", "reader");
      assertThat(loaded.line("XREADGROUP GROUP g other STREAMS x >"))
          .contains("2-1")
          .doesNotContain("1-1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis-8.8-idmp.rdb", "redis-8.8-xnack.rdb", "valkey-9.1-hexpire.rdb"})
  void newerFeaturesAreReadToTheChecksum(String file) throws IOException {
    try (InputStream dump = NewerDumpTest.class.getResourceAsStream(file)) {
      read(dump);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "REDIS0014, 1c016b, an array",
    "REDIS0014, 07016b81bde72da2bb1eb400, a vector set",
    "REDIS0014, 07016b01, a module value",
    "REDIS0014, f3, key metadata of a module",
    "VALKEY080, f3, import of cluster slots",
    "VALKEY080, 18016b, unknown type",
    "VALKEY080, 16016b0101660176feffffffffffffff, negative expiry time",
    "REDIS0015, ff, unsupported RDB version",
    "REDIS0080, ff, unsupported RDB version",
    "VALKEY012, ff, unsupported RDB version"
  })
  void unsupportedDataIsRejectedByName(String header, String body, String name) {
    byte[] dump =
        (header + new String(HexFormat.of().parseHex(body), ISO_8859_1)).getBytes(ISO_8859_1);
    assertThatThrownBy(() -> read(new ByteArrayInputStream(dump))).hasMessageContaining(name);
  }

  private static void read(InputStream dump) throws IOException {
    new RdbReader(RdbInput.of(dump, Long.MAX_VALUE), new EncodingLimits(new SplittableRandom(1)))
        .read(RdbBatch::clear);
  }

  private static void copy(String file, Path folder) throws IOException {
    try (InputStream dump = NewerDumpTest.class.getResourceAsStream(file)) {
      Files.copy(dump, folder.resolve("dump.rdb"));
    }
  }
}
