package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.commands.GroupShape.Peculiarity;
import io.sentinelha.it.checker.commands.GroupShape.PersistenceStyle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The writes of an application: all types, by commands, transactions and scripts. */
final class ApplicationData {

  /** The year 2100. No key of the application expires earlier. */
  static final long EXPIRY_MILLIS = 4_102_444_800_000L;

  private static final String LARGE_KEY = "cart:index";
  private static final int CARTS = 150;
  private static final int LARGE_KEY_BATCHES = 20;
  private static final int ELEMENTS_PER_BATCH = 2_000;

  private static final List<String> ODD_NAMES =
      List.of("cart:with space", "cart:\"quoted\"", "it's", "--replace", "-a", "cart:{tag}*", "");

  private final CheckedGroup group;
  private final SplittableRandom random;
  private final String largeKeyCommand;

  ApplicationData(CheckedGroup group, long seed) {
    this.group = group;
    this.random = new SplittableRandom(seed);
    this.largeKeyCommand = List.of("HSET", "ZADD", "RPUSH", "SADD").get(random.nextInt(4));
  }

  /** An append-only directory then has one half in its base file, and one in its increments. */
  void fill(CheckedProcess master) throws IOException, InterruptedException {
    write(master, carts(0));
    if (group.shape.persistence() == PersistenceStyle.APPEND_ONLY) {
      group.rewriteAppendOnlyFile(master);
    }
    List<List<String>> writes = carts(CARTS);
    ODD_NAMES.forEach(name -> writes.add(List.of("SET", name, text())));
    writes.add(library("shop"));
    writes.addAll(collections());
    writes.add(List.of("SELECT", "3"));
    writes.addAll(collections());
    write(master, writes);
    if (group.shape.peculiarity() == Peculiarity.LARGE_KEY) {
      addLargeKey(master);
    }
    if (group.shape.hasSecondMaster()) {
      group.get(GroupShape.SECOND_MASTER).call("SET", "cart:1", text());
    }
  }

  private List<List<String>> carts(int first) {
    List<List<String>> writes = new ArrayList<>();
    for (int i = first; i < first + CARTS; i++) {
      writes.add(List.of("SET", "cart:" + i, text()));
    }
    return writes;
  }

  private List<List<String>> collections() {
    List<List<String>> writes = new ArrayList<>();
    // Both sides of the servers' limits for compact encodings.
    for (int i = 1, size = random.nextBoolean() ? 5 : 600; i <= size; i++) {
      writes.add(List.of("HSET", "cart:hash", "field" + i, "value" + random.nextInt(1000)));
      writes.add(List.of("RPUSH", "queue", "job" + random.nextInt(1000)));
      writes.add(List.of("SADD", "numbers", Integer.toString(i)));
      writes.add(List.of("ZADD", "ranking", random.nextInt(1000) + ".5", "player" + i));
      writes.add(List.of("XADD", "events", i + "-1", "kind", "order"));
    }
    Stream.of(
            "XGROUP CREATE events workers 0",
            "XREADGROUP GROUP workers first COUNT 2 STREAMS events >",
            "PEXPIREAT queue " + EXPIRY_MILLIS,
            "MULTI",
            "INCRBY balance 42",
            "SADD tags red green",
            "EXEC")
        .forEach(line -> writes.add(List.of(line.split(" "))));
    writes.add(script("scripted"));
    if (group.shape.peculiarity() == Peculiarity.LARGE_KEY) {
      // A restore then has no smaller key of that type for its trial.
      writes.removeIf(command -> command.get(0).equals(largeKeyCommand));
    }
    return writes;
  }

  private void addLargeKey(CheckedProcess master) throws IOException {
    for (int batch = 0; batch < LARGE_KEY_BATCHES; batch++) {
      List<String> command = new ArrayList<>(List.of(largeKeyCommand, LARGE_KEY));
      for (int i = 0; i < ELEMENTS_PER_BATCH; i++) {
        if (largeKeyCommand.matches("HSET|ZADD")) {
          command.add(Integer.toString(batch * ELEMENTS_PER_BATCH + i));
        }
        command.add(text());
      }
      write(master, List.of(command));
    }
  }

  void damage(CheckedProcess master) throws IOException {
    List<List<String>> writes = new ArrayList<>();
    for (String database : List.of("0", "3")) {
      writes.add(List.of("SELECT", database));
      writes.add(List.of("DEL", LARGE_KEY, "events", "it's", "cart:with space", "--replace"));
      writes.add(List.of("DEL", "cart:" + random.nextInt(2 * CARTS)));
      writes.add(List.of("SET", "cart:" + random.nextInt(2 * CARTS), text()));
      writes.add(List.of("HSET", "cart:hash", "field1", "damaged"));
      writes.add(List.of("PERSIST", "queue"));
      writes.add(script("cart:later"));
    }
    writes.add(library("later"));
    write(master, writes);
  }

  /** FLUSHALL would overwrite the master's snapshot, and some replicas lack it. */
  void flush(CheckedProcess master) throws IOException {
    write(
        master,
        List.of(List.of("FLUSHDB"), List.of("SELECT", "3"), List.of("FLUSHDB"), script("session")));
  }

  private static List<String> library(String name) {
    return List.of(
        "FUNCTION",
        "LOAD",
        "#!lua name=%s\nredis.register_function('%1$s_version', function() return 1 end)"
            .formatted(name));
  }

  private List<String> script(String key) {
    String source =
        "redis.call('SET', KEYS[1], ARGV[1]); return redis.call('APPEND', KEYS[1], '!')";
    return List.of("EVAL", source, "1", key, text());
  }

  /** Waits for the replicas, so that these writes overrun no buffer. */
  private void write(CheckedProcess master, List<List<String>> commands) throws IOException {
    try (CheckerConnection connection = master.connect()) {
      connection.pipeline(commands);
      connection.call("WAIT", Integer.toString(group.shape.servers().size() - 1), "0");
    }
  }

  /** 100 characters that do not compress. */
  private String text() {
    byte[] bytes = new byte[75];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }
}
