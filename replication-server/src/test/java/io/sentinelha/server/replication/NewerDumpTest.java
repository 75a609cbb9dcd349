package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewerDumpTest {

  @Test
  void aDumpOfRedis88WithKnownTypesOpensWhole(@TempDir Path folder) throws Exception {
    try (InputStream dump = NewerDumpTest.class.getResourceAsStream("redis-8.8.rdb")) {
      Files.copy(dump, folder.resolve("dump.rdb"));
    }
    try (Node loaded = Node.ours(folder);
        Node typed = Node.ours(folder.resolve("typed"))) {
      for (String write : List.of("set s v", "rpush l a", "hset h a 1", "sadd t a", "zadd z 1 a")) {
        typed.line(write);
      }
      Node.until(() -> loaded.info("loading").equals("0"));

      assertThat(loaded.digest()).isEqualTo(typed.digest());
    }
  }
}
