package io.sentinelha.resp;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * A Redis glob pattern over bytes: {@code *} matches any sequence, {@code ?} any byte, {@code
 * [abc]}, {@code [a-z]} and {@code [^a]} a character class, and {@code \} escapes the next byte. An
 * unclosed class extends to the end of the pattern, and a reversed range is swapped.
 *
 * <p>Matching backtracks only to the last {@code *}, which is enough because the text between two
 * stars has a fixed length. The time is therefore at most pattern length times text length, even
 * for a hostile pattern. Instances are immutable.
 */
public final class Glob {

  private static final int ANY_ONE = 256;
  private static final int ANY_RUN = 257;

  /** Steps from this value up are indexes of character classes. */
  private static final int FIRST_CLASS = 258;

  /** Each step is a byte value, a wildcard or a character class. */
  private final int[] steps;

  private final BitSet[] classes;
  private final boolean ignoreCase;
  private final int minLength;

  private Glob(GlobCompiler compiled) {
    this.steps = Arrays.copyOf(compiled.steps, compiled.count);
    this.classes = compiled.classes.toArray(BitSet[]::new);
    this.ignoreCase = compiled.ignoreCase;
    this.minLength = (int) Arrays.stream(steps).filter(step -> step != ANY_RUN).count();
  }

  /** Compiles a case-sensitive pattern. */
  public static Glob of(Bytes pattern) {
    return new Glob(new GlobCompiler(pattern, false));
  }

  /** Compiles a pattern that ignores ASCII case. */
  public static Glob ignoringCase(Bytes pattern) {
    return new Glob(new GlobCompiler(pattern, true));
  }

  /** Whether the whole text matches. */
  public boolean matches(Bytes text) {
    byte[] bytes = text.content();
    if (bytes.length < minLength) {
      return false;
    }
    int step = 0;
    int at = 0;
    int retryStep = -1;
    int retryAt = 0;
    while (at < bytes.length) {
      if (step < steps.length && steps[step] == ANY_RUN) {
        retryStep = ++step;
        retryAt = at;
      } else if (step < steps.length && matchesOne(steps[step], bytes[at])) {
        step++;
        at++;
      } else if (retryStep >= 0) {
        step = retryStep;
        at = ++retryAt;
      } else {
        return false;
      }
    }
    while (step < steps.length && steps[step] == ANY_RUN) {
      step++;
    }
    return step == steps.length;
  }

  private boolean matchesOne(int step, byte value) {
    int unsigned = ignoreCase ? Args.fold(value & 0xff) : value & 0xff;
    if (step < ANY_ONE) {
      return step == unsigned;
    }
    return step == ANY_ONE || classes[step - FIRST_CLASS].get(unsigned);
  }

  private static final class GlobCompiler {
    private final byte[] pattern;
    private final boolean ignoreCase;
    private final int[] steps;
    private int count;
    private final List<BitSet> classes = new ArrayList<>();
    private int at;

    GlobCompiler(Bytes pattern, boolean ignoreCase) {
      this.pattern = pattern.content();
      this.ignoreCase = ignoreCase;
      this.steps = new int[pattern.length()];
      while (at < this.pattern.length) {
        compileStep();
      }
    }

    private void compileStep() {
      byte next = pattern[at++];
      if (next == '*') {
        if (count == 0 || steps[count - 1] != ANY_RUN) {
          steps[count++] = ANY_RUN;
        }
      } else if (next == '?') {
        steps[count++] = ANY_ONE;
      } else if (next == '[') {
        steps[count++] = FIRST_CLASS + classes.size();
        classes.add(compileClass());
      } else if (next == '\\' && at < pattern.length) {
        steps[count++] = literal(pattern[at++]);
      } else {
        steps[count++] = literal(next);
      }
    }

    private BitSet compileClass() {
      BitSet members = new BitSet(256);
      boolean negated = at < pattern.length && pattern[at] == '^';
      if (negated) {
        at++;
      }
      while (at < pattern.length && pattern[at] != ']') {
        if (pattern[at] == '\\' && at + 1 < pattern.length) {
          members.set(literal(pattern[at + 1]));
          at += 2;
        } else if (at + 2 < pattern.length && pattern[at + 1] == '-') {
          addRange(members, literal(pattern[at]), literal(pattern[at + 2]));
          at += 3;
        } else {
          members.set(literal(pattern[at++]));
        }
      }
      at++; // The closing bracket, if there is one.
      if (negated) {
        members.flip(0, 256);
      }
      return members;
    }

    private static void addRange(BitSet members, int one, int other) {
      members.set(Math.min(one, other), Math.max(one, other) + 1);
    }

    private int literal(byte value) {
      return ignoreCase ? Args.fold(value & 0xff) : value & 0xff;
    }
  }
}
