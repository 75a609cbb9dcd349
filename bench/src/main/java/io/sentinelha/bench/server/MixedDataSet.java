package io.sentinelha.bench.server;

import io.sentinelha.resp.Args;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Writes the commands for a data set of strings with expiry, small hashes, large sorted sets and
 * lists. As in an application's AOF, the types are interleaved and a collection grows by one
 * element at a time. At scale 1, Redis 8 needs about 470 MB for the data.
 */
final class MixedDataSet {

  private static final int STRINGS = 1_500_000;
  private static final int STRINGS_PER_HASH = 5;
  private static final int FIELDS = 10;
  private static final int STRINGS_PER_LARGE_COLLECTION = 75_000;

  /** The first day of 2100. */
  private static final long EXPIRY_MILLIS = 4_102_444_800_000L;

  private final SplittableRandom random = new SplittableRandom(1);
  private final OutputStream out;

  private MixedDataSet(OutputStream out) {
    this.out = out;
  }

  /** Returns the number of keys. */
  static long write(Path file, double scale) throws IOException {
    int strings = (int) (STRINGS * scale);
    int collections = Math.max(1, strings / STRINGS_PER_LARGE_COLLECTION);
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 16)) {
      MixedDataSet data = new MixedDataSet(out);
      for (int i = 0; i < strings; i++) {
        data.step(i, collections);
      }
    }
    return strings + (strings + STRINGS_PER_HASH - 1L) / STRINGS_PER_HASH + 2L * collections;
  }

  private void step(int number, int collections) throws IOException {
    String session =
        "{\"user\":\"" + hex() + "\",\"token\":\"" + hex() + hex() + "\",\"state\":\"signed-in\"}";
    command("SET", "session:" + number, session, "PXAT", Long.toString(EXPIRY_MILLIS + number));
    if (number % STRINGS_PER_HASH == 0) {
      List<String> words = new ArrayList<>(List.of("HSET", "user:" + number));
      for (int field = 0; field < FIELDS; field++) {
        words.addAll(List.of("field" + field, hex()));
      }
      command(words.toArray(String[]::new));
    }
    String score = Integer.toString(random.nextInt(1_000_000_000));
    command("ZADD", "ranking:" + random.nextInt(collections), score, "player:" + number);
    command("RPUSH", "queue:" + random.nextInt(collections), "job:" + hex());
  }

  private String hex() {
    return HexFormat.of().toHexDigits(random.nextLong());
  }

  private void command(String... words) throws IOException {
    Args request = Args.of(words);
    out.write(request.buffer(), 0, request.rawEnd());
  }
}
