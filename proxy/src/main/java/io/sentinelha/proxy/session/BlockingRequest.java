package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.CommandClassifier.keyword;

import io.sentinelha.resp.RequestEncoder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** A blocking command, which can be sent again with the time that it has left. */
final class BlockingRequest {
  /** Some servers round a shorter timeout down to 0, which means no timeout. */
  private static final long MIN_TIMEOUT_MILLIS = 10;

  private final List<String> args;
  private final String name;
  private final long since;
  private boolean sentBefore;

  BlockingRequest(List<String> args, long now) {
    this.args = new ArrayList<>(args);
    this.name = keyword(args, 0);
    this.since = now;
  }

  /** The index of the value of BLOCK in XREAD or XREADGROUP; -1 if there is none. */
  static int blockOption(List<String> args) {
    int option = option(args, "block");
    return option >= 0 && option + 1 < args.size() ? option + 1 : -1;
  }

  private static int option(List<String> args, String wanted) {
    for (int i = 1; i < args.size(); i++) {
      String word = keyword(args, i);
      if (word.equals(wanted)) {
        return i;
      }
      switch (word) {
        case "streams" -> {
          return -1;
        }
        case "group" -> i += 2;
        case "count", "block", "claim" -> i++;
        default -> {}
      }
    }
    return -1;
  }

  /**
   * Adds queries that replace each {@code $} of an XREAD with the stream's last id. On another
   * server, {@code $} would skip the entries that were added during the switch.
   */
  void resolveLastIds(Collection<InternalCommand> into) {
    int firstKey = name.equals("xread") ? option(args, "streams") + 1 : 0;
    int streams =
        firstKey > 0 && (args.size() - firstKey) % 2 == 0 ? (args.size() - firstKey) / 2 : 0;
    for (int i = 0; i < streams; i++) {
      int id = firstKey + streams + i;
      if (args.get(id).equals("$")) {
        String key = args.get(firstKey + i);
        into.add(
            InternalCommand.query(
                reply -> setLastId(id, reply), "XREVRANGE", key, "+", "-", "COUNT", "1"));
      }
    }
  }

  private void setLastId(int index, ReplyRelay reply) {
    if (!reply.isError()) {
      String id = reply.firstText();
      args.set(index, id.isEmpty() ? "0-0" : id);
    }
  }

  /** The request to send now. */
  byte[] encode(long now) {
    List<String> current = new ArrayList<>(args);
    int timeout = timeoutIndex();
    if (sentBefore && timeout > 0 && timeout < args.size()) {
      current.set(timeout, timeLeft(args.get(timeout), now - since));
    }
    sentBefore = true;
    return RequestEncoder.encode(current);
  }

  private int timeoutIndex() {
    return switch (name) {
      case "xread", "xreadgroup" -> blockOption(args);
      case "blmpop", "bzmpop" -> 1;
      case "blpop", "brpop", "brpoplpush", "blmove", "bzpopmin", "bzpopmax", "wait", "waitaof" ->
          args.size() - 1;
      default -> -1; // Known only from the server's flags, so it gets its whole timeout again.
    };
  }

  private String timeLeft(String timeout, long elapsedMillis) {
    boolean inSeconds = name.startsWith("b");
    if (!timeout.matches(inSeconds ? "\\d{0,12}\\.?\\d{1,20}(?:[eE]-?\\d)?" : "\\d{1,15}")) {
      return timeout; // The server rejects it, or it is too long to matter.
    }
    double millis = Double.parseDouble(timeout) * (inSeconds ? 1000 : 1);
    if (millis == 0 || millis > 1e15) {
      return timeout;
    }
    long left = Math.max(MIN_TIMEOUT_MILLIS, (long) millis - elapsedMillis);
    return BigDecimal.valueOf(left, inSeconds ? 3 : 0).toPlainString();
  }
}
