package io.sentinelha.resp.server.spec;

import io.sentinelha.resp.Args;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds keys among a command's options. It skips option values as the command does, so that the key
 * in {@code STORE store} is not mistaken for an option.
 */
final class KeyOptions {

  private KeyOptions() {}

  /**
   * Returns the index of the value after the last occurrence of an option.
   *
   * @param from the index of the first option
   * @return the argument count if the option is absent
   */
  static int argument(Args args, int from, String option) {
    int found = args.count();
    for (int i = from; i < args.count(); i += 1 + arguments(args, i)) {
      if (args.is(i, option)) {
        found = i + 1;
      }
    }
    return found;
  }

  /** The indexes of SORT's key patterns: those of GET, and of BY if it has an asterisk. */
  static List<Integer> patterns(Args args, int from) {
    List<Integer> found = new ArrayList<>();
    for (int i = from; i < args.count() - 1; i += 1 + arguments(args, i)) {
      if (args.is(i, "GET") || (args.is(i, "BY") && args.slice(i + 1).toString().contains("*"))) {
        found.add(i + 1);
      }
    }
    return found;
  }

  /** The indexes of MIGRATE's keys: all after KEYS, otherwise the single key argument. */
  static List<Integer> migrated(Args args) {
    for (int i = 6; i < args.count(); i += args.is(i, "AUTH2") ? 3 : args.is(i, "AUTH") ? 2 : 1) {
      if (args.is(i, "KEYS")) {
        return IntStream.range(i + 1, args.count()).boxed().toList();
      }
    }
    return List.of(3);
  }

  static boolean has(Args args, int from, String word) {
    for (int i = from; i < args.count(); i++) {
      if (args.is(i, word)) {
        return true;
      }
    }
    return false;
  }

  /** Whether BITFIELD has nothing but GET among its operations. */
  static boolean onlyReadsBits(Args args) {
    int at = 2;
    while (at < args.count()) {
      int more = args.count() - at - 1;
      if (args.is(at, "GET") && more >= 2) {
        at += 3;
      } else if (args.is(at, "OVERFLOW") && more >= 1) {
        at += 2;
      } else {
        return false;
      }
    }
    return true;
  }

  /** The number of values that an option takes, which is the same in all commands. */
  private static int arguments(Args args, int at) {
    if (args.is(at, "STREAMS")) {
      return args.count();
    }
    if (args.is(at, "LIMIT") || args.is(at, "GROUP")) {
      return 2;
    }
    boolean one =
        args.is(at, "STORE")
            || args.is(at, "STOREDIST")
            || args.is(at, "COUNT")
            || args.is(at, "BLOCK")
            || args.is(at, "GET")
            || args.is(at, "BY");
    return one ? 1 : 0;
  }
}
