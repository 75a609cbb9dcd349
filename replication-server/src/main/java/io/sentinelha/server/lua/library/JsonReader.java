package io.sentinelha.server.lua.library;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.NumberText;
import io.sentinelha.server.lua.ScriptHeapGuard;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Implements {@code cjson.decode}, with cjson's error messages. Strings are treated as bytes. */
final class JsonReader {

  static final String ESCAPES = "\"\\/bfnrt";
  static final String ESCAPED = "\"\\/\b\f\n\r\t";

  private static final String SYMBOLS = "{}[]:,";
  private static final List<String> SYMBOL_NAMES =
      List.of("T_OBJ_BEGIN", "T_OBJ_END", "T_ARR_BEGIN", "T_ARR_END", "T_COLON", "T_COMMA");
  private static final Map<String, Object> WORDS =
      Map.of("true", true, "false", false, "null", LuaValues.NULL);
  private static final Pattern STRICT =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d*)?([eE][+-]?\\d+)?");
  private static final Pattern LENIENT =
      Pattern.compile("(?i)[+-]?(0x[\\da-f]+|\\d+(\\.\\d*)?(e[+-]?\\d+)?|inf(inity)?|nan)");
  private static final Pattern UNICODE =
      Pattern.compile(
          "\\\\u((?i)d[89ab][\\da-f]{2})\\\\u((?i)d[c-f][\\da-f]{2})|\\\\u(?i:(?!d[89a-f])[\\da-f]{4})");

  private final LuaState lua;
  private final String text;
  private final int deepest;
  private final Matcher number;
  private int at;

  /** The current token: its offset, its kind or error text, and its value if it is a scalar. */
  private int start;

  private String kind = "";
  private Object scalar = LuaValues.NIL;

  JsonReader(LuaState lua, String text, int deepest, boolean isLenient) {
    this.lua = lua;
    this.text = text;
    this.deepest = deepest;
    this.number = (isLenient ? LENIENT : STRICT).matcher(text);
  }

  Object document() {
    ScriptHeapGuard.reserve(3L * text.length());
    advance();
    Object value = value(1);
    expect("T_END", "the end");
    return value;
  }

  private Object value(int depth) {
    Object value = scalar;
    if (value != LuaValues.NIL) {
      advance();
      return value;
    }
    boolean isObject = kind.equals("T_OBJ_BEGIN");
    int opened = at;
    expect(isObject ? kind : "T_ARR_BEGIN", "value");
    if (depth > deepest) {
      throw new LuaError(
          "Found too many nested data structures (" + depth + ") at character " + opened);
    }
    LuaTable table = new LuaTable();
    for (int i = 1; !kind.equals(isObject ? "T_OBJ_END" : "T_ARR_END"); i++) {
      if (i > 1) {
        expect("T_COMMA", isObject ? "comma or object end" : "comma or array end");
      }
      table.set(isObject ? key() : (Object) (double) i, value(depth + 1));
    }
    advance();
    return table;
  }

  private Object key() {
    Object key = scalar;
    expect("T_STRING", "object key string");
    expect("T_COLON", "colon");
    return key;
  }

  private void expect(String wanted, String inWords) {
    if (!kind.equals(wanted)) {
      throw new LuaError(
          "Expected " + inWords + " but found " + kind + " at character " + (start + 1));
    }
    advance();
  }

  private void advance() {
    lua.step();
    while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
      at++;
    }
    start = at;
    scalar = LuaValues.NIL;
    kind = at == text.length() ? "T_END" : scan(text.charAt(at));
  }

  private String scan(char first) {
    if (first == '"' || SYMBOLS.indexOf(first) >= 0) {
      at++;
      return first == '"' ? string() : SYMBOL_NAMES.get(SYMBOLS.indexOf(first));
    }
    if (number.region(at, text.length()).lookingAt()) {
      at = number.end();
      scalar = requireNonNull(NumberText.parse(number.group()));
      return "T_NUMBER";
    }
    for (Map.Entry<String, Object> word : WORDS.entrySet()) {
      if (text.startsWith(word.getKey(), at)) {
        at += word.getKey().length();
        scalar = word.getValue();
        return scalar instanceof Boolean ? "T_BOOLEAN" : "T_NULL";
      }
    }
    return first == '-' || first == '+' ? "invalid number" : "invalid token";
  }

  private String string() {
    StringBuilder out = new StringBuilder();
    while (!text.startsWith("\"", at)) {
      if (at == text.length()) {
        start = at;
        return "unexpected end of string";
      }
      if (text.charAt(at) != '\\') {
        out.append(text.charAt(at++));
      } else if (!escape(out)) {
        start = at;
        return text.startsWith("u", at + 1) ? "invalid unicode escape code" : "invalid escape code";
      }
    }
    at++;
    scalar = out.toString();
    return "T_STRING";
  }

  private boolean escape(StringBuilder out) {
    int known = at + 1 < text.length() ? ESCAPES.indexOf(text.charAt(at + 1)) : -1;
    if (known >= 0) {
      out.append(ESCAPED.charAt(known));
      at += 2;
      return true;
    }
    Matcher unicode = UNICODE.matcher(text).region(at, text.length());
    if (!unicode.lookingAt()) {
      return false;
    }
    StringBuilder units = new StringBuilder();
    for (; at < unicode.end(); at += 6) {
      units.append((char) HexFormat.fromHexDigits(text, at + 2, at + 6));
    }
    out.append(new String(units.toString().getBytes(UTF_8), ISO_8859_1));
    return true;
  }
}
