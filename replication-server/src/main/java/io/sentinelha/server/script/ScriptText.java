package io.sentinelha.server.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.QuotedTokens;
import io.sentinelha.resp.ScriptDigest;
import java.util.List;
import java.util.stream.Stream;

/** Helpers for script source text: SHA-1 and shebang parsing. Each character is one byte. */
final class ScriptText {

  private ScriptText() {}

  static String sha1(String text) {
    return ScriptDigest.of(text);
  }

  /** Splits the {@code #!} line into tokens. */
  static List<String> shebang(String source, String otherwise) {
    byte[] line = source.substring(0, Math.max(0, source.indexOf('\n'))).getBytes(ISO_8859_1);
    byte[][] words = QuotedTokens.split(line, 0, line.length);
    if (words == null || words.length == 0) {
      throw CommandError.of(otherwise);
    }
    return Stream.of(words).map(word -> new String(word, ISO_8859_1)).toList();
  }

  /** Keeps the line break, so that line numbers do not change. */
  static String withoutShebang(String source) {
    return source.startsWith("#!") ? source.substring(source.indexOf('\n')) : source;
  }
}
