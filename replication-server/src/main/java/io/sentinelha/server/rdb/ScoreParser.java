package io.sentinelha.server.rdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.function.Function;

/** Parses sorted set scores that an RDB file stores as text. */
final class ScoreParser {

  /** No real score is longer than this. */
  private static final int MAX_LENGTH = 256;

  private ScoreParser() {}

  /** Parses a score. Rejects NaN and malformed text. */
  static double parse(byte[] bytes, int from, int length, Function<String, RdbException> error)
      throws RdbException {
    double score = Double.NaN;
    if (length > 0 && length <= MAX_LENGTH) {
      String text = new String(bytes, from, length, ISO_8859_1);
      score =
          switch (text) {
            case "inf", "+inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            default -> number(text);
          };
    }
    if (Double.isNaN(score)) {
      throw error.apply("a score is not a number");
    }
    return score;
  }

  private static double number(String text) {
    for (int i = 0; i < text.length(); i++) {
      if ("0123456789+-.eE".indexOf(text.charAt(i)) < 0) {
        return Double.NaN;
      }
    }
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }
}
