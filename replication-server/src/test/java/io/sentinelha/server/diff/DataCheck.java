package io.sentinelha.server.diff;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.server.diff.SequenceComparison.Difference;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares the datasets of both servers: keys, types, encodings, TTLs and values. */
final class DataCheck {

  private static final int DATABASES = 16;

  private final ReplyComparator judge;
  private final int at;
  private final RawClient real;
  private final RawClient ours;

  /** {@code at} is the step index with which differences are reported. */
  DataCheck(ReplyComparator judge, int at, RawClient real, RawClient ours) {
    this.judge = judge;
    this.at = at;
    this.real = real;
    this.ours = ours;
  }

  /** Returns the first difference. */
  Optional<Difference> run() throws IOException {
    for (int i = 0; i < DATABASES; i++) {
      String number = Integer.toString(i);
      real.call("SELECT", number);
      ours.call("SELECT", number);
      Optional<Difference> found = database();
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<Difference> compare(Step question, byte[] expected, byte[] reply) {
    return judge.compare(at, question, expected, reply, List.of());
  }

  private Optional<Difference> database() throws IOException {
    byte[] names = real.call("KEYS", "*").getBytes(ISO_8859_1);
    Step keys = new Step(0, List.of("keys", "*"));
    Optional<Difference> found = compare(keys, names, ours.call("KEYS", "*").getBytes(ISO_8859_1));
    if (found.isPresent() || !(ReplyTrees.tree(names) instanceof ReplyTrees.Aggregate all)) {
      return found;
    }
    List<Step> questions = new ArrayList<>();
    for (Object name : all.items()) {
      String key = name.toString().substring(1);
      String type = real.call("TYPE", key).trim();
      questions.add(new Step(0, List.of("type", key)));
      questions.add(new Step(0, List.of("object", "encoding", key)));
      questions.add(new Step(0, List.of("pttl", key)));
      content(type, key).forEach(words -> questions.add(new Step(0, words)));
    }
    Step.sendAll(questions, real);
    Step.sendAll(questions, ours);
    List<Difference> differences = new ArrayList<>();
    for (Step question : questions) {
      compare(question, real.receive().getBytes(ISO_8859_1), ours.receive().getBytes(ISO_8859_1))
          .ifPresent(differences::add);
    }
    for (Difference each : differences) {
      if (!isBrokenHyperLogLog(each.step())) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /**
   * Whether a string is a corrupted HyperLogLog, which a failing PFADD may leave in different
   * states on the two servers.
   */
  private boolean isBrokenHyperLogLog(Step question) throws IOException {
    if (!question.name().equals("get")) {
      return false;
    }
    byte[] count = real.call("PFCOUNT", question.words().get(1)).getBytes(ISO_8859_1);
    boolean broken = new String(count, ISO_8859_1).startsWith("-INVALIDOBJ");
    if (broken) {
      judge.accept("broken HyperLogLog");
    }
    return broken;
  }

  private static List<List<String>> content(String type, String key) {
    return switch (type) {
      case "+list" -> List.of(List.of("lrange", key, "0", "-1"));
      case "+set" -> List.of(List.of("smembers", key));
      case "+hash" -> List.of(List.of("hgetall", key));
      case "+zset" -> List.of(List.of("zrange", key, "0", "-1", "withscores"));
      case "+stream" ->
          List.of(
              List.of("xrange", key, "-", "+"),
              List.of("xinfo", "stream", key),
              List.of("xinfo", "groups", key),
              List.of("xinfo", "consumers", key, "g1"),
              List.of("xpending", key, "g1", "-", "+", "1000"),
              List.of("xpending", key, "g2", "-", "+", "1000"));
      default -> List.of(List.of("get", key));
    };
  }
}
