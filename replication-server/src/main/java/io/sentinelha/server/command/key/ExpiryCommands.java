package io.sentinelha.server.command.key;

import static io.sentinelha.server.keyspace.NotificationClass.GENERIC;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.ExpiryTimes;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.Items;
import java.util.EnumSet;
import java.util.Set;

/** Implements EXPIRE, TTL, PERSIST and their variants. */
final class ExpiryCommands {

  private enum Condition {
    NX,
    XX,
    GT,
    LT;

    boolean holds(long before, long at) {
      return switch (this) {
        case NX -> before == Items.NEVER;
        case XX -> before != Items.NEVER;
        case GT -> before != Items.NEVER && at > before;
        case LT -> before == Items.NEVER || at < before;
      };
    }
  }

  void register(DataCommandRegistry registry) {
    registry
        .on("expire", call -> expire(call, true, false))
        .on("pexpire", call -> expire(call, false, false))
        .on("expireat", call -> expire(call, true, true))
        .on("pexpireat", call -> expire(call, false, true))
        .on("ttl", call -> replyTtl(call, true, false))
        .on("pttl", call -> replyTtl(call, false, false))
        .on("expiretime", call -> replyTtl(call, true, true))
        .on("pexpiretime", call -> replyTtl(call, false, true))
        .on("persist", ExpiryCommands::persist);
  }

  private static void expire(DataCall call, boolean seconds, boolean absolute) {
    Args args = call.args();
    Set<Condition> conditions = args.count() == 3 ? Set.of() : conditions(args);
    long at = ExpiryTimes.millis(call, args.number(2), seconds, absolute);
    Object item = call.find(1);
    if (item == null
        || (!conditions.isEmpty()
            && !conditions.stream().allMatch(c -> c.holds(Items.expireAt(item), at)))) {
      call.reply().integer(0);
      return;
    }
    ExpiryTimes.apply(call, item, at, CommandArguments.range(args, 3, args.count()));
    call.reply().integer(1);
  }

  private static Set<Condition> conditions(Args args) {
    Set<Condition> given = EnumSet.noneOf(Condition.class);
    int end = CommandArguments.flags(args, 3, Condition.values(), given);
    if (end < args.count()) {
      throw CommandError.latin("ERR Unsupported option " + args.forErrorMessage(end));
    }
    if (given.contains(Condition.NX) && given.size() > 1) {
      throw CommandError.of("ERR NX and XX, GT or LT options at the same time are not compatible");
    }
    if (given.contains(Condition.GT) && given.contains(Condition.LT)) {
      throw CommandError.of("ERR GT and LT options at the same time are not compatible");
    }
    return given;
  }

  private static void replyTtl(DataCall call, boolean seconds, boolean absolute) {
    Object item = call.inspect(1);
    if (item == null) {
      call.reply().integer(-2);
      return;
    }
    long at = Items.expireAt(item);
    if (at == Items.NEVER) {
      call.reply().integer(-1);
      return;
    }
    long millis = absolute ? at : Math.max(0, at - call.now());
    call.reply().integer(seconds ? (millis + 500) / 1000 : millis);
  }

  private static void persist(DataCall call) {
    Object item = call.find(1);
    if (item == null || Items.expireAt(item) == Items.NEVER) {
      call.reply().integer(0);
      return;
    }
    call.put(item, Items.withExpireAt(item, Items.NEVER));
    call.changed(1, GENERIC, "persist");
    call.reply().integer(1);
  }
}
