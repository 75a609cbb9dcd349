package io.sentinelha.server.command.string;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.ExpiryTimes;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.Items;
import org.jspecify.annotations.Nullable;

/** The parsed options of SET, MSETEX and GETEX. */
final class SetOptions {

  /** The command whose options are parsed. */
  enum Syntax {
    SET,
    MSETEX,
    GETEX
  }

  boolean onlyNew;
  boolean onlyOld;
  boolean get;
  boolean keepTtl;
  boolean persist;
  boolean seconds;
  boolean absolute;

  /** Index of the time, 0 if there is none. */
  int expire;

  @Nullable ValueCondition condition;

  /** The index of the value or digest that the condition compares with. */
  private int operand;

  private SetOptions() {}

  static SetOptions parse(Args args, int from, Syntax syntax) {
    SetOptions options = new SetOptions();
    int i = from;
    while (i < args.count()) {
      if (options.takesFlag(args, i, syntax)) {
        i++;
      } else if (options.takesTime(args, i)
          || (syntax == Syntax.SET && options.takesCondition(args, i))) {
        i += 2;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    return options;
  }

  /** The expiry time in Unix milliseconds, or {@link Items#NEVER}. */
  long expireAt(DataCall call) {
    return expire == 0 ? Items.NEVER : ExpiryTimes.positive(call, expire, seconds, absolute);
  }

  /** Whether NX and XX allow replacing this item, which is null for a missing key. */
  boolean allowsReplacing(@Nullable Object old) {
    return old == null ? !onlyOld : !onlyNew;
  }

  /** Tests the first key. A master propagates a condition only if it held, so a replay skips it. */
  boolean conditionHolds(DataCall call) {
    return condition == null
        || LinkRole.isReplaying(call.client())
        || (onlyNew && call.peek(1) != null) // NX fails first, whatever the type.
        || condition.holds(call.findString(1), call.args().slice(operand));
  }

  private boolean takesCondition(Args args, int i) {
    ValueCondition named =
        CommandArguments.choice(args, i, ValueCondition.values(), CommandError.SYNTAX);
    if (onlyNew || onlyOld || i + 1 == args.count() || (condition != null && condition != named)) {
      return false;
    }
    condition = named;
    operand = i + 1;
    return true;
  }

  private boolean takesFlag(Args args, int i, Syntax syntax) {
    boolean ofSet = syntax != Syntax.GETEX;
    if (ofSet && args.is(i, "NX") && !onlyOld) {
      onlyNew = true;
    } else if (ofSet && args.is(i, "XX") && !onlyNew) {
      onlyOld = true;
    } else if (syntax == Syntax.SET && args.is(i, "GET")) {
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
