package io.sentinelha.cli.backup;

import io.sentinelha.quorum.snapshot.ServerVersion;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.server.rdb.RdbValueSplitter;
import io.sentinelha.server.rdb.RdbVersion;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much a restore sends at once, so that it neither holds up the master nor overruns the buffer
 * of a replica.
 *
 * @param replicaBuffer the lowest output buffer limit for replicas on any node
 * @param avoidsListpacks see {@link ServerVersion#misreadsListpacks}
 */
record RequestSizes(long replicaBuffer, boolean avoidsListpacks) {
  private static final long MISREAD_ELEMENT_BYTES = 16_378;

  private static final long DEFAULT_BUFFER = 64 << 20;

  /** A collection of half this size takes a server about 50 ms to decode. */
  private static final long MAX_BATCH = 2 << 20;

  private static final long MAX_PART = 256 << 10;
  private static final Pattern LIMITS =
      Pattern.compile("(?:slave|replica) (\\d{1,18}) (\\d{1,18}) (\\d+)");

  /** Takes each node's settings. A node that does not reveal them counts with Redis's default. */
  static RequestSizes of(Collection<Map<String, String>> nodes, boolean avoidsListpacks) {
    return new RequestSizes(
        nodes.stream().mapToLong(RequestSizes::buffer).min().orElse(DEFAULT_BUFFER),
        avoidsListpacks);
  }

  private static long buffer(Map<String, String> settings) {
    Matcher limits = LIMITS.matcher(settings.getOrDefault("client-output-buffer-limit", ""));
    if (!limits.find()) {
      return DEFAULT_BUFFER;
    }
    long hard = orUnlimited(limits.group(1));
    // A replica catches up with one request long before the default of 60 seconds.
    return limits.group(3).length() > 1 ? hard : Math.min(hard, orUnlimited(limits.group(2)));
  }

  private static long orUnlimited(String limit) {
    return limit.equals("0") ? Long.MAX_VALUE : Long.parseLong(limit);
  }

  /** Two batches are under way, and the last key of each may exceed this size. */
  long batchBytes() {
    return Math.min(MAX_BATCH, replicaBuffer / 16);
  }

  long partBytes() {
    return Math.min(MAX_PART, batchBytes());
  }

  /** A string is only copied, so it may be larger than a collection. */
  boolean needsParts(RdbScanner.Key key, RdbVersion version) {
    boolean isLarge = key.memory() > (key.isString() ? 4 * batchBytes() : batchBytes() / 2);
    return (isLarge && RdbValueSplitter.recipe(key.type(), version).isPresent())
        || mayBeMisread(key, version);
  }

  /** Whether only ordinary commands bring the value to the servers intact. */
  boolean mayBeMisread(RdbScanner.Key key, RdbVersion version) {
    return avoidsListpacks
        && key.memory() >= MISREAD_ELEMENT_BYTES
        && RdbValueSplitter.recipe(key.type(), version)
            .filter(recipe -> recipe.lengthCommand().matches("LLEN|XLEN"))
            .isPresent();
  }
}
