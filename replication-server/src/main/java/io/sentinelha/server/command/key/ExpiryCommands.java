package io.sentinelha.server.command.key;

import static io.sentinelha.server.keyspace.NotificationClass.GENERIC;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.ExpiryTimes;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.Items;

/** Implements EXPIRE, TTL, PERSIST and their variants. */
final class ExpiryCommands {

  private static final class Conditions {
    boolean nx;
    boolean xx;
    boolean gt;
    boolean lt;

    boolean forbid(long before, long at) {
      boolean forever = before == Items.NEVER;
      return (nx && !forever)
          || (xx && forever)
          || (gt && (forever || at <= before))
          || (lt && !forever && at >= before);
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
    Conditions conditions = conditions(args);
    long at = ExpiryTimes.millis(call, args.number(2), seconds, absolute);
    Object item = call.find(1);
    if (item == null || conditions.forbid(Items.expireAt(item), at)) {
      call.reply().integer(0);
      return;
    }
    byte[] key = args.bytes(1);
    if (ExpiryTimes.deletesImmediately(call, at)) {
      call.remove(1);
      call.changed(1, GENERIC, "del");
      call.propagate("DEL", key);
    } else {
      call.put(item, Items.withExpireAt(item, at));
      call.changed(1, GENERIC, "expire");
      call.propagate("PEXPIREAT", key, at, CommandArguments.range(args, 3, args.count()));
    }
    call.reply().integer(1);
  }

  private static Conditions conditions(Args args) {
    Conditions conditions = new Conditions();
    for (int i = 3; i < args.count(); i++) {
      if (args.is(i, "NX")) {
        conditions.nx = true;
      } else if (args.is(i, "XX")) {
        conditions.xx = true;
      } else if (args.is(i, "GT")) {
        conditions.gt = true;
      } else if (args.is(i, "LT")) {
        conditions.lt = true;
      } else {
        throw CommandError.latin("ERR Unsupported option " + args.forErrorMessage(i));
      }
    }
    if (conditions.nx && (conditions.xx || conditions.gt || conditions.lt)) {
      throw CommandError.of("ERR NX and XX, GT or LT options at the same time are not compatible");
    }
    if (conditions.gt && conditions.lt) {
      throw CommandError.of("ERR GT and LT options at the same time are not compatible");
    }
    return conditions;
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
