package io.sentinelha.server.lua;

import io.sentinelha.server.codec.FloatParser;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Splits Lua source into tokens. The kind of a keyword or symbol token is its own text. */
final class Lexer {

  static final String NAME = "<name>";
  static final String NUMBER = "<number>";
  static final String STRING = "<string>";
  static final String END = "<eof>";

  private static final int TREE_BYTES_PER_CHARACTER = 64;
  private static final Set<String> KEYWORDS =
      Set.of(
          "and break do else elseif end false for function if in local nil not or repeat return then true until while"
              .split(" "));
  private static final List<String> LONG_SYMBOLS = List.of("...", "..", "==", "~=", "<=", ">=");
  private static final Pattern LINE_END = Pattern.compile("\r\n|\n\r|\r");

  record Token(String kind, Object value, String spelling, int line) {}

  final String chunk;
  private final String source;
  private final Matcher numeral;
  private final Matcher word;
  private int at;
  private int line = 1;
  private int lastLine = 1;
  private Token token;
  private @Nullable Token ahead;

  Lexer(String text, String chunk) {
    ScriptHeapGuard.reserve((long) TREE_BYTES_PER_CHARACTER * text.length());
    this.source = LINE_END.matcher(text).replaceAll("\n");
    this.chunk = chunk;
    this.numeral = Pattern.compile("\\.?\\d[\\d.]*+([eE][+-]?)?\\w*+").matcher(source);
    this.word = Pattern.compile("\\w++").matcher(source);
    this.token = scan();
  }

  String kind() {
    return token.kind;
  }

  int line() {
    return token.line;
  }

  /** The line of the last consumed token. */
  int lastLine() {
    return lastLine;
  }

  boolean is(String kind) {
    return token.kind.equals(kind);
  }

  boolean isFollowedBy(String kind) {
    if (ahead == null) {
      ahead = scan();
    }
    return ahead.kind.equals(kind);
  }

  Token take() {
    Token taken = token;
    lastLine = taken.line;
    token = ahead == null ? scan() : ahead;
    ahead = null;
    return taken;
  }

  boolean accept(String kind) {
    boolean isThere = is(kind);
    if (isThere) {
      take();
    }
    return isThere;
  }

  String expect(String kind) {
    if (!is(kind)) {
      throw error("'" + kind + "' expected");
    }
    return take().spelling;
  }

  void close(String kind, String opener, int openedAt) {
    if (!is(kind) && openedAt != line()) {
      throw error("'" + kind + "' expected (to close '" + opener + "' at line " + openedAt + ")");
    }
    expect(kind);
  }

  LuaError error(String message) {
    return error(message, token.spelling);
  }

  private LuaError error(String message, String near) {
    return new LuaError(chunk + ":" + line + ": " + message + " near '" + near + "'", 0);
  }

  private int peek(int offset) {
    return at + offset < source.length() ? source.charAt(at + offset) : -1;
  }

  private Token scan() {
    skipBlanksAndComments();
    int start = at;
    if (peek(0) < 0) {
      return new Token(END, END, END, line);
    }
    if (peek(0) == '"' || peek(0) == '\'' || bracketLevel() >= 0) {
      String text = peek(0) == '[' ? bracketed("string") : quoted();
      return new Token(STRING, text, source.substring(start, at), line);
    }
    if (numeral.region(at, source.length()).lookingAt()) {
      at = numeral.end();
      Double number = NumberText.parse(numeral.group());
      if (number == null) {
        throw error("malformed number", numeral.group());
      }
      return new Token(NUMBER, number, numeral.group(), line);
    }
    boolean isWord = word.region(at, source.length()).lookingAt();
    String text =
        isWord
            ? word.group()
            : LONG_SYMBOLS.stream()
                .filter(s -> source.startsWith(s, start))
                .findFirst()
                .orElse(source.substring(at, at + 1));
    at += text.length();
    return new Token(isWord && !KEYWORDS.contains(text) ? NAME : text, text, text, line);
  }

  private void skipBlanksAndComments() {
    while (true) {
      if (FloatParser.isSpace(peek(0))) {
        line += source.charAt(at++) == '\n' ? 1 : 0;
      } else if (source.startsWith("--", at)) {
        at += 2;
        if (bracketLevel() >= 0) {
          bracketed("comment");
        } else {
          int end = source.indexOf('\n', at);
          at = end < 0 ? source.length() : end;
        }
      } else {
        return;
      }
    }
  }

  /** How many equals signs the long bracket here has; -1 if there is none. */
  private int bracketLevel() {
    int level = 0;
    while (peek(0) == '[' && peek(1 + level) == '=') {
      level++;
    }
    return peek(0) == '[' && peek(1 + level) == '[' ? level : -1;
  }

  private String bracketed(String what) {
    String closing = "]" + "=".repeat(bracketLevel()) + "]";
    int end = source.indexOf(closing, at);
    String text = source.substring(at + closing.length(), end < 0 ? source.length() : end);
    line += (int) text.chars().filter(c -> c == '\n').count();
    if (end < 0) {
      throw error("unfinished long " + what, END);
    }
    at = end + closing.length();
    return text.startsWith("\n") ? text.substring(1) : text;
  }

  private String quoted() {
    char quote = source.charAt(at++);
    StringBuilder text = new StringBuilder();
    while (peek(0) != quote) {
      if (peek(0) < 0 || peek(0) == '\n') {
        throw error("unfinished string", peek(0) < 0 ? END : quote + text.toString());
      }
      char next = source.charAt(at++);
      int code = next == '\\' && peek(0) >= 0 ? escaped() : next;
      if (code > 255) {
        throw error("escape sequence too large", quote + text.toString());
      }
      text.append((char) code);
    }
    at++;
    return text.toString();
  }

  private int escaped() {
    int start = at;
    while (at < start + 3 && peek(0) >= '0' && peek(0) <= '9') {
      at++;
    }
    if (at > start) {
      return Integer.parseInt(source, start, at, 10);
    }
    char letter = source.charAt(at++);
    line += letter == '\n' ? 1 : 0;
    int known = "abfnrtv".indexOf(letter);
    return known < 0 ? letter : "\007\b\f\n\r\t\013".charAt(known);
  }
}
