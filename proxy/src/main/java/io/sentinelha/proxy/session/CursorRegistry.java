package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.CommandClassifier.keyword;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers which server issued each outstanding SCAN cursor. On another server the cursor would
 * silently skip keys, so the iteration restarts there: SCAN allows duplicates, but no omissions.
 * Sessions share the registry because pools continue an iteration on any connection. Thread-safe.
 */
public final class CursorRegistry {
  private static final int MAX_CURSORS = 10_000;
  private static final int MAX_CURSOR_LENGTH = 32;

  private record Cursor(int keyHash, String value) {}

  private final Map<Cursor, String> issuers = new LinkedHashMap<>();

  synchronized boolean isForeign(List<String> args, String server) {
    int index = cursorIndex(args);
    return index < args.size()
        && !issuers.getOrDefault(cursor(args, args.get(index)), server).equals(server);
  }

  /** The same command, from the beginning. */
  static List<String> restarted(List<String> args) {
    List<String> copy = new ArrayList<>(args);
    copy.set(cursorIndex(args), "0");
    return copy;
  }

  /** A server has answered the command with the next cursor. */
  synchronized void advance(List<String> args, String next, String server) {
    int index = cursorIndex(args);
    if (index >= args.size()) {
      return;
    }
    issuers.remove(cursor(args, args.get(index)));
    if (!next.equals("0") && next.length() <= MAX_CURSOR_LENGTH) {
      issuers.put(cursor(args, next), server);
    }
    if (issuers.size() > MAX_CURSORS) {
      issuers.remove(issuers.keySet().iterator().next());
    }
  }

  private static int cursorIndex(List<String> args) {
    return keyword(args, 0).equals("scan") ? 1 : 2;
  }

  private static Cursor cursor(List<String> args, String value) {
    return new Cursor(cursorIndex(args) == 1 ? 0 : args.get(1).hashCode(), value);
  }
}
