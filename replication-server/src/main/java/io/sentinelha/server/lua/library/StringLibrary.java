package io.sentinelha.server.lua.library;

import static io.sentinelha.server.lua.LuaValues.NIL;
import static io.sentinelha.server.lua.LuaValues.results;
import static io.sentinelha.server.lua.library.LuaArguments.define;

import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaFunction;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.ScriptHeapGuard;

/** The Lua library {@code string}. Each character of a string represents one byte. */
record StringLibrary(LuaState lua) {

  private static final int SHORT_SEARCH = 32;

  static LuaTable of(LuaState lua) {
    StringLibrary strings = new StringLibrary(lua);
    LuaTable library = new LuaTable();
    define(library, "len", a -> (double) a.text(1).length());
    define(library, "sub", a -> part(a.text(1), a.integer(2), a.integer(3, -1)));
    define(library, "reverse", a -> copy(a.text(1)).reverse().toString());
    define(library, "upper", a -> shift(a.text(1), 'a', 'A'));
    define(library, "lower", a -> shift(a.text(1), 'A', 'a'));
    define(library, "rep", StringLibrary::repeat);
    define(library, "byte", StringLibrary::codes);
    define(library, "char", StringLibrary::characters);
    define(library, "format", Printf::format);
    define(library, "find", a -> strings.search(a, true));
    define(library, "match", a -> strings.search(a, false));
    define(library, "gmatch", strings::matches);
    define(library, "gsub", strings::substitute);
    return library.set("gfind", library.get("gmatch"));
  }

  private static int position(String text, int given) {
    return given < 0 ? Math.max(0, text.length() + given + 1) : given;
  }

  private static String part(String text, int first, int last) {
    int from = Math.max(1, position(text, first));
    int to = Math.min(text.length(), position(text, last));
    ScriptHeapGuard.reserve((long) to - from);
    return from > to ? "" : text.substring(from - 1, to);
  }

  private static StringBuilder copy(String text) {
    ScriptHeapGuard.reserve(2L * text.length());
    return new StringBuilder(text);
  }

  private static String shift(String text, char fromAlphabet, char toAlphabet) {
    StringBuilder shifted = copy(text);
    for (int i = 0; i < text.length(); i++) {
      int letter = text.charAt(i) - fromAlphabet;
      if (letter >= 0 && letter < 26) {
        shifted.setCharAt(i, (char) (toAlphabet + letter));
      }
    }
    return shifted.toString();
  }

  private static Object repeat(LuaArguments a) {
    ScriptHeapGuard.reserve((long) a.text(1).length() * a.integer(2));
    return a.text(1).repeat(Math.max(0, a.integer(2)));
  }

  private static Object codes(LuaArguments a) {
    String part = part(a.text(1), a.integer(2, 1), a.integer(3, a.integer(2, 1)));
    LuaError.require(
        part.length() < LuaArguments.MAX_RESULTS, "stack overflow (string slice too long)");
    return part.chars().asDoubleStream().boxed().toArray();
  }

  private static Object characters(LuaArguments a) {
    StringBuilder text = new StringBuilder();
    for (int i = 1; i <= a.count(); i++) {
      a.require(a.integer(i) >= 0 && a.integer(i) <= 255, i, "invalid value");
      text.append((char) a.integer(i));
    }
    return text.toString();
  }

  private Object search(LuaArguments a, boolean wantsPlace) {
    String text = a.text(1);
    String pattern = a.text(2);
    int from = Math.max(0, Math.min(text.length(), position(text, a.integer(3, 1)) - 1));
    if (wantsPlace && (LuaValues.isTrue(a.get(4)) || LuaPattern.isPlain(pattern))) {
      int at = indexOf(text, pattern, from);
      return at < 0 ? NIL : results(at + 1.0, (double) at + pattern.length());
    }
    LuaPattern match = new LuaPattern(lua, pattern, text, from);
    if (!match.find()) {
      return NIL;
    }
    return wantsPlace
        ? LuaState.prepend(
            match.start() + 1.0, LuaState.prepend((double) match.end(), match.captures()))
        : match.results();
  }

  /** {@link String#indexOf} cannot be interrupted and is quadratic in the worst case. */
  private int indexOf(String text, String wanted, int from) {
    if (wanted.length() <= SHORT_SEARCH) {
      return text.indexOf(wanted, from);
    }
    String beginning = wanted.substring(0, SHORT_SEARCH);
    int at = text.indexOf(beginning, from);
    while (at >= 0 && !text.startsWith(wanted, at)) {
      lua.step();
      at = text.indexOf(beginning, at + 1);
    }
    return at;
  }

  private LuaFunction matches(LuaArguments a) {
    String text = a.text(1);
    LuaPattern match =
        new LuaPattern(lua, (a.text(2).startsWith("^") ? "%" : "") + a.text(2), text, 0);
    return _ -> match.find() ? match.results() : results();
  }

  private Object substitute(LuaArguments a) {
    String text = a.text(1);
    LuaPattern match = new LuaPattern(lua, a.text(2), text, 0);
    String template = LuaValues.text(a.get(3));
    a.require(
        template != null || a.get(3) instanceof LuaTable || a.get(3) instanceof LuaFunction,
        3,
        "string/function/table expected");
    StringBuilder result = new StringBuilder();
    int count = 0;
    int copied = 0;
    for (; count < a.integer(4, Integer.MAX_VALUE) && match.find(); count++) {
      ScriptHeapGuard.append(result, text.substring(copied, match.start()));
      ScriptHeapGuard.append(
          result, template != null ? expand(template, match) : lookUp(a.get(3), match));
      copied = match.end();
    }
    ScriptHeapGuard.append(result, text.substring(copied));
    return results(result.toString(), (double) count);
  }

  private static CharSequence expand(String template, LuaPattern match) {
    StringBuilder result = new StringBuilder();
    for (int i = 0; i < template.length(); i++) {
      boolean isEscaped = template.charAt(i) == '%' && i + 1 < template.length();
      char next = template.charAt(isEscaped ? ++i : i);
      if (isEscaped && next >= '0' && next <= '9') {
        Object capture = next == '0' ? match.whole() : LuaValues.at(match.results(), next - '1');
        LuaError.require(capture != NIL, "invalid capture index");
        ScriptHeapGuard.append(result, LuaValues.show(capture));
      } else {
        result.append(next);
      }
    }
    return result;
  }

  private String lookUp(Object source, LuaPattern match) {
    Object value =
        source instanceof LuaTable
            ? lua.index(source, match.results()[0], "")
            : lua.apply(source, match.results());
    String text = LuaValues.isTrue(value) ? LuaValues.text(value) : match.whole();
    if (text == null) {
      throw new LuaError("invalid replacement value (a " + LuaValues.type(value) + ")");
    }
    return text;
  }
}
