package io.sentinelha.resp.server.spec;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where keys of a command stand, in the terms of COMMAND INFO: first where to begin, then how to go
 * on from there.
 *
 * <p>As text: {@code index 1 range 0 1 0 RO,access}, {@code keyword STREAMS 1 range -1 1 2 RO},
 * {@code index 2 keynum 0 1 1 RO}. COMMAND INFO has no words for two forms and calls them unknown:
 * {@code option STORE 2 OW}, a key behind an option, and {@code patterns 2 RO}, patterns that make
 * names of keys out of data.
 *
 * @param keyword an option in front of the keys; null if they begin at the index {@code begin}
 * @param begin an index; with a keyword, that of the first option
 * @param find how to go on
 * @param numbers range: last key relative to the first or from the end, step, limit; keynum: index
 *     of the number, of the first key, step; all relative to the beginning
 * @param flags what is done to the keys
 */
public record KeySpec(
    @Nullable String keyword, int begin, Find find, List<Integer> numbers, List<String> flags) {

  private static final List<String> READ = List.of("RO", "access");
  private static final List<String> WRITTEN = List.of("OW", "update");
  private static final List<String> READ_AND_WRITTEN = List.of("RW", "access", "update");

  /** How to go on from the beginning. */
  public enum Find {
    RANGE,
    KEYNUM,
    OPTION,
    PATTERNS
  }

  public KeySpec {
    numbers = List.copyOf(numbers);
    flags = List.copyOf(flags);
  }

  public static KeySpec parse(String text) {
    String[] words = text.split(" ");
    int at = 0;
    String form = words[at++];
    String keyword = form.equals("keyword") || form.equals("option") ? words[at++] : null;
    int begin = Integer.parseInt(words[at++]);
    Find find =
        switch (form) {
          case "option" -> Find.OPTION;
          case "patterns" -> Find.PATTERNS;
          default -> words[at++].equals("range") ? Find.RANGE : Find.KEYNUM;
        };
    List<Integer> numbers = new ArrayList<>();
    while (at < words.length - 1) {
      numbers.add(Integer.parseInt(words[at++]));
    }
    return new KeySpec(keyword, begin, find, numbers, Arrays.asList(words[at].split(",")));
  }

  /** Whether the arguments it speaks of are keys; a shard channel is not. */
  public boolean isKey() {
    return !flags.contains("not_key");
  }

  /** What a request does to the keys: for some commands its options decide. */
  public List<String> flags(String command, Args args) {
    if (!flags.contains("variable_flags")) {
      return flags;
    }
    return command.equals("set")
        ? KeyOptions.has(args, 3, "GET") ? READ_AND_WRITTEN : WRITTEN
        : KeyOptions.onlyReadsBits(args) ? READ : READ_AND_WRITTEN;
  }

  /** Whether it speaks of patterns: nobody knows which keys those will name. */
  public boolean isPatterns() {
    return find == Find.PATTERNS;
  }

  /**
   * The positions of the keys, or of the patterns.
   *
   * @return null when the request does not have the shape that it should have
   */
  public @Nullable List<Integer> positions(String command, Args args) {
    if (command.equals("migrate")) {
      return keyword == null ? KeyOptions.migrated(args) : List.of();
    }
    if (find == Find.PATTERNS) {
      return KeyOptions.patterns(args, begin);
    }
    int first = first(args);
    if (first >= args.count()) {
      return keyword == null ? null : List.of();
    }
    return switch (find) {
      case RANGE -> range(args, first);
      case KEYNUM -> counted(args, first);
      default -> List.of(first);
    };
  }

  private int first(Args args) {
    if (keyword == null) {
      return begin;
    }
    // Options of XREADGROUP begin at once: 4 is where the one that ends them can stand at best.
    return KeyOptions.argument(args, keyword.equals("STREAMS") ? 1 : begin, keyword);
  }

  private @Nullable List<Integer> range(Args args, int first) {
    int last = numbers.get(0);
    int limit = numbers.get(2);
    if (last >= 0) {
      last += first;
    } else if (limit <= 1) {
      last += args.count();
    } else {
      last = first + (args.count() - first) / limit + last;
    }
    List<Integer> found = new ArrayList<>();
    for (int i = first; i <= last; i += numbers.get(1)) {
      if (i >= args.count()) {
        return null;
      }
      found.add(i);
    }
    return found;
  }

  private @Nullable List<Integer> counted(Args args, int first) {
    int at = first + numbers.get(0);
    if (at >= args.count() || !Numbers.isNumber(args.buffer(), args.start(at), args.length(at))) {
      return null;
    }
    long count = args.number(at);
    int key = first + numbers.get(1);
    int step = numbers.get(2);
    if (count < 0 || count > (args.count() - key + step - 1) / step) {
      return null;
    }
    List<Integer> found = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      found.add(key + i * step);
    }
    return found;
  }
}
