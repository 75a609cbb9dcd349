package io.sentinelha.server.command.string;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.engine.DataCall;

/** The parsed options of SET and GETEX. */
final class SetOptions {

  boolean onlyNew;
  boolean onlyOld;
  boolean get;
  boolean keepTtl;
  boolean persist;
  boolean seconds;
  boolean absolute;

  /** Index of the time, 0 if there is none. */
  int expire;

  /** The index of a condition such as IFEQ that a newer master already checked; 0 if none. */
  int conditionIndex;

  private SetOptions() {}

  /**
   * Parses the options of SET, or of GETEX if {@code ofSet} is false.
   *
   * <p>Value conditions (IFEQ of Valkey 8.1, IFNE and others of Redis 8.4) are accepted only from
   * the master or the AOF. They are propagated only if they held, so they need no check.
   */
  static SetOptions parse(DataCall call, int from, boolean ofSet) {
    Args args = call.args();
    SetOptions options = new SetOptions();
    int i = from;
    while (i < args.count()) {
      if (options.takesFlag(args, i, ofSet)) {
        i++;
      } else if (options.takesTime(args, i)) {
        i += 2;
      } else if (ofSet && options.conditionIndex == 0 && isCheckedCondition(call, i)) {
        options.conditionIndex = i;
        i += 2;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    return options;
  }

  private static boolean isCheckedCondition(DataCall call, int i) {
    Args args = call.args();
    return LinkRole.isReplaying(call.client())
        && i + 1 < args.count()
        && (args.is(i, "IFEQ") || args.is(i, "IFNE") || args.is(i, "IFDEQ") || args.is(i, "IFDNE"));
  }

  private boolean takesFlag(Args args, int i, boolean ofSet) {
    if (ofSet && args.is(i, "NX") && !onlyOld) {
      onlyNew = true;
    } else if (ofSet && args.is(i, "XX") && !onlyNew) {
      onlyOld = true;
    } else if (ofSet && args.is(i, "GET")) {
      get = true;
    } else if (ofSet && args.is(i, "KEEPTTL") && !persist && expire == 0) {
      keepTtl = true;
    } else if (!ofSet && args.is(i, "PERSIST") && expire == 0) {
      persist = true;
    } else {
      return false;
    }
    return true;
  }

  private boolean takesTime(Args args, int i) {
    boolean contradicts = expire != 0 && !args.text(i).equalsIgnoreCase(args.text(expire - 1));
    if (contradicts || keepTtl || persist || i + 1 >= args.count()) {
      return false;
    }
    if (args.is(i, "EX") || args.is(i, "EXAT")) {
      seconds = true;
    } else if (!args.is(i, "PX") && !args.is(i, "PXAT")) {
      return false;
    }
    absolute = args.length(i) == 4;
    expire = i + 1;
    return true;
  }
}
