package io.sentinelha.server.replication;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Seeded hash commands whose replies do not depend on the clock, and the state that they leave. */
final class HashWorkload {

  private static final List<String> TEMPLATES =
      List.of(
          "HSET $k $f $v $f $v",
          "HSETNX $k $f $v",
          "HDEL $k $f",
          "HINCRBY $k $f 2",
          "HINCRBYFLOAT $k $f 0.5",
          "HLEN $k",
          "HMGET $k $f $f",
          "HPEXPIREAT $k $t |NX|XX|GT|LT FIELDS 2 $f $f",
          "HEXPIREAT $k 0|9000000001 |NX|XX|GT|LT FIELDS 1 $f",
          "HPERSIST|HPEXPIRETIME|HEXPIRETIME|HGETDEL $k FIELDS 2 $f $f",
          "HGETEX $k |PERSIST FIELDS 2 $f $f",
          "HGETEX $k PXAT $t FIELDS 2 $f $f",
          "HSETEX $k |FNX|FXX |KEEPTTL FIELDS 2 $f $v $f $v",
          "HSETEX $k |FNX|FXX PXAT $t FIELDS 2 $f $v $f $v",
          "COPY $k $k REPLACE",
          "RENAMENX $k $k");
  private static final Map<String, String> CHOICES =
      Map.of(
          "$k",
          "h0|h1|h2|h3",
          "$f",
          "a|b|c|d|7",
          "$v",
          "1|2|3|4|5|x|" + "long".repeat(20),
          "$t",
          "1|9000000000000|9000000001000|9000000002000|9000000002999");

  private final SplittableRandom random = new SplittableRandom(Long.getLong("diff.seed", 1));

  String next() {
    return Stream.of(TEMPLATES.get(random.nextInt(TEMPLATES.size())).split(" "))
        .map(word -> CHOICES.getOrDefault(word, word).split("\\|"))
        .map(choices -> choices[random.nextInt(choices.length)])
        .filter(word -> !word.isEmpty())
        .collect(Collectors.joining(" "));
  }

  /** Runs some commands, and leaves expiring fields in a compact hash and in a table. */
  void run(ReplicationTestNode server) throws IOException {
    for (int i = 0; i < 150; i++) {
      server.line(next());
    }
    for (String key : List.of("small", "large")) {
      server.call("HSET", key, "a", "1", "b", "2", "c", key.equals("small") ? "3" : "x".repeat(99));
      server.line("HEXPIRE " + key + " 9000 FIELDS 1 a");
      server.line("HGETEX " + key + " EX 8000 FIELDS 1 b");
    }
  }

  static String state(ReplicationTestNode server) throws IOException {
    ReplicationTestNode.until(() -> server.info("loading").equals("0"));
    StringBuilder state = new StringBuilder(server.line("DBSIZE"));
    for (String key : List.of("h0", "h1", "h2", "h3", "small", "large")) {
      state.append(server.line("HMGET " + key + " a b c d 7"));
      state.append(server.line("HPEXPIRETIME " + key + " FIELDS 5 a b c d 7"));
    }
    return state.toString().replace("\r\n", " ");
  }
}
