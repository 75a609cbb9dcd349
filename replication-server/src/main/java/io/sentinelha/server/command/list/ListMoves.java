package io.sentinelha.server.command.list;

import static io.sentinelha.server.keyspace.NotificationClass.LIST;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.ValueType;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.ListValue;
import java.util.List;

/** Implements RPOPLPUSH, LMOVE and their blocking forms. */
final class ListMoves {

  void register(DataCommandRegistry registry) {
    registry
        .on("rpoplpush", call -> moveOrNil(call, true, false))
        .on("lmove", call -> moveOrNil(call, isTail(call.args(), 3), isTail(call.args(), 4)))
        .on("brpoplpush", call -> moveOrBlock(call, "RPOPLPUSH", true, false))
        .on(
            "blmove",
            call -> moveOrBlock(call, "LMOVE", isTail(call.args(), 3), isTail(call.args(), 4)));
  }

  private static boolean isTail(Args args, int index) {
    return CommandArguments.isFirstOf(args, index, "RIGHT", "LEFT");
  }

  private void moveOrNil(DataCall call, boolean fromTail, boolean toTail) {
    if (!move(call, fromTail, toTail)) {
      call.reply().nil();
    }
  }

  private boolean move(DataCall call, boolean fromTail, boolean toTail) {
    ListValue from = call.write(1, ListValue.class);
    if (from == null) {
      return false;
    }
    ListValue to = call.write(2, ListValue.class);
    ElementView found = new ElementView();
    from.pop(fromTail, found);
    byte[] element = found.toArray();
    call.orCreate(2, to, ListValue::new).push(toTail, element, 0, element.length);
    call.changed(2, LIST, toTail ? "rpush" : "lpush");
    call.changed(1, LIST, fromTail ? "rpop" : "lpop", 1);
    CollectionCommandSupport.removeIfEmpty(call, 1, from);
    call.reply().bulk(element);
    return true;
  }

  /** The timeout is the last argument; the others are those of the command to propagate. */
  private void moveOrBlock(DataCall call, String command, boolean fromTail, boolean toTail) {
    int last = call.args().count() - 1;
    long millis = CommandArguments.timeout(call.args(), last, call.now());
    if (move(call, fromTail, toTail)) {
      call.propagate(command, CommandArguments.range(call.args(), 1, last));
    } else if (call.mayBlock()) {
      call.block(
          List.of(call.args().value(1)), ValueType.LIST, false, millis, ReplyBuffer::nilArray);
    } else {
      call.reply().nil();
    }
  }
}
