package io.sentinelha.server.command.set;

import static io.sentinelha.server.keyspace.NotificationClass.GENERIC;
import static io.sentinelha.server.keyspace.NotificationClass.SET;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.ElementScan;
import io.sentinelha.server.command.base.RandomSample;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.SetValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements the set commands, except those in {@link SetAlgebra}. */
public final class SetCommands implements CommandFamily {

  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(SetCommands.class, "sets.txt")
        .on("sadd", SetCommands::add)
        .on("srem", SetCommands::remove)
        .on("smove", SetCommands::move)
        .on("sismember", SetCommands::isMember)
        .on("smismember", SetCommands::areMembers)
        .on("scard", call -> CollectionCommandSupport.replySize(call, SetValue.class))
        .on("smembers", call -> writeMembers(call, call.read(1, SetValue.class)))
        .on("spop", this::pop)
        .on("srandmember", this::pick)
        .on("sscan", call -> ElementScan.run(call, SetValue.class));
    new SetAlgebra().register(registry);
  }

  private static void add(DataCall call) {
    Args args = call.args();
    SetValue set = call.orCreate(1, call.write(1, SetValue.class), SetValue::new);
    int added = 0;
    for (int i = 2; i < args.count(); i++) {
      added += set.add(args.buffer(), args.start(i), args.length(i)) ? 1 : 0;
    }
    if (added > 0) {
      call.changed(1, SET, "sadd", added);
    }
    call.reply().integer(added);
  }

  private static void remove(DataCall call) {
    CollectionCommandSupport.removeElements(
        call, call.write(1, SetValue.class), SetValue::remove, SET);
  }

  private static boolean has(SetValue set, Args args, int member) {
    return set.has(args.buffer(), args.start(member), args.length(member));
  }

  private static void move(DataCall call) {
    Args args = call.args();
    if (call.find(1) == null) {
      call.reply().integer(0);
      return;
    }
    SetValue from = call.write(1, SetValue.class);
    SetValue to = call.write(2, SetValue.class);
    if (from == null || from == to) {
      call.reply().integer(from != null && has(from, args, 3) ? 1 : 0);
      return;
    }
    if (!from.remove(args.buffer(), args.start(3), args.length(3))) {
      call.reply().integer(0);
      return;
    }
    call.changed(1, SET, "srem");
    CollectionCommandSupport.removeIfEmpty(call, 1, from);
    if (call.orCreate(2, to, SetValue::new).add(args.buffer(), args.start(3), args.length(3))) {
      call.changed(2, SET, "sadd");
    }
    call.reply().integer(1);
  }

  private static void isMember(DataCall call) {
    SetValue set = call.read(1, SetValue.class);
    call.reply().integer(set != null && has(set, call.args(), 2) ? 1 : 0);
  }

  private static void areMembers(DataCall call) {
    SetValue set = call.read(1, SetValue.class);
    Args args = call.args();
    call.reply().array(args.count() - 2L);
    for (int i = 2; i < args.count(); i++) {
      call.reply().integer(set != null && has(set, args, i) ? 1 : 0);
    }
  }

  static void writeMembers(DataCall call, @Nullable SetValue set) {
    call.reply().set(set == null ? 0 : set.size());
    if (set != null) {
      for (SetValue.Cursor cursor = set.cursor(); cursor.next(); ) {
        CollectionCommandSupport.writeElement(call.reply(), cursor.member());
      }
    }
  }

  private void pop(DataCall call) {
    Args args = call.args();
    if (args.count() > 2) {
      popSeveral(call);
      return;
    }
    SetValue set = call.write(1, SetValue.class);
    if (set == null) {
      call.reply().nil();
      return;
    }
    ElementView found = new ElementView();
    set.random(call.engine().random(), found);
    byte[] member = found.toArray();
    set.remove(member, 0, member.length);
    call.changed(1, SET, "spop");
    call.propagate("SREM", args.bytes(1), member);
    CollectionCommandSupport.removeIfEmpty(call, 1, set);
    call.reply().bulk(member);
  }

  private void popSeveral(DataCall call) {
    Args args = call.args();
    if (args.count() > 3) {
      throw CommandError.SYNTAX;
    }
    long count = CommandArguments.nonNegative(args, 2);
    SetValue set = call.write(1, SetValue.class);
    if (set == null || count == 0) {
      call.reply().set(0);
      return;
    }
    if (count >= set.size()) {
      writeMembers(call, call.read(1, SetValue.class));
      call.changed(1, SET, "spop", set.size());
      call.remove(1);
      call.notify(1, GENERIC, "del");
      call.propagate("DEL", args.bytes(1));
      return;
    }
    List<byte[]> taken = new ArrayList<>();
    sample(set).distinct(call.engine().random(), count, each -> taken.add(each.name().toArray()));
    call.reply().set(taken.size());
    byte[] name = args.bytes(1);
    for (byte[] member : taken) {
      set.remove(member, 0, member.length);
      call.reply().bulk(member);
      call.propagate("SREM", name, member);
    }
    call.changed(1, SET, "spop", count);
  }

  /** A set has no values, so its elements write none. */
  private static RandomSample sample(SetValue set) {
    SetValue.Cursor all = set.cursor();
    ElementView found = new ElementView();
    return new RandomSample(
        set.size(),
        () -> {
          all.next();
          return new RandomSample.Element(all.member(), reply -> {});
        },
        random -> {
          set.random(random, found);
          return new RandomSample.Element(found, reply -> {});
        });
  }

  private void pick(DataCall call) {
    if (call.args().count() > 3) {
      throw CommandError.SYNTAX;
    }
    RandomSample.reply(
        call,
        "",
        same -> {
          SetValue set = call.read(1, SetValue.class);
          return set == null ? null : sample(set);
        });
  }
}
