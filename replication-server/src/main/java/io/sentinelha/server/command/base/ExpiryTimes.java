package io.sentinelha.server.command.base;

import io.sentinelha.resp.CommandError;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.keyspace.KeyLifecycle;
import io.sentinelha.server.keyspace.NotificationClass;
import io.sentinelha.server.store.Items;
import java.util.List;

/** Converts the expiry arguments of commands (seconds or milliseconds, relative or absolute). */
public final class ExpiryTimes {

  private ExpiryTimes() {}

  /** Parses a positive expiry argument; returns Unix milliseconds. */
  public static long positive(DataCall call, int index, boolean seconds, boolean absolute) {
    long value = call.args().number(index);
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

  /** Sets the expiry time of the first key, which was just looked up, and propagates that. */
  public static void apply(DataCall call, Object item, long at, List<Object> conditions) {
    if (deletesImmediately(call, at)) {
      call.delete(1);
      call.propagate("DEL", call.args().slice(1));
    } else {
      call.put(item, Items.withExpireAt(item, at));
      call.changed(1, NotificationClass.GENERIC, "expire");
      call.propagate("PEXPIREAT", call.args().slice(1), at, conditions);
    }
  }
}
