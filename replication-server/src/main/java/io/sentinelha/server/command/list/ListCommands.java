package io.sentinelha.server.command.list;

import static io.sentinelha.server.keyspace.NotificationClass.LIST;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.MultiKeyPops;
import io.sentinelha.server.command.base.MultiKeyPops.End;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.ValueType;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.ListValue;

/** Implements the list commands: LPUSH, LPOP, LRANGE and the rest. */
public final class ListCommands implements CommandFamily {
  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(ListCommands.class, "lists.txt")
        .on("lpush", call -> push(call, false, false))
        .on("rpush", call -> push(call, true, false))
        .on("lpushx", call -> push(call, false, true))
        .on("rpushx", call -> push(call, true, true))
        .on("lpop", call -> pop(call, false))
        .on("rpop", call -> pop(call, true))
        .on("llen", call -> CollectionCommandSupport.replySize(call, ListValue.class))
        .on("lindex", this::index)
        .on("lset", ListCommands::set)
        .on("linsert", ListCommands::insert)
        .on("lrange", ListCommands::range)
        .on("ltrim", ListCommands::trim)
        .on("lrem", ListCommands::remove)
        .on("lpos", ListPositionCommand::position);
    new ListMoves().register(registry);
    MultiKeyPops<ListValue> pops =
        new MultiKeyPops<>(
            ListValue.class,
            ValueType.LIST,
            1,
            new End("LEFT", "LPOP"),
            new End("RIGHT", "RPOP"),
            (call, key, list, tail, count, nested) -> take(call, key, list, tail, count));
    registry
        .on("blpop", call -> pops.popOneOrBlock(call, false))
        .on("brpop", call -> pops.popOneOrBlock(call, true))
        .on("lmpop", pops::popSeveral)
        .on("blmpop", pops::popSeveralOrBlock);
  }

  private static void push(DataCall call, boolean tail, boolean onlyIfThere) {
    Args args = call.args();
    ListValue found = call.write(1, ListValue.class);
    if (found == null && onlyIfThere) {
      call.reply().integer(0);
      return;
    }
    ListValue list = call.orCreate(1, found, ListValue::new);
    for (int i = 2; i < args.count(); i++) {
      list.push(tail, args.buffer(), args.start(i), args.length(i));
    }
    call.changed(1, LIST, tail ? "rpush" : "lpush", args.count() - 2L);
    call.reply().integer(list.size());
  }

  private void pop(DataCall call, boolean tail) {
    Args args = call.args();
    if (args.count() > 3) {
      throw CommandArguments.wrongCount(call);
    }
    boolean several = args.count() == 3;
    long most = several ? CommandArguments.nonNegative(args, 2) : 1;
    ListValue list = call.write(1, ListValue.class);
    ReplyBuffer reply = call.reply();
    if (list == null) {
      if (several) {
        reply.nilArray();
      } else {
        reply.nil();
      }
      return;
    }
    long count = Math.min(most, list.size());
    if (several) {
      reply.array(count);
    }
    if (count > 0) {
      take(call, 1, list, tail, count);
    }
  }

  /** Pops elements into the reply and signals the change of the key. */
  private static void take(DataCall call, int key, ListValue list, boolean tail, long count) {
    ElementView found = new ElementView();
    for (long i = 0; i < count; i++) {
      list.pop(tail, found);
      CollectionCommandSupport.writeElement(call.reply(), found);
    }
    call.changed(key, LIST, tail ? "rpop" : "lpop", count);
    CollectionCommandSupport.removeIfEmpty(call, key, list);
  }

  private void index(DataCall call) {
    ListValue list = call.read(1, ListValue.class);
    long at = list == null ? -1 : position(call, list);
    if (list == null || at < 0) {
      call.reply().nil();
      return;
    }
    ElementView found = new ElementView();
    list.get(at, found);
    CollectionCommandSupport.writeElement(call.reply(), found);
  }

  /** Resolves the index in the second argument; negative if it is out of range. */
  private static long position(DataCall call, ListValue list) {
    long index = call.args().number(2);
    return index < 0 ? list.size() + index : index < list.size() ? index : -1;
  }

  private static void set(DataCall call) {
    ListValue list = call.write(1, ListValue.class);
    if (list == null) {
      throw CommandError.NO_SUCH_KEY;
    }
    long at = position(call, list);
    if (at < 0) {
      throw CommandError.OUT_OF_RANGE;
    }
    list.set(at, call.args().slice(3));
    call.changed(1, LIST, "lset");
    call.reply().ok();
  }

  private static void insert(DataCall call) {
    Args args = call.args();
    boolean after = CommandArguments.isFirstOf(args, 2, "AFTER", "BEFORE");
    ListValue list = call.write(1, ListValue.class);
    if (list == null) {
      call.reply().integer(0);
      return;
    }
    long at = 0;
    for (ListValue.Cursor cursor = list.cursor(0, false); cursor.next(); at++) {
      if (cursor.element().sameAs(args.buffer(), args.start(3), args.length(3))) {
        list.insert(after ? at + 1 : at, args.slice(4));
        call.changed(1, LIST, "linsert");
        call.reply().integer(list.size());
        return;
      }
    }
    call.reply().integer(-1);
  }

  private static void range(DataCall call) {
    Args args = call.args();
    long start = args.number(2);
    long stop = args.number(3);
    ListValue list = call.read(1, ListValue.class);
    long size = list == null ? 0 : list.size();
    long from = Math.max(0, start < 0 ? size + start : start);
    long to = Math.min(size - 1, stop < 0 ? size + stop : stop);
    if (list == null || from > to) {
      call.reply().array(0);
      return;
    }
    ReplyBuffer reply = call.reply();
    reply.array(to - from + 1);
    ListValue.Cursor cursor = list.cursor(from, false);
    for (long i = from; i <= to && cursor.next(); i++) {
      CollectionCommandSupport.writeElement(reply, cursor.element());
    }
  }

  private static void trim(DataCall call) {
    Args args = call.args();
    long start = args.number(2);
    long stop = args.number(3);
    ListValue list = call.write(1, ListValue.class);
    if (list == null) {
      call.reply().ok();
      return;
    }
    long size = list.size();
    long from = Math.max(0, start < 0 ? size + start : start);
    long to = Math.min(size - 1, stop < 0 ? size + stop : stop);
    long head = from > to ? size : from;
    long tail = from > to ? 0 : size - 1 - to;
    list.drop(false, head);
    list.drop(true, tail);
    if (head + tail > 0) {
      call.changed(1, LIST, "ltrim", head + tail);
    } else {
      call.touched(1);
      call.notify(1, LIST, "ltrim");
    }
    CollectionCommandSupport.removeIfEmpty(call, 1, list);
    call.reply().ok();
  }

  private static void remove(DataCall call) {
    long most = call.args().number(2);
    ListValue list = call.write(1, ListValue.class);
    long removed = list == null ? 0 : list.remove(call.args().slice(3), most);
    if (list != null && removed > 0) {
      call.changed(1, LIST, "lrem", removed);
      CollectionCommandSupport.removeIfEmpty(call, 1, list);
    }
    call.reply().integer(removed);
  }
}
