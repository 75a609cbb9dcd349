package io.sentinelha.server.lua.library;

import static io.sentinelha.server.lua.LuaError.require;

import io.sentinelha.server.codec.FloatParser;
import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.ScriptHeapGuard;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A backtracking matcher for Lua patterns, which finds successive matches in one string. */
final class LuaPattern {

  private static final int MAX_CAPTURES = 32;
  private static final int MAX_ITEMS = 5_000;
  private static final int POSITION = -1;

  /** The character class of {@code %x} for each byte x. */
  private static final List<BitSet> CLASSES =
      IntStream.range(0, 256)
          .mapToObj(letter ->
              IntStream.range(0, 256)
                  .filter(named((char) letter))
                  .collect(BitSet::new, BitSet::set, BitSet::or))
          .toList();

  /** Matches the rest of a pattern at an offset; returns the end of the match, or -1. */
  private interface Rest {
    int match(int at);
  }

  private final LuaState lua;
  private final String pattern;
  private final String text;
  private final int[] starts = new int[MAX_CAPTURES];
  private final int[] ends = new int[MAX_CAPTURES];
  private final Deque<Integer> open = new ArrayDeque<>();
  private final boolean isAnchored;
  private final Rest whole;
  private int captures;
  private int items;
  private int read;
  private int from;
  private int start;
  private int end;

  LuaPattern(LuaState lua, String pattern, String text, int from) {
    this.lua = lua;
    this.pattern = pattern;
    this.text = text;
    this.from = from;
    this.isAnchored = accept("^");
    this.whole = rest();
  }

  static boolean isPlain(String pattern) {
    return pattern.chars().noneMatch(c -> "^$*+?.([%-".indexOf(c) >= 0);
  }

  boolean find() {
    while (from <= text.length()) {
      lua.step();
      start = from;
      end = whole.match(start);
      from = isAnchored ? Integer.MAX_VALUE : Math.max(end, start + 1);
      if (end >= 0) {
        return true;
      }
    }
    return false;
  }

  int start() {
    return start;
  }

  int end() {
    return end;
  }

  String whole() {
    return part(start, end);
  }

  Object[] captures() {
    require(open.isEmpty(), "unfinished capture");
    return IntStream.range(0, captures)
        .mapToObj(i -> ends[i] == POSITION ? (Object) (starts[i] + 1.0) : part(starts[i], ends[i]))
        .toArray();
  }

  /** The captures, or the whole match if there are none. */
  Object[] results() {
    return captures == 0 ? LuaValues.results(whole()) : captures();
  }

  private String part(int first, int behind) {
    ScriptHeapGuard.reserve((long) behind - first);
    return text.substring(first, behind);
  }

  private boolean accept(String symbol) {
    boolean isThere = pattern.startsWith(symbol, read);
    read += isThere ? symbol.length() : 0;
    return isThere;
  }

  private char take(String otherwise) {
    require(read < pattern.length(), otherwise);
    return pattern.charAt(read++);
  }

  /** As in Lua, a malformed item raises an error only when matching reaches it. */
  private Rest rest() {
    require(++items < MAX_ITEMS, "pattern too complex");
    try {
      return itemAndRest();
    } catch (LuaError error) {
      if (items >= MAX_ITEMS) {
        throw error;
      }
      return at -> {
        throw new LuaError(error.getMessage());
      };
    }
  }

  private Rest itemAndRest() {
    if (read == pattern.length()) {
      return at -> at;
    }
    if (read == pattern.length() - 1 && accept("$")) {
      return at -> at == text.length() ? at : -1;
    }
    Rest fixed = fixedItem();
    if (fixed == null) {
      return repeated(single());
    }
    Rest next = rest();
    return at -> {
      int behind = fixed.match(at);
      return behind < 0 ? -1 : next.match(behind);
    };
  }

  /** An item that matches in one way only; null if a character class comes next. */
  private @Nullable Rest fixedItem() {
    if (accept("(")) {
      require(captures < MAX_CAPTURES, "too many captures");
      ends[captures] = POSITION;
      if (!accept(")")) {
        open.push(captures);
      }
      return mark(starts, captures++);
    }
    if (accept(")")) {
      require(!open.isEmpty(), "invalid pattern capture");
      return mark(ends, open.pop());
    }
    if (accept("%b")) {
      return balanced(take("unbalanced pattern"), take("unbalanced pattern"));
    }
    if (accept("%f")) {
      require(accept("["), "missing '[' after '%f' in pattern");
      IntPredicate set = set();
      return at ->
          !set.test(at == 0 ? 0 : text.charAt(at - 1))
                  && set.test(at < text.length() ? text.charAt(at) : 0)
              ? at
              : -1;
    }
    boolean isReference =
        read + 1 < pattern.length() && Character.isDigit(pattern.charAt(read + 1)) && accept("%");
    return isReference ? reference(pattern.charAt(read++) - '1') : null;
  }

  private static Rest mark(int[] places, int capture) {
    return at -> {
      places[capture] = at;
      return at;
    };
  }

  private Rest reference(int capture) {
    require(capture >= 0 && capture < captures && !open.contains(capture), "invalid capture index");
    return at -> {
      int length = ends[capture] - starts[capture];
      return length >= 0 && text.regionMatches(at, text, starts[capture], length)
          ? at + length
          : -1;
    };
  }

  private Rest balanced(char opening, char closing) {
    return at -> {
      int depth = has(c -> c == opening, at) ? 1 : -1;
      int i = at + 1;
      for (; depth > 0 && i < text.length(); i++) {
        depth += text.charAt(i) == closing ? -1 : text.charAt(i) == opening ? 1 : 0;
      }
      return depth == 0 ? i : -1;
    };
  }

  private boolean has(IntPredicate wanted, int at) {
    lua.step();
    return at < text.length() && wanted.test(text.charAt(at));
  }

  private Rest repeated(IntPredicate wanted) {
    if (accept("-")) {
      return fewest(wanted, rest());
    }
    if (accept("*")) {
      return longest(wanted, 0, Integer.MAX_VALUE, rest());
    }
    if (accept("+")) {
      return longest(wanted, 1, Integer.MAX_VALUE, rest());
    }
    return longest(wanted, accept("?") ? 0 : 1, 1, rest());
  }

  private Rest fewest(IntPredicate wanted, Rest next) {
    return at -> {
      int found = next.match(at);
      for (int i = at; found < 0 && has(wanted, i); i++) {
        found = next.match(i + 1);
      }
      return found;
    };
  }

  private Rest longest(IntPredicate wanted, int min, int max, Rest next) {
    return at -> {
      int count = 0;
      while (count < max && has(wanted, at + count)) {
        count++;
      }
      int found = -1;
      for (; found < 0 && count >= min; count--) {
        found = next.match(at + count);
      }
      return found;
    };
  }

  private IntPredicate single() {
    char symbol = pattern.charAt(read++);
    return switch (symbol) {
      case '.' -> c -> true;
      case '[' -> set();
      case '%' -> named(take("malformed pattern (ends with '%')"));
      default -> c -> c == symbol;
    };
  }

  private IntPredicate set() {
    String unclosed = "malformed pattern (missing ']')";
    boolean isNegated = accept("^");
    BitSet members = new BitSet();
    do {
      char first = take(unclosed);
      if (first == '%') {
        members.or(CLASSES.get(take(unclosed)));
      } else {
        char last = !pattern.startsWith("-]", read) && accept("-") ? take(unclosed) : first;
        members.set(first, Math.max(first, last + 1));
      }
    } while (!accept("]"));
    return c -> members.get(c) != isNegated;
  }

  private static IntPredicate named(char letter) {
    if ("ACDLPSUWXZ".indexOf(letter) >= 0) {
      return named(Character.toLowerCase(letter)).negate();
    }
    return switch (letter) {
      case 'a' -> c -> c < 128 && Character.isLetter(c);
      case 'c' -> c -> c < ' ' || c == 127;
      case 'd' -> Character::isDigit;
      case 'l' -> c -> c >= 'a' && c <= 'z';
      case 'p' -> c -> c > ' ' && c < 127 && !Character.isLetterOrDigit(c);
      case 's' -> FloatParser::isSpace;
      case 'u' -> c -> c >= 'A' && c <= 'Z';
      case 'w' -> c -> c < 128 && Character.isLetterOrDigit(c);
      case 'x' -> HexFormat::isHexDigit;
      case 'z' -> c -> c == 0;
      default -> c -> c == letter;
    };
  }
}
