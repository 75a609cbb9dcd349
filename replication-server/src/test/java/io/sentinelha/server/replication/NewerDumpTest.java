package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.server.rdb.DiscardingRdbVisitor;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbLimits;
import io.sentinelha.server.rdb.RdbReader;
import io.sentinelha.server.rdb.RdbValueReader;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  @CsvSource({
    "redis-8.8-idmp.rdb, XADD IDMP",
    "redis-8.8-xnack.rdb, XNACK",
    "valkey-9.1-hexpire.rdb, a hash field has a time to live"
  })
  void unsupportedDataIsRejectedByName(String file, String name) throws IOException {
    try (InputStream dump = NewerDumpTest.class.getResourceAsStream(file)) {
      RdbReader reader =
          new RdbReader(
              RdbInput.of(dump, Long.MAX_VALUE, RdbLimits.DEFAULT),
              new RdbValueReader(new EncodingLimits(new SplittableRandom(1))),
              new DiscardingRdbVisitor());

      assertThatThrownBy(reader::read).hasMessageContaining(name);
    }
  }

  private static void copy(String file, Path folder) throws IOException {
    try (InputStream dump = NewerDumpTest.class.getResourceAsStream(file)) {
      Files.copy(dump, folder.resolve("dump.rdb"));
    }
  }
}
