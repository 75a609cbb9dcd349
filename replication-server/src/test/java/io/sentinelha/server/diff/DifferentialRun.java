package io.sentinelha.server.diff;

import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Runs generated command sequences against Redis and this server until a limit is reached. */
final class DifferentialRun {

  private static final int STREAM = 1_000;

  private final ServerBinary reference;
  private final Mode mode;
  private final Limit limit;
  private final long seed;
  private final int most;
  private long done;

  enum Mode {
    /** Both servers receive the commands. */
    DIRECT,
    /** This server replicates from the reference, which receives the commands. */
    REPLICA
  }

  private interface Comparison {
    Optional<SequenceComparison.Difference> run(List<Step> steps, boolean resp3);
  }

  /** Ends a run after this many commands, or after this many seconds unless that is 0. */
  record Limit(long commands, long seconds) {
    boolean isReached(long done, long nanos) {
      return done >= commands || (seconds > 0 && nanos >= seconds * 1_000_000_000L);
    }
  }

  /** Starts with the sequence for {@code seed}, and stops after {@code most} failing sequences. */
  DifferentialRun(ServerBinary reference, Mode mode, Limit limit, long seed, int most) {
    this.reference = reference;
    this.mode = mode;
    this.limit = limit;
    this.seed = seed;
    this.most = most;
  }

  /** See {@code bin/diff}. */
  public static void main(String[] args) throws Exception {
    Limit limit = new Limit(5_000_000, 0);
    long seed = 1;
    int most = 1;
    ServerBinary reference = ServerBinary.REDIS;
    Mode mode = Mode.DIRECT;
    if (args.length % 2 != 0) {
      throw new IllegalArgumentException("no value behind " + args[args.length - 1]);
    }
    for (int i = 0; i < args.length; i += 2) {
      String value = args[i + 1];
      switch (args[i]) {
        case "--commands" -> limit = new Limit(Long.parseLong(value), 0);
        case "--seconds" -> limit = new Limit(Long.MAX_VALUE, Long.parseLong(value));
        case "--seed" -> seed = value.equals("random") ? fresh() : Long.parseLong(value);
        case "--server" -> reference = server(value);
        case "--mode" -> mode = Mode.valueOf(value.toUpperCase(Locale.ROOT));
        case "--failures" -> most = Integer.parseInt(value);
        default -> throw new IllegalArgumentException("unknown option " + args[i]);
      }
    }
    Path folder = Files.createTempDirectory("diff");
    List<String> failures = new DifferentialRun(reference, mode, limit, seed, most).run(folder);
    System.exit(failures.isEmpty() ? 0 : 1);
  }

  private static ServerBinary server(String name) {
    return switch (name) {
      case "redis7" -> ServerBinary.REDIS;
      case "redis8" -> ServerBinary.REDIS_8;
      case "valkey9" -> ServerBinary.VALKEY_9;
      default ->
          throw new IllegalArgumentException(
              "--server must be redis7, redis8 or valkey9, not " + name);
    };
  }

  /** Far from the seeds of other runs, and short to type. */
  private static long fresh() {
    return 1_000 * (long) new SecureRandom().nextInt(1_000_000_000);
  }

  /** Returns the failing sequences, minimized. */
  List<String> run(Path folder) throws Exception {

    try (RealServer redis = startReference(folder);
        DataServer server =
            DataServer.start(
                ServerConfig.of(
                    List.of(
                        "--port",
                        "0",
                        "--dir",
                        Files.createDirectories(folder.resolve("ours")).toString(),
                        "--enable-debug-command",
                        "yes")),
                status -> {})) {
      int port = server.listen();
      SequenceComparison direct = new SequenceComparison(reference, redis.port(), port);
      if (mode == Mode.DIRECT) {
        return run(
            (steps, resp3) -> direct.run(VersionNeutralSteps.of(reference, steps), resp3),
            direct.accepted());
      }
      try (RealServer master = startReference(Files.createDirectories(folder.resolve("master")))) {
        return run(
            new ReplicaComparison(master.port(), redis.port(), port, direct)::run,
            direct.accepted());
      }
    }
  }

  private RealServer startReference(Path folder) throws IOException {
    return RealServer.start(reference, folder, "--repl-diskless-sync-delay", "0");
  }

  private List<String> run(Comparison duel, Map<String, Integer> accepted) {
    List<String> failures = new ArrayList<>();
    long began = System.nanoTime();
    SequenceGenerator maker = SequenceGenerator.of(reference);
    for (long next = seed;
        !limit.isReached(done, System.nanoTime() - began) && failures.size() < most;
        next++) {
      List<Step> steps = VersionNeutralSteps.withoutDefects(reference, maker.make(next, STREAM));
      boolean resp3 = next % 2 == 0;
      Optional<SequenceComparison.Difference> found = duel.run(steps, resp3);
      if (found.isPresent()) {
        failures.add(explain(duel, next, steps, resp3, found.get()));
        System.out.println(failures.getLast());
      }
      done += (mode == Mode.DIRECT ? VersionNeutralSteps.of(reference, steps) : steps).size();
      if ((next - seed) % 250 == 249) {
        System.out.printf("%,d commands, seed %d%n", done, next);
      }
    }
    System.out.printf(
        "compared %,d commands in %.1f s from seed %d; accepted differences: %s%n",
        done, (System.nanoTime() - began) / 1e9, seed, accepted);
    return failures;
  }

  private static String explain(
      Comparison duel,
      long seed,
      List<Step> steps,
      boolean resp3,
      SequenceComparison.Difference found) {
    if (found.step().equals(ReplicaComparison.FULL_SYNCS)) {
      return "seed " + seed + "\n" + found; // Each repetition would lengthen the replica's backoff.
    }
    List<Step> few = new Shrinker(s -> duel.run(s, resp3).isPresent()).shrink(steps);
    StringBuilder text = new StringBuilder("seed " + seed + (resp3 ? ", RESP3" : ", RESP2"));
    few.forEach(step -> text.append("\n    ").append(step));
    return text.append('\n').append(duel.run(few, resp3).orElse(found)).toString();
  }
}
