package io.sentinelha.server.diff;

import io.sentinelha.testkit.ServerBinary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;

/** Generates command sequences from the grammars, deterministically for a seed. */
final class SequenceGenerator {
  /** Commands that are never mutated, because the servers' data could legitimately diverge. */
  private static final Set<String> EXACT =
      Set.of(
          "spop", "del", "set", "setex", "psetex", "getex", "msetex", "waitaof", "client", "eval");

  /** Few entries per stream node, so that there are several nodes. */
  static final List<String> SMALL_NODES = List.of("config", "set", "stream-node-max-entries", "7");

  private final List<Grammar> small =
      new ArrayList<>(
          List.of(
              Grammar.of("strings.txt"),
              Grammar.of("keys.txt"),
              Grammar.of("hashes.txt"),
              Grammar.of("lists.txt"),
              Grammar.of("sets.txt"),
              Grammar.of("zsets.txt"),
              Grammar.of("streams.txt"),
              Grammar.of("bitmaps.txt"),
              Grammar.of("geo.txt"),
              Grammar.of("sort.txt")));
  private final List<Grammar> large =
      List.of(
          Grammar.of("hashes-large.txt"),
          Grammar.of("lists-large.txt"),
          Grammar.of("sets-large.txt"),
          Grammar.of("zsets-large.txt"));
  private final List<Grammar> scripted =
      List.of(Grammar.of("strings.txt"), Grammar.of("lists.txt"), Grammar.of("bitmaps.txt"));
  private final Grammar blocking = Grammar.of("blocking.txt");

  /** Uses the given grammars in addition to the default ones. */
  SequenceGenerator(String... more) {
    for (String resource : more) {
      small.add(Grammar.of(resource));
    }
  }

  /** Generates the commands that both the given server and this one have. */
  static SequenceGenerator of(ServerBinary reference) {
    return switch (reference) {
      case REDIS -> new SequenceGenerator();
      case REDIS_8 ->
          new SequenceGenerator(
              "newer.txt", "redis8.txt", "redis8-streams.txt", "redis8-streams.txt");
      case VALKEY_9 -> new SequenceGenerator("newer.txt", "valkey9.txt");
    };
  }

  /** Generates at least {@code count} steps. */
  List<Step> make(long seed, int count) {
    return make(seed, count, 0);
  }

  /**
   * Like {@link #make(long, int)}. {@code soon} is the Unix time in ms when short-lived keys
   * expire.
   */
  List<Step> make(long seed, int count, long soon) {
    SplittableRandom random = new SplittableRandom(seed);
    ArgumentGenerator values = new ArgumentGenerator(random, soon);
    List<Step> steps = new ArrayList<>();
    boolean withLarge = random.nextInt(4) == 0;
    steps.add(new Step(0, SMALL_NODES));
    while (steps.size() < count) {
      int roll = random.nextInt(1_000);
      if (roll < 8) {
        transaction(steps, values, random);
      } else if (roll < 10) {
        addBlocking(steps, values, random);
      } else if (roll < 11) {
        String key = "h" + random.nextInt(3);
        steps.add(new Step(0, List.of("pexpire", key, "1")));
        steps.add(new Step(0, List.of()));
        steps.add(new Step(0, List.of("exists", key))); // Now it is gone on both.
      } else if (roll >= 960) {
        script(steps, values, random);
      } else if (roll < 25 && withLarge) {
        add(steps, one(large, random).make(values, random), values, random);
      } else {
        add(steps, one(small, random).make(values, random), values, random);
      }
    }
    return steps;
  }

  private static Grammar one(List<Grammar> grammars, SplittableRandom random) {
    return grammars.get(random.nextInt(grammars.size()));
  }

  private static List<List<String>> commands(List<String> line) {
    List<List<String>> commands = new ArrayList<>();
    commands.add(new ArrayList<>());
    for (String word : line) {
      if (word.equals(";")) {
        commands.add(new ArrayList<>());
      } else {
        commands.getLast().add(word);
      }
    }
    return commands;
  }

  private static void add(
      List<Step> steps, List<String> line, ArgumentGenerator values, SplittableRandom random) {
    for (List<String> words : commands(line)) {
      String name = words.get(0);
      if (random.nextInt(30) == 0
          && !EXACT.contains(name)
          && !name.startsWith("b")
          && !name.contains("rand") // A large negative count keeps a server busy for ever.
          && words.stream().noneMatch(word -> word.matches("x\\d"))) {
        mutate(words, values, random);
        if (hasShortLife(words)) {
          continue;
        }
      }
      if (random.nextInt(10) == 0) {
        words.set(0, words.get(0).toUpperCase(Locale.ROOT));
      }
      steps.add(new Step(0, words));
    }
  }

  /** A mutated TTL may be so short that the key expires between the two servers' replies. */
  private static boolean hasShortLife(List<String> words) {
    for (int at = 1; at < words.size(); at++) {
      String command = at == 2 ? words.get(0) : "";
      String option = words.get(at - 1);
      boolean isMillis = option.equals("px") || command.matches("h?pexpire|psetex|restore.*");
      boolean isSeconds = option.equals("ex") || command.matches("h?expire|setex");
      String word = words.get(at);
      if ((isMillis && word.matches("[1-9]\\d{0,3}")) || (isSeconds && word.matches("[1-9]"))) {
        return true;
      }
    }
    return false;
  }

  /** Mutates a valid command, usually into an invalid one. */
  private static void mutate(
      List<String> words, ArgumentGenerator values, SplittableRandom random) {
    int at = 1 + random.nextInt(words.size());
    switch (random.nextInt(4)) {
      case 0 -> {
        if (at < words.size()) {
          words.remove(at);
        }
      }
      case 1 -> values.word("value", words);
      case 2 -> {
        if (at < words.size()) {
          List<String> other = new ArrayList<>();
          values.word("int", other);
          words.set(at, other.get(0));
        }
      }
      default -> {
        if (at < words.size()) {
          words.add(at, words.get(at));
        }
      }
    }
  }

  /** Adds a script that runs a command with a deterministic reply, and one that only computes. */
  private void script(List<Step> steps, ArgumentGenerator values, SplittableRandom random) {
    for (List<String> words : commands(one(scripted, random).make(values, random))) {
      List<String> wrapped = ScriptGenerator.around(words, random);
      // OBJECT is not wrapped, because its tolerated differences are recognized by command name.
      steps.add(new Step(0, words.get(0).equals("object") ? words : wrapped));
    }
    steps.add(new Step(0, ScriptGenerator.computation(random)));
  }

  private void transaction(List<Step> steps, ArgumentGenerator values, SplittableRandom random) {
    if (random.nextInt(3) == 0) {
      steps.add(new Step(0, List.of("watch", "l1", "t1")));
      add(steps, one(small, random).make(values, random), values, random);
    }
    steps.add(new Step(0, List.of("multi")));
    int count = random.nextInt(6);
    for (int i = 0; i < count; i++) {
      List<String> line =
          random.nextInt(5) == 0
              ? commands(blocking.make(values, random)).get(0)
              : one(small, random).make(values, random);
      add(steps, line, values, random);
    }
    steps.add(new Step(0, List.of(random.nextInt(8) == 0 ? "discard" : "exec")));
  }

  private void addBlocking(List<Step> steps, ArgumentGenerator values, SplittableRandom random) {
    List<List<String>> commands = commands(blocking.make(values, random));
    steps.add(new Step(1, commands.get(0)));
    commands.stream().skip(1).forEach(words -> steps.add(new Step(0, words)));
    steps.add(new Step(2, List.of("unblock")));
  }
}
