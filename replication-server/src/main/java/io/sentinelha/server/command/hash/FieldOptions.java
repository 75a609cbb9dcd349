package io.sentinelha.server.command.hash;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.ExpiryTimes;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.collection.HashValue;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses the options of the HEXPIRE family, HGETEX and HSETEX. It accepts what either Redis or
 * Valkey accepts, because a master propagates options as it got them. The errors are those of
 * Redis.
 */
final class FieldOptions {

  enum Option {
    NX,
    XX,
    GT,
    LT,
    FNX,
    FXX,
    EX,
    PX,
    EXAT,
    PXAT,
    KEEPTTL,
    PERSIST
  }

  private enum Syntax {
    EXPIRE,
    GET,
    SET
  }

  private final DataCall call;
  private final Args args;
  private final Syntax syntax;
  private final Set<Option> given = EnumSet.noneOf(Option.class);
  private @Nullable FieldArguments fields;
  private long expireAt = Items.NEVER;

  private FieldOptions(DataCall call, Syntax syntax) {
    this.call = call;
    this.args = call.args();
    this.syntax = syntax;
  }

  /** Parses a command of the HEXPIRE family, whose time is read like that of the given option. */
  static FieldOptions ofExpire(DataCall call, Option unit) {
    FieldOptions options = new FieldOptions(call, Syntax.EXPIRE);
    options.parseTime(2, unit);
    return options.parse(3);
  }

  static FieldOptions ofGet(DataCall call) {
    return new FieldOptions(call, Syntax.GET).parse(2);
  }

  static FieldOptions ofSet(DataCall call) {
    return new FieldOptions(call, Syntax.SET).parse(2);
  }

  FieldArguments fields() {
    return Objects.requireNonNull(fields);
  }

  /** Unix milliseconds, or {@link Items#NEVER} if no time is given. */
  long expireAt() {
    return expireAt;
  }

  boolean has(Option option) {
    return given.contains(option);
  }

  /** Whether NX, XX, GT and LT allow replacing this expiry time. */
  boolean allowsReplacing(long current) {
    if (current == Items.NEVER) {
      return !has(Option.XX) && !has(Option.GT);
    }
    return !has(Option.NX)
        && (!has(Option.GT) || expireAt > current)
        && (!has(Option.LT) || expireAt < current);
  }

  private FieldOptions parse(int from) {
    int at = from;
    while (at < args.count()) {
      at = args.is(at, "FIELDS") ? parseFields(at) : parseOption(at);
    }
    if (fields == null) {
      throw CommandError.of("ERR missing FIELDS argument");
    }
    return this;
  }

  private int parseFields(int at) {
    boolean isExpire = syntax == Syntax.EXPIRE;
    if (fields != null) {
      throw CommandError.of("ERR FIELDS keyword specified multiple times");
    }
    if (at + 2 >= args.count()) {
      throw isExpire
          ? CommandError.of("ERR FIELDS requires at least numfields and one field argument")
          : CommandArguments.wrongCount(call);
    }
    long count = args.integer(at + 1).orElse(0);
    if (count < 1 || count > Integer.MAX_VALUE) {
      throw CommandError.of(
          isExpire
              ? "ERR Parameter `numFields` should be greater than 0"
              : "ERR invalid number of fields");
    }
    int step = syntax == Syntax.SET ? 2 : 1;
    if (count * step > args.count() - at - 2L) {
      throw CommandError.of("ERR wrong number of arguments");
    }
    fields = new FieldArguments(at + 2, (int) count, step);
    return fields.end();
  }

  private int parseOption(int at) {
    Option option = CommandArguments.named(args, at, Option.values());
    if (option == null || !accepts(option)) {
      throw CommandError.latin("ERR unknown argument: " + args.forErrorMessage(at));
    }
    rejectConflict(option);
    given.add(option);
    return switch (option) {
      case EX, PX, EXAT, PXAT -> {
        parseTime(at + 1, option);
        yield at + 2;
      }
      default -> at + 1;
    };
  }

  private boolean accepts(Option option) {
    return switch (option) {
      case NX, XX -> syntax != Syntax.GET;
      case GT, LT -> syntax == Syntax.EXPIRE;
      case FNX, FXX, KEEPTTL -> syntax == Syntax.SET;
      case EX, PX, EXAT, PXAT -> syntax != Syntax.EXPIRE;
      case PERSIST -> syntax == Syntax.GET;
    };
  }

  private void rejectConflict(Option option) {
    boolean conflicts =
        switch (option) {
          case NX -> has(Option.XX) || has(Option.GT) || has(Option.LT);
          case XX -> has(Option.NX);
          case GT -> has(Option.NX) || has(Option.LT);
          case LT -> has(Option.NX) || has(Option.GT);
          case FNX -> has(Option.FXX);
          case FXX -> has(Option.FNX);
          default ->
              !has(option)
                  && (expireAt != Items.NEVER || has(Option.KEEPTTL) || has(Option.PERSIST));
        };
    if (conflicts) {
      throw CommandError.of(conflictMessage(option));
    }
  }

  private String conflictMessage(Option option) {
    return switch (option) {
      case NX, XX, GT, LT -> "ERR Multiple condition flags specified";
      case FNX, FXX -> "ERR Only one of FXX or FNX arguments can be specified";
      default ->
          "ERR Only one of EX, PX, EXAT, PXAT or %s arguments can be specified"
              .formatted(syntax == Syntax.SET ? Option.KEEPTTL : Option.PERSIST);
    };
  }

  private void parseTime(int at, Option unit) {
    if (at == args.count()) {
      throw CommandError.of("ERR missing expire time");
    }
    long value = CommandArguments.numberFrom(0, args, at, "ERR invalid expire time, must be >= 0");
    long millis =
        ExpiryTimes.millis(
            call,
            value,
            unit == Option.EX || unit == Option.EXAT,
            unit == Option.EXAT || unit == Option.PXAT);
    // Valkey has no such limit, and a later time from it must not stop replication.
    if (millis > HashValue.MAX_EXPIRY && !LinkRole.isReplaying(call.client())) {
      throw ExpiryTimes.invalid(call);
    }
    expireAt = Math.min(millis, HashValue.MAX_EXPIRY);
  }
}
