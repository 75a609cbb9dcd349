package io.sentinelha.server.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandTable;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.command.CommandFamilies;
import io.sentinelha.server.engine.TestEngine;
import io.sentinelha.server.replication.ReplicationTestNode;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that this server has the same data as Redis after a kill and restart. {@code
 * -Drestart.rounds} sets the number of rounds and {@code -Drestart.seed} the first seed. Five
 * consecutive seeds cover all persistence modes.
 */
final class RestartedDataTest {

  private static final int ROUNDS = Soak.count("restart.rounds", 2, 20);
  private static final long SEED = Long.getLong("restart.seed", 1);

  /** The grammars of the commands that Redis 7.0 lacks. */
  private static final List<String> NEWER =
      List.of(
          "newer.txt",
          "valkey9.txt",
          "redis8.txt",
          "redis8-streams.txt",
          "stream-release.txt",
          "field-expiry.txt");

  @TempDir Path folder;

  @Test
  @NeedsRedis
  void dataMatchesRedisAfterAKill() throws Exception {
    try (RestartRun run = new RestartRun(folder)) {
      for (long seed = SEED; seed < SEED + ROUNDS; seed++) {
        assertThat(round(run, seed)).isEmpty();
      }
    }
  }

  /** No other server has all of these commands, so this one is compared with its earlier self. */
  @Test
  @Slow
  void newerCommandsAreReplayedFromTheAppendOnlyFile() throws Exception {
    List<String> before;
    try (var server = ReplicationTestNode.bundled(folder, "--appendonly", "yes");
        var client = new ServerConnections(server.port(), false)) {
      SplittableRandom random = new SplittableRandom(SEED);
      ArgumentGenerator values = new ArgumentGenerator(random, 0);
      for (String name : NEWER) {
        server.line("SWAPDB 0 " + NEWER.indexOf(name)); // Each grammar starts on an empty database.
        Grammar grammar = Grammar.of(name);
        ReplicaComparison.send(
            Stream.generate(() -> new Step(0, grammar.make(values, random))).limit(400).toList(),
            client);
      }
      before = state(server);
    }
    try (var server = ReplicationTestNode.bundled(folder, "--appendonly", "yes")) {
      ReplicationTestNode.until(() -> server.info("loading").equals("0"));
      assertThat(state(server))
          .isEqualTo(before)
          .anyMatch(reply -> reply.matches("(?s).*:\\d{13}.*"));
    }
  }

  private static List<String> state(ReplicationTestNode server) throws IOException {
    List<String> replies = new ArrayList<>(List.of(server.digest()));
    for (String hash : List.of("h0", "h1", "h2")) {
      replies.add(server.line("HPEXPIRETIME " + hash + " FIELDS 3 a b c"));
    }
    return replies;
  }

  private static Optional<String> round(RestartRun run, long seed) {
    try {
      return run.round(seed);
    } catch (IOException | RuntimeException | AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e, e);
    }
  }

  /** Seed 12 drops ABSTTL from a RESTORE, which would leave its key one millisecond. */
  @Test
  void noRestoredKeyExpiresDuringAComparison() {
    assertThat(new SequenceGenerator("restarts.txt").make(12, 600))
        .filteredOn(step -> !step.isRest() && step.name().startsWith("restore"))
        .isNotEmpty()
        .noneMatch(step -> step.words().contains("1") && !step.words().contains("absttl"));
  }

  /** A new write command needs a line in a grammar. */
  @Test
  void grammarsCoverEveryWriteCommand() {
    CommandTable table = new TestEngine(CommandFamilies.all()).engine.commands();
    Set<String> missing = new TreeSet<>();
    table.all().stream()
        .flatMap(command -> Stream.concat(Stream.of(command), command.subcommands().stream()))
        .filter(command -> command.has(CommandFlag.WRITE))
        .map(Command::fullName)
        .filter(name -> !name.startsWith("function")) // CompiledLibrariesTest has them.
        .forEach(missing::add);
    SequenceGenerator maker =
        new SequenceGenerator(
            Stream.concat(Stream.of("restarts.txt"), NEWER.stream()).toArray(String[]::new));
    for (long seed = 1; seed < 200 && !missing.isEmpty(); seed++) {
      for (Step step : maker.make(seed, 1_000)) {
        Command command =
            step.isRest() ? null : table.of(Args.of(step.words().toArray(String[]::new)));
        if (command != null) {
          missing.remove(command.fullName());
        }
      }
    }
    assertThat(missing).as("commands that no grammar has").isEmpty();
  }
}
