package io.sentinelha.server.command.base;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.keyspace.KeyLifecycle;

/** Converts the expiry arguments of commands (seconds or milliseconds, relative or absolute). */
public final class ExpiryTimes {

  private ExpiryTimes() {}

  /** Parses a positive expiry argument; returns Unix milliseconds. */
  public static long positive(DataCall call, int index, boolean seconds, boolean absolute) {
    Args args = call.args();
    long value = args.number(index);
    if (value <= 0) {
      throw invalid(call);
    }
    return millis(call, value, seconds, absolute);
  }

  /** Converts an expiry argument, which may be negative, to Unix milliseconds. */
  public static long millis(DataCall call, long value, boolean seconds, boolean absolute) {
    long millis = value;
    if (seconds) {
      if (value > Long.MAX_VALUE / 1000 || value < Long.MIN_VALUE / 1000) {
        throw invalid(call);
      }
      millis *= 1000;
    }
    if (!absolute) {
      if (millis > Long.MAX_VALUE - call.now()) {
        throw invalid(call);
      }
      millis += call.now();
    }
    return millis;
  }

  /**
   * Whether setting this expiry time deletes the key at once. Never on a replica, which waits for
   * the master's DEL, nor during loading, when later commands may depend on the key.
   */
  public static boolean deletesImmediately(DataCall call, long at) {
    KeyLifecycle keys = call.engine().keys();
    return at <= call.now() && keys.mayExpire() && !keys.isLoading();
  }

  public static CommandError invalid(DataCall call) {
    return CommandError.of(
        "ERR invalid expire time in '" + call.command().fullName() + "' command");
  }
}
