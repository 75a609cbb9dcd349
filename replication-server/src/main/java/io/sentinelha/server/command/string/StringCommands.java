package io.sentinelha.server.command.string;

import static io.sentinelha.server.keyspace.NotificationClass.GENERIC;
import static io.sentinelha.server.keyspace.NotificationClass.STRING;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.ExpiryTimes;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.Items;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Implements GET, SET and their variants, and registers the other string commands. */
public final class StringCommands implements CommandFamily {

  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(StringCommands.class, "strings.txt")
        .on("get", StringCommands::get)
        .on("set", StringCommands::set)
        .on("setnx", StringCommands::setNx)
        .on("setex", call -> setWithTime(call, true))
        .on("psetex", call -> setWithTime(call, false))
        .on("getset", StringCommands::getSet)
        .on("getdel", StringCommands::getDel)
        .on("getex", StringCommands::getEx)
        .on("mget", StringCommands::mGet)
        .on("mset", StringCommands::mSet)
        .on("msetnx", StringCommands::mSetNx)
        .on("msetex", StringCommands::mSetEx)
        .on("strlen", StringCommands::strLen)
        .on("lcs", LcsCommand::lcs);
    new StringEditCommands().register(registry);
    CompareCommands.register(registry);
  }

  private static void get(DataCall call) {
    reply(call, call.borrowing().readString(1));
  }

  private static void reply(DataCall call, @Nullable Object string) {
    if (string == null) {
      call.reply().nil();
    } else {
      call.reply().bulk(Items.textArray(string), Items.textStart(string), Items.textLength(string));
    }
  }

  private static void set(DataCall call) {
    Args args = call.args();
    if (args.count() == 3) {
      put(call, call.borrowing().find(1), 2, Items.NEVER);
      call.reply().ok();
      return;
    }
    SetOptions options = SetOptions.parse(args, 3, SetOptions.Syntax.SET);
    long expireAt = options.expireAt(call);
    boolean conditionHolds = options.conditionHolds(call);
    if (options.get) {
      reply(call, call.readString(1));
    }
    Object old = call.borrowing().find(1);
    if (!conditionHolds || !options.allowsReplacing(old)) {
      if (!options.get) {
        call.reply().nil();
      }
      return;
    }
    put(call, old, 2, options.keepTtl && old != null ? Items.expireAt(old) : expireAt);
    if (options.expire != 0) {
      call.notify(1, GENERIC, "expire");
    }
    if (options.expire != 0 || options.condition != null) {
      propagateAsSet(call, 1, options, expireAt);
    } else if (options.get) {
      call.propagate(
          IntStream.range(0, args.count())
              .filter(i -> i < 3 || !args.is(i, "GET"))
              .mapToObj(args::slice)
              .toList());
    }
    if (!options.get) {
      call.reply().ok();
    }
  }

  /** Stores the argument at index {@code text} under the first key, which was just looked up. */
  private static void put(DataCall call, @Nullable Object old, int text, long expireAt) {
    call.putString(1, old, text, expireAt);
    call.changed(1, STRING, "set");
  }

  /** Propagates one key and the value after it as an unconditional SET, which Redis 7.0 can run. */
  private static void propagateAsSet(DataCall call, int at, SetOptions options, long expireAt) {
    Slice key = call.args().slice(at);
    Slice value = call.args().slice(at + 1);
    if (options.expire != 0) {
      call.propagate("SET", key, value, "PXAT", expireAt);
    } else if (options.keepTtl) {
      call.propagate("SET", key, value, "KEEPTTL");
    } else {
      call.propagate("SET", key, value);
    }
  }

  private static void setNx(DataCall call) {
    Object old = call.find(1);
    if (old == null) {
      put(call, null, 2, Items.NEVER);
    }
    call.reply().integer(old == null ? 1 : 0);
  }

  private static void setWithTime(DataCall call, boolean seconds) {
    long expireAt = ExpiryTimes.positive(call, 2, seconds, false);
    put(call, call.find(1), 3, expireAt);
    call.propagate("SET", call.args().slice(1), call.args().slice(3), "PXAT", expireAt);
    call.notify(1, GENERIC, "expire");
    call.reply().ok();
  }

  private static void getSet(DataCall call) {
    reply(call, call.readString(1));
    put(call, call.find(1), 2, Items.NEVER);
    call.propagate("SET", call.args().bytes(1), call.args().bytes(2));
  }

  private static void getDel(DataCall call) {
    Object string = call.readString(1);
    reply(call, string);
    if (string != null) {
      call.delete(1);
      call.propagate("DEL", call.args().slice(1));
    }
  }

  private static void getEx(DataCall call) {
    SetOptions options = SetOptions.parse(call.args(), 2, SetOptions.Syntax.GETEX);
    Object string = call.readString(1);
    if (string == null) {
      call.reply().nil();
      return;
    }
    long at = options.expireAt(call);
    reply(call, string);
    if (at != Items.NEVER) {
      ExpiryTimes.apply(call, Objects.requireNonNull(call.find(1)), at, List.of());
    } else if (options.persist && Items.expireAt(string) != Items.NEVER) {
      call.put(call.find(1), Items.withExpireAt(string, Items.NEVER));
      call.changed(1, GENERIC, "persist");
      call.propagate("PERSIST", call.args().slice(1));
    }
  }

  private static void mGet(DataCall call) {
    int count = call.args().count();
    call.reply().array(count - 1L);
    for (int i = 1; i < count; i++) {
      Object item = call.borrowing().read(i);
      reply(call, item != null && Items.isString(item) ? item : null);
    }
  }

  private static void requirePairs(DataCall call) {
    if (call.args().count() % 2 == 0) {
      throw CommandArguments.wrongCount(call);
    }
  }

  private static void mSet(DataCall call) {
    requirePairs(call);
    putAll(call);
    call.reply().ok();
  }

  private static void mSetNx(DataCall call) {
    requirePairs(call);
    for (int i = 1; i < call.args().count(); i += 2) {
      if (call.peek(i) != null) {
        call.reply().integer(0);
        return;
      }
    }
    putAll(call);
    call.reply().integer(1);
  }

  private static void mSetEx(DataCall call) {
    Args args = call.args();
    int end = endOfPairs(args);
    SetOptions options = SetOptions.parse(args, end, SetOptions.Syntax.MSETEX);
    long expireAt = options.expireAt(call);
    for (int i = 2; i < end && (options.onlyNew || options.onlyOld); i += 2) {
      if (!options.allowsReplacing(call.borrowing().peek(i))) {
        call.reply().integer(0);
        return;
      }
    }
    for (int i = 2; i < end; i += 2) {
      Object old = call.borrowing().find(i);
      long at = options.keepTtl && old != null ? Items.expireAt(old) : expireAt;
      call.putString(i, old, i + 1, at);
      call.changed(i, STRING, "set");
      if (options.expire != 0) {
        call.notify(i, GENERIC, "expire");
      }
      propagateAsSet(call, i, options, expireAt);
    }
    call.reply().integer(1);
  }

  /** The index after the keys and values of MSETEX. */
  private static int endOfPairs(Args args) {
    long pairs = args.integer(1).orElse(0);
    if (pairs < 1 || pairs > Integer.MAX_VALUE) {
      throw CommandError.of("ERR invalid numkeys value");
    }
    if (2 + 2 * pairs > args.count()) {
      throw CommandError.of("ERR wrong number of key-value pairs");
    }
    return 2 + 2 * (int) pairs;
  }

  private static void putAll(DataCall call) {
    Args args = call.args();
    for (int i = 1; i < args.count(); i += 2) {
      call.putString(i, call.borrowing().find(i), i + 1, Items.NEVER);
      call.changed(i, STRING, "set");
    }
  }

  private static void strLen(DataCall call) {
    Object string = call.readString(1);
    call.reply().integer(string == null ? 0 : Items.textLength(string));
  }
}
