package io.sentinelha.server.persist;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.persist.snapshot.SnapshotEncoder;
import io.sentinelha.server.rdb.RdbOutput;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full server can only be saved if a snapshot needs no memory in proportion to a value. */
final class SnapshotMemoryTest {

  private static final int VALUE_BYTES = 4 << 20;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k *",
        "SET * v",
        "RPUSH k a * b",
        "SADD k *",
        "HSET k f *",
        "ZADD k 1 *",
        "XADD k 1-1 f *"
      })
  @Slow
  void aLargeValueIsWrittenWithoutACopy(String command) throws IOException {
    try (PersistentTestEngine server =
        new PersistentTestEngine(
            directory,
            "hash-max-listpack-value",
            "100000000",
            "zset-max-listpack-value",
            "100000000")) {
      assertThat(
              server.call(
                  Stream.of(command.split(" "))
                      .map(word -> word.equals("*") ? largeText() : word)
                      .toArray(String[]::new)))
          .doesNotStartWith("-");
      SnapshotEncoderFactory encoders =
          new SnapshotEncoderFactory(server.engine, new PersistenceSettings());
      List<Object> items = new ArrayList<>();
      server.engine.databases().get(0).keys().forEach(items::add);

      assertThat(allocated(encoders.rdbEncoder(Map.of()), items.get(0)))
          .isLessThan(VALUE_BYTES / 4);
      assertThat(allocated(encoders.commandEncoder(), items.get(0))).isLessThan(VALUE_BYTES / 4);

      String digest = server.digest();
      assertThat(server.line("DEBUG RELOAD")).isEqualTo("+OK\r\n");
      assertThat(server.digest()).isEqualTo(digest);
      assertThat(Files.size(directory.resolve("dump.rdb"))).isLessThan(VALUE_BYTES / 2);
    }
  }

  /** Has pieces that LZF shrinks, pieces that it expands, and a last piece of one byte. */
  private static String largeText() {
    byte[] noise = new byte[VALUE_BYTES / 4];
    new SplittableRandom(1).nextBytes(noise);
    return new String(Arrays.copyOf(noise, VALUE_BYTES + 1), ISO_8859_1);
  }

  private static long allocated(Function<RdbOutput.Sink, SnapshotEncoder> encoders, Object item)
      throws IOException {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    RdbOutput.Sink discard = (bytes, from, length) -> {};
    encoders.apply(discard).item(item); // Loading classes allocates too.
    long before = threads.getCurrentThreadAllocatedBytes();
    encoders.apply(discard).item(item);
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
