package io.sentinelha.it.proxy;

import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Draws commands of every kind that the proxy treats differently, on a few keys. */
final class RandomCommands {
  /** Every WATCH includes this key, so that a test can make the next EXEC fail. */
  static final String WATCHED = "watched";

  /** The words k and v get a random digit. */
  private static final List<String> TEMPLATES =
      List.of(
          "SET k v",
          "GET k",
          "INCR k",
          "DEL k",
          "APPEND k v",
          "RPUSH k v v",
          "LRANGE k 0 -1",
          "HSET k v v",
          "HGETALL k",
          "ZADD k 1.5 v",
          "ZRANGE k 0 -1 WITHSCORES",
          "MGET k k",
          "BLPOP k 0.01",
          "BLPOP k x",
          "XREAD BLOCK 1 STREAMS k $",
          "HSCAN k 0",
          "MULTI",
          "MULTI",
          "EXEC",
          "EXEC",
          "DISCARD",
          "WATCH k " + WATCHED,
          "UNWATCH",
          "SELECT 1",
          "SELECT 99",
          "CLIENT SETNAME v",
          "CLIENT GETNAME",
          "EVAL return{1,{2}} 0",
          "NOSUCH v",
          "GET",
          "PING",
          "RESET");

  private RandomCommands() {}

  static List<String> draw(Random random, int count, Predicate<String> allowed) {
    return Stream.generate(() -> TEMPLATES.get(random.nextInt(TEMPLATES.size())))
        .filter(allowed)
        .limit(count)
        .map(template -> fill(template, random))
        .toList();
  }

  /** Mostly writes, on keys that no other client uses. WATCH would depend on a switch's moment. */
  static List<String> drawFor(String client, Random random) {
    boolean writes = random.nextInt(4) > 0;
    List<String> commands =
        draw(
            random,
            1 + random.nextInt(3),
            t -> writes ? t.matches("(SET|INCR|DEL|APPEND|RPUSH|HSET|ZADD) .*") : isRepeatable(t));
    return (writes && random.nextInt(4) == 0
            ? Stream.of(List.of("MULTI"), commands, List.of("EXEC")).flatMap(List::stream)
            : commands.stream())
        .map(command -> command.replaceAll(" k(?=\\d)", " " + client + ":"))
        .toList();
  }

  private static boolean isRepeatable(String template) {
    return !template.matches("WATCH.*|BLPOP k 0.01|XREAD.*");
  }

  private static String fill(String template, Random random) {
    String[] words = template.split(" ", -1);
    for (int i = 1; i < words.length; i++) {
      words[i] += words[i].matches("[kv]") ? Integer.toString(random.nextInt(4)) : "";
    }
    return String.join(" ", words);
  }
}
