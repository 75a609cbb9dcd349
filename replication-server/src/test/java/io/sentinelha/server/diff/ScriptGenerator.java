package io.sentinelha.server.diff;

import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generates EVAL requests. In templates, N stands for a number, S for a string and P for a pattern.
 */
final class ScriptGenerator {

  private static final int DEPTH = 3;
  private static final Pattern HOLE = Pattern.compile("\\b[NSP]\\b");
  private static final List<String> CALLS =
      List.of(
          "return redis.call(unpack(ARGV))",
          "return {redis.pcall(unpack(ARGV))}",
          "return cjson.encode({pcall(redis.call, unpack(ARGV))})",
          "return cmsgpack.pack(redis.call(unpack(ARGV)))");
  private static final List<String> NUMBERS =
      List.of("1", "2", "(-3)", "0.1", "2.5", "255", "1e-7", "17");
  private static final List<String> STRINGS =
      List.of("''", "'abba'", "'a1 (b2) c'", "'12'", "'x=\\200;\\n'");
  private static final List<String> ITEMS =
      List.of("a", "b*", ".-", "%d+", "(%a)", "(.*)", "()", "[^b%s]?", "%b()", "%f[%w]", "%W");
  private static final List<String> TO_NUMBER =
      List.of(
          "(N + N)",
          "(N - N / 7)",
          "(N % 5)",
          "#S",
          "bit.bxor(N, N)",
          "math.max(N, N)",
          "(string.find(S, P, N) or 9)",
          "cmsgpack.unpack(cmsgpack.pack(N))");
  private static final List<String> TO_STRING =
      List.of(
          "(S .. N)",
          "string.sub(S, N, N)",
          "(string.gsub(S, P, '<%1>'))",
          "table.concat({string.match(S, P)}, ',')",
          "string.format('%6.2f %g %e %3d', N, N, N, N)",
          "cjson.encode({S, N})",
          "cjson.decode(cjson.encode(S))",
          "struct.pack('>i3d', N, N)",
          "string.upper(S)");

  private ScriptGenerator() {}

  static List<String> around(List<String> command, SplittableRandom random) {
    return Stream.concat(
            Stream.of(random.nextInt(8) == 0 ? "eval_ro" : "eval", pick(CALLS, random), "0"),
            command.stream())
        .toList();
  }

  static List<String> computation(SplittableRandom random) {
    return List.of("eval", fill("return {S, N}", DEPTH, random), "0");
  }

  private static String fill(String form, int depth, SplittableRandom random) {
    return HOLE.matcher(form)
        .replaceAll(hole ->
            Matcher.quoteReplacement(
                switch (hole.group()) {
                  case "N" ->
                      fill(pick(depth == 0 ? NUMBERS : TO_NUMBER, random), depth - 1, random);
                  case "S" ->
                      fill(pick(depth == 0 ? STRINGS : TO_STRING, random), depth - 1, random);
                  default ->
                      "'"
                          + pick(List.of("", "", "^"), random)
                          + pick(ITEMS, random)
                          + pick(ITEMS, random)
                          + pick(List.of("", "", "$"), random)
                          + "'";
                }));
  }

  private static String pick(List<String> choices, SplittableRandom random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
