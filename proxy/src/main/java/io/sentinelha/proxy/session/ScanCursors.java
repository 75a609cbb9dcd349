package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.CommandClassifier.keyword;

import java.util.ArrayList;
import java.util.List;

/**
 * Puts the name of its server into each SCAN cursor. On another server the cursor would silently
 * skip keys, and a client may continue through any connection of any proxy.
 *
 * <p>The client's cursor is a tag of six digits, followed by the server's cursor in ten digits. It
 * stays below 2^53, because JavaScript clients keep it in a double.
 */
public final class ScanCursors {
  private static final int TAG_DIGITS = 6;
  private static final int CURSOR_DIGITS = 10;
  private static final int FIRST_TAG = 100_000;
  private static final int TAGS = 800_000;

  private ScanCursors() {}

  /** The tag of the server with this {@link ServerInfo#id}. */
  public static String tagOf(String serverId) {
    return Integer.toString(FIRST_TAG + Math.floorMod(serverId.hashCode(), TAGS));
  }

  static String forClient(String cursor, String serverId) {
    return cursor.equals("0") || !isNumber(cursor)
        ? cursor
        : tagOf(serverId) + "0".repeat(Math.max(0, CURSOR_DIGITS - cursor.length())) + cursor;
  }

  /** The tag in the cursor of a SCAN, HSCAN, SSCAN or ZSCAN; empty if it has none. */
  static String tagIn(List<String> args) {
    String cursor = keyword(args, cursorIndex(args));
    return cursor.length() >= TAG_DIGITS + CURSOR_DIGITS && isNumber(cursor)
        ? cursor.substring(0, TAG_DIGITS)
        : "";
  }

  /**
   * Translates a request with a tagged cursor. On another server the iteration restarts, since SCAN
   * allows duplicates but no omissions.
   */
  static List<String> forServer(List<String> args, String serverId) {
    int index = cursorIndex(args);
    List<String> copy = new ArrayList<>(args);
    copy.set(
        index,
        tagIn(args).equals(tagOf(serverId))
            ? Long.toString(Long.parseLong(args.get(index).substring(TAG_DIGITS)))
            : "0");
    return copy;
  }

  private static int cursorIndex(List<String> args) {
    return keyword(args, 0).equals("scan") ? 1 : 2;
  }

  private static boolean isNumber(String text) {
    return !text.isEmpty()
        && text.length() <= 19
        && text.chars().allMatch(c -> c >= '0' && c <= '9');
  }
}
