package io.sentinelha.server.command.string;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.Items;
import java.util.ArrayList;
import java.util.List;

/** Implements LCS, the longest common subsequence of two strings, by dynamic programming. */
final class LcsCommand {
  /** A pair of matching ranges, with inclusive ends. */
  private record Match(int a0, int a1, int b0, int b1) {
    int length() {
      return a1 - a0 + 1;
    }
  }

  private static final class Options {
    boolean length;
    boolean indexes;
    boolean matchLength;
    long minMatchLength;
  }

  private LcsCommand() {}

  static void lcs(DataCall call) {
    Slice a = text(call, 1);
    Slice b = text(call, 2);
    Options options = options(call.args());
    long cells = (a.length() + 1L) * (b.length() + 1L);
    if (cells * Integer.BYTES > CommandArguments.maxStringLength(call)) {
      throw CommandError.of(
          "ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len");
    }
    byte[] goesUp = Allocations.bytes((int) (cells / Byte.SIZE + 1));
    int total = compare(a, b, goesUp);
    if (options.length) {
      call.reply().integer(total);
      return;
    }
    byte[] common = new byte[total];
    List<Match> matches = walk(a, b, goesUp, common);
    if (options.indexes) {
      write(call.reply(), matches, options, total);
    } else {
      call.reply().bulk(common);
    }
  }

  private static Slice text(DataCall call, int key) {
    Object item = call.read(key);
    if (item != null && !Items.isString(item)) {
      throw CommandError.of("ERR The specified keys must contain string values");
    }
    return item == null ? Slice.of(new byte[0]) : Items.text(item);
  }

  private static Options options(Args args) {
    Options options = new Options();
    for (int i = 3; i < args.count(); i++) {
      if (args.is(i, "IDX")) {
        options.indexes = true;
      } else if (args.is(i, "LEN")) {
        options.length = true;
      } else if (args.is(i, "WITHMATCHLEN")) {
        options.matchLength = true;
      } else if (args.is(i, "MINMATCHLEN") && i + 1 < args.count()) {
        options.minMatchLength = Math.max(0, args.number(++i));
      } else {
        throw CommandError.SYNTAX;
      }
    }
    if (options.length && options.indexes) {
      throw CommandError.of("ERR If you want both the length and indexes, please just use IDX.");
    }
    return options;
  }

  /** Returns the LCS length. Keeps one row of the table, and one bit per cell for backtracking. */
  private static int compare(Slice a, Slice b, byte[] goesUp) {
    int width = b.length() + 1;
    int[] row = Allocations.ints(width);
    for (int i = 1; i <= a.length(); i++) {
      byte c = a.array()[a.start() + i - 1];
      int diagonal = 0;
      for (int j = 1; j < width; j++) {
        int above = row[j];
        if (above > row[j - 1]) {
          int cell = i * width + j;
          goesUp[cell >> 3] |= (byte) (1 << (cell & 7));
        }
        row[j] = c == b.array()[b.start() + j - 1] ? diagonal + 1 : Math.max(above, row[j - 1]);
        diagonal = above;
      }
    }
    return row[b.length()];
  }

  private static boolean isSet(byte[] bits, int index) {
    return (bits[index >> 3] & (1 << (index & 7))) != 0;
  }

  /** Backtracks from the end, so the matches are in reverse order. */
  private static List<Match> walk(Slice a, Slice b, byte[] goesUp, byte[] common) {
    List<Match> matches = new ArrayList<>();
    int width = b.length() + 1;
    int left = common.length;
    int i = a.length();
    int j = b.length();
    while (i > 0 && j > 0 && left > 0) {
      if (a.array()[a.start() + i - 1] == b.array()[b.start() + j - 1]) {
        common[--left] = a.array()[a.start() + i - 1];
        Match run = matches.isEmpty() ? null : matches.getLast();
        if (run != null && run.a0() == i && run.b0() == j) {
          matches.set(matches.size() - 1, new Match(i - 1, run.a1(), j - 1, run.b1()));
        } else {
          matches.add(new Match(i - 1, i - 1, j - 1, j - 1));
        }
        i--;
        j--;
      } else if (isSet(goesUp, i * width + j)) {
        i--;
      } else {
        j--;
      }
    }
    return matches;
  }

  private static void write(ReplyBuffer reply, List<Match> matches, Options options, int total) {
    List<Match> results =
        matches.stream().filter(match -> match.length() >= options.minMatchLength).toList();
    reply.map(2).bulk("matches").array(results.size());
    for (Match match : results) {
      reply.array(options.matchLength ? 3 : 2);
      reply.array(2).integer(match.a0()).integer(match.a1());
      reply.array(2).integer(match.b0()).integer(match.b1());
      if (options.matchLength) {
        reply.integer(match.length());
      }
    }
    reply.bulk("len").integer(total);
  }
}
