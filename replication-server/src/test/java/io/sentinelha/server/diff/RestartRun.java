package io.sentinelha.server.diff;

import static org.awaitility.Awaitility.await;

import io.sentinelha.server.ServerMain;
import io.sentinelha.testkit.ForkedServer;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Repeatedly writes to Redis and this server, kills and restarts both, and compares their data.
 * Also checks that this server keeps the settings saved by CONFIG REWRITE.
 */
final class RestartRun implements AutoCloseable {

  private static final int STEPS = 600;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The persistence configuration at the time of the kill. */
  private enum Mode {
    COMMANDS("yes", "always", "yes"),
    COMMANDS_NOT_SYNCED("yes", "everysec", "yes"),
    REWRITTEN_AS_DUMP("yes", "everysec", "yes"),
    REWRITTEN_AS_COMMANDS("yes", "always", "no"),
    DUMP("no", "everysec", "yes");

    private final String appendOnly;
    private final String sync;
    private final String preamble;

    Mode(String appendOnly, String sync, String preamble) {
      this.appendOnly = appendOnly;
      this.sync = sync;
      this.preamble = preamble;
    }

    boolean rewrites() {
      return this == REWRITTEN_AS_DUMP || this == REWRITTEN_AS_COMMANDS;
    }
  }

  private final Path redisDirectory;
  private final Path ourDirectory;
  private final SequenceGenerator maker = new SequenceGenerator("restarts.txt");
  private RealServer redis;
  private ForkedServer server;

  /** Starts both. */
  RestartRun(Path directory) throws IOException {
    redisDirectory = Files.createDirectories(directory.resolve("redis"));
    ourDirectory = Files.createDirectories(directory.resolve("ours"));
    Files.writeString(
        ourDirectory.resolve("redis.conf"),
        "save \"\"\npropagation-error-behavior panic\ndir \"" + ourDirectory + "\"\n");
    redis = RealServer.start(redisDirectory);
    server = startOurs();
  }

  private ForkedServer startOurs() throws IOException {
    return ForkedServer.java(
        ServerMain.class, ourDirectory, ourDirectory.resolve("redis.conf").toString());
  }

  /** The outcome of the writes: when the short-lived keys expire, and any difference so far. */
  private record Written(long soon, Optional<SequenceComparison.Difference> difference) {}

  /** Returns a difference found before or after the restart, if any. */
  Optional<String> round(long seed) throws IOException {
    Mode mode = Mode.values()[Math.floorMod(seed, Mode.values().length)];
    String settings;
    Written written;
    try (RawClient real = new RawClient(redis.port());
        RawClient ours = new RawClient(server.port())) {
      set(real, mode);
      set(ours, mode);
      written = write(seed, mode, real, ours);
      if (written.difference().isPresent()) {
        return Optional.of(describe(seed, mode, "before the restart", written.difference().get()));
      }
      setOdd(ours, new SplittableRandom(seed));
      settings = settings(ours);
      flushBeforeKill(real, mode);
      flushBeforeKill(ours, mode);
    }
    restart(mode, written.soon());
    try (RawClient ours = new RawClient(server.port())) {
      if (!settings(ours).equals(settings)) {
        return Optional.of("seed " + seed + ": " + settings + " became " + settings(ours));
      }
    }
    return new SequenceComparison(redis.port(), server.port())
        .runWithoutFlush(List.of())
        .map(difference -> describe(seed, mode, "after the restart", difference));
  }

  /** Writes to both, retrying with a longer margin if a key expired before the writes finished. */
  private Written write(long seed, Mode mode, RawClient real, RawClient ours) throws IOException {
    SequenceComparison duel = new SequenceComparison(redis.port(), server.port());
    for (long margin = 1_000; ; margin *= 2) {
      Optional<SequenceComparison.Difference> found = duel.run(steps(seed, 0), false);
      if (mode.rewrites()) {
        real.call("BGREWRITEAOF");
        ours.call("BGREWRITEAOF");
      }
      long soon = System.currentTimeMillis() + margin;
      if (found.isEmpty()) {
        found = duel.runWithoutFlush(steps(~seed, soon));
      }
      if (System.currentTimeMillis() < soon || margin > TIMEOUT.toMillis()) {
        return new Written(soon, found);
      }
    }
  }

  private List<Step> steps(long seed, long soon) {
    return VersionNeutralSteps.of(ServerBinary.REDIS, maker.make(seed, STEPS, soon)).stream()
        .filter(step -> step.isRest() || !readsPendingEntries(step))
        .toList();
  }

  /** Redis leaves the effects of that out of its append-only file. */
  private static boolean readsPendingEntries(Step step) {
    List<String> words = step.words();
    int firstId = (words.indexOf("streams") + 1 + words.size()) / 2;
    return step.name().equals("xreadgroup")
        && !words.subList(firstId, words.size()).stream().allMatch(">"::equals);
  }

  private static String describe(
      long seed, Mode mode, String when, SequenceComparison.Difference difference) {
    return "seed " + seed + ", " + mode + ", " + when + ": " + difference;
  }

  private static void set(RawClient peer, Mode mode) throws IOException {
    peer.call("CONFIG", "SET", "appendfsync", mode.sync, "aof-use-rdb-preamble", mode.preamble);
    peer.call("CONFIG", "SET", "appendonly", mode.appendOnly);
    awaitInfo(peer, "aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0");
  }

  private static void awaitInfo(RawClient peer, String... lines) {
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          String info = peer.call("INFO", "persistence");
          return List.of(lines).stream().allMatch(line -> info.contains(line + "\r\n"));
        });
  }

  /** Flushes data that the persistence mode does not promise to keep across a kill. */
  private static void flushBeforeKill(RawClient peer, Mode mode) throws IOException {
    if (mode == Mode.DUMP) {
      peer.call("SAVE");
    } else {
      awaitInfo(peer, "aof_buffer_length:0", "aof_rewrite_in_progress:0");
    }
  }

  private static void setOdd(RawClient ours, SplittableRandom random) throws IOException {
    String odd = "a \"b\" 'c'\\\n\u00c3\u00a9#" + random.nextInt(100);
    ours.call("CONFIG", "SET", "masterauth", odd, "tls-key-file-pass", odd);
    ours.call("CONFIG", "SET", "slowlog-max-len", Integer.toString(random.nextInt(1_000)));
    ours.call("ACL", "SETUSER", "u\"" + random.nextInt(3), "on", ">" + odd, "~a'*", "+get");
    ours.call("CONFIG", "REWRITE");
  }

  private static String settings(RawClient ours) throws IOException {
    String all = ours.call("CONFIG", "GET", "*");
    String port = "\\$4\r\nport\r\n\\$\\d+\r\n\\d+\r\n";
    return all.replaceAll(port, "") + ours.call("ACL", "LIST");
  }

  /** Kills both servers, and restarts them after the short-lived keys have expired. */
  private void restart(Mode mode, long soon) throws IOException {
    server.close();
    redis.close();
    await().atMost(TIMEOUT).until(() -> System.currentTimeMillis() > soon);
    redis = RealServer.start(redisDirectory, "--appendonly", mode == Mode.DUMP ? "no" : "yes");
    server = startOurs();
    try (RawClient real = new RawClient(redis.port())) {
      await().atMost(TIMEOUT).until(() -> real.call("PING").startsWith("+"));
    }
  }

  @Override
  public void close() {
    server.close();
    redis.close();
  }
}
