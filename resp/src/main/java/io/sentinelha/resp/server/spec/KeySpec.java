package io.sentinelha.resp.server.spec;

import io.sentinelha.resp.Args;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Redis key specification, as in COMMAND INFO: where the search for a command's keys begins, and
 * how they are found from there.
 *
 * <p>Examples of the table format are {@code index 1 range 0 1 0 RO,access}, {@code keyword STREAMS
 * 1 range -1 1 2 RO} and {@code index 2 keynum 0 1 1 RO}. COMMAND INFO reports two more forms as
 * unknown: {@code option STORE 2 OW}, a key after an option, and {@code patterns 2 RO}, patterns
 * that derive key names from data.
 *
 * @param keyword an option in front of the keys; null if they begin at the index {@code begin}
 * @param begin an index; with a keyword, that of the first option
 * @param find how the keys are found from the beginning
 * @param numbers range: last key relative to the first or from the end, step, limit; keynum: index
 *     of the number, of the first key, step; all relative to the beginning
 * @param flags how the command accesses the keys
 */
public record KeySpec(
    @Nullable String keyword, int begin, Find find, List<Integer> numbers, List<String> flags) {

  private static final List<String> READ = List.of("RO", "access");
  private static final List<String> WRITTEN = List.of("OW", "update");
  private static final List<String> READ_AND_WRITTEN = List.of("RW", "access", "update");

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

  /** Whether the arguments are keys; a shard channel is not. */
  public boolean isKey() {
    return !flags.contains("not_key");
  }

  /** The access flags for a request. For SET, DELEX and BITFIELD they depend on the options. */
  public List<String> flags(String command, Args args) {
    if (!flags.contains("variable_flags")) {
      return flags;
    }
    return switch (command) {
      case "set" -> KeyOptions.has(args, 3, "GET") ? READ_AND_WRITTEN : WRITTEN;
      case "delex" -> List.of(args.count() > 2 ? "RW" : "RM", "delete");
      default -> KeyOptions.onlyReadsBits(args) ? READ : READ_AND_WRITTEN;
    };
  }

  /** Whether the arguments are patterns, whose keys are not known in advance. */
  public boolean isPatterns() {
    return find == Find.PATTERNS;
  }

  /**
   * The indexes of the keys or patterns.
   *
   * @return null if the request is malformed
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
    // Scan from index 1: for XREADGROUP, begin is only the earliest possible index of STREAMS.
    return KeyOptions.argument(args, keyword.equals("STREAMS") ? 1 : begin, keyword);
  }

  private @Nullable List<Integer> range(Args args, int first) {
    int last = numbers.get(0);
    if (last == 0) {
      return List.of(first);
    }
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
    return List.copyOf(found);
  }

  private @Nullable List<Integer> counted(Args args, int first) {
    int at = first + numbers.get(0);
    if (at >= args.count() || args.integer(at).isEmpty()) {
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
