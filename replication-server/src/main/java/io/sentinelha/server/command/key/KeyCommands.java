package io.sentinelha.server.command.key;

import static io.sentinelha.server.keyspace.NotificationClass.GENERIC;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Implements the generic key commands, such as DEL, EXISTS, RENAME, COPY, MOVE and FLUSHDB. */
public final class KeyCommands implements CommandFamily {
  private static final CommandError SAME =
      CommandError.of("ERR source and destination objects are the same");

  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(KeyCommands.class, "keys.txt")
        .on("del", KeyCommands::delete)
        .on("unlink", KeyCommands::delete)
        .on("exists", call -> count(call, call::inspect))
        .on("touch", call -> count(call, call::read))
        .on("type", KeyCommands::type)
        .on("rename", KeyCommands::rename)
        .on("renamenx", KeyCommands::rename)
        .on("copy", KeyCommands::copy)
        .on("move", KeyCommands::move)
        .on("randomkey", KeyCommands::randomKey)
        .on("dbsize", call -> call.reply().integer(call.db().keys().size()))
        .on("flushdb", call -> flush(call, List.of(call.db())))
        .on("flushall", call -> flush(call, call.engine().databases().all()))
        .on("swapdb", KeyCommands::swap)
        .on("keys", ScanCommands::keys)
        .on("scan", ScanCommands::scan)
        .debug("digest", DatasetDigest::digest)
        .debug("digest-value", DatasetDigest::digestValues)
        .debug("populate", PopulateCommand::populate);
    new ExpiryCommands().register(registry);
    new ObjectCommands().register(registry);
  }

  private static void delete(DataCall call) {
    int count = 0;
    for (int i = 1; i < call.args().count(); i++) {
      if (call.peek(i) != null) {
        call.delete(i);
        count++;
      }
    }
    call.reply().integer(count);
  }

  private static void count(DataCall call, IntFunction<@Nullable Object> lookUp) {
    int count = 0;
    for (int i = 1; i < call.args().count(); i++) {
      if (lookUp.apply(i) != null) {
        count++;
      }
    }
    call.reply().integer(count);
  }

  private static void type(DataCall call) {
    Object item = call.inspect(1);
    call.reply().simple(item == null ? "none" : Items.type(item).typeName());
  }

  private static void rename(DataCall call) {
    boolean onlyNew = call.command().name().equals("renamenx");
    Args args = call.args();
    boolean same = args.slice(1).sameAs(args.slice(2));
    Object item = call.find(1);
    if (item == null) {
      throw CommandError.NO_SUCH_KEY;
    }
    if (same || (call.find(2) != null && onlyNew)) {
      answer(call, onlyNew, false);
      return;
    }
    call.remove(1);
    call.put(call.find(2), Items.withKey(item, args.slice(2), Items.expireAt(item)));
    call.changed(1, GENERIC, "rename_from");
    call.changed(2, GENERIC, "rename_to");
    answer(call, onlyNew, true);
  }

  private static void answer(DataCall call, boolean number, boolean done) {
    if (number) {
      call.reply().integer(done ? 1 : 0);
    } else {
      call.reply().ok();
    }
  }

  private static void copy(DataCall call) {
    Args args = call.args();
    Database from = call.db();
    Database to = from;
    boolean replace = false;
    for (int i = 3; i < args.count(); i++) {
      if (args.is(i, "REPLACE")) {
        replace = true;
      } else if (args.is(i, "DB") && i + 1 < args.count()) {
        to = call.engine().databases().require(CommandArguments.integer(args, ++i));
      } else {
        throw CommandError.SYNTAX;
      }
    }
    if (from == to && args.slice(1).sameAs(args.slice(2))) {
      throw SAME;
    }
    Object item = call.read(1);
    byte[] name = args.bytes(2);
    Object existing = item == null ? null : call.engine().keys().find(to, name);
    if (item == null || (existing != null && !replace)) {
      call.reply().integer(0);
      return;
    }
    Object copy = Items.withKey(item, args.slice(2), Items.expireAt(item));
    if (copy instanceof HeapEntry entry) {
      copy = new HeapEntry(name, entry.value().copy(), entry.expireAt());
    }
    Items.access(copy, call.engine().accessClock().initial(call.now()));
    put(call, to, name, existing, copy);
    call.changed();
    call.engine().notifications().send(GENERIC, "copy_to", name, to);
    call.reply().integer(1);
  }

  private static void put(
      DataCall call, Database to, byte[] name, @Nullable Object existing, Object item) {
    to.find(name);
    call.engine().keys().put(to, existing, item);
  }

  private static void move(DataCall call) {
    Args args = call.args();
    Database from = call.db();
    Database to = call.engine().databases().require(args.number(2));
    if (from == to) {
      throw SAME;
    }
    byte[] name = args.bytes(1);
    Object item = call.find(1);
    if (item == null || call.engine().keys().find(to, name) != null) {
      call.reply().integer(0);
      return;
    }
    call.remove(1);
    put(call, to, name, null, item);
    call.changed(1, GENERIC, "move_from");
    call.engine().notifications().send(GENERIC, "move_to", name, to);
    call.reply().integer(1);
  }

  private static void randomKey(DataCall call) {
    Database db = call.db();
    // Bound the loop in case all keys have expired and this server may not remove them.
    boolean removes = call.engine().keys().mayExpire() && !call.engine().pause().isActive();
    for (int tries = 0; removes || tries < 100; tries++) {
      Object item = db.keys().random(call.engine().random());
      if (item == null) {
        break;
      }
      if (!call.engine().keys().isExpired(item)) {
        call.reply().bulk(Items.keySlice(item));
        return;
      }
      call.engine().keys().find(db, Items.key(item));
    }
    call.reply().nil();
  }

  private static void flush(DataCall call, List<Database> which) {
    Args args = call.args();
    if (args.count() > 2 || (args.count() == 2 && !args.is(1, "SYNC") && !args.is(1, "ASYNC"))) {
      throw CommandError.SYNTAX;
    }
    call.engine().keys().clear(which);
    if (call.command().name().equals("flushall")) {
      call.changedBeforeSave();
      call.engine().flushedAll();
    } else {
      call.changed();
    }
    call.reply().ok();
  }

  private static void swap(DataCall call) {
    long first = call.args().number(1, CommandError.of("ERR invalid first DB index"));
    long second = call.args().number(2, CommandError.of("ERR invalid second DB index"));
    Database one = call.engine().databases().require(first);
    Database other = call.engine().databases().require(second);
    if (one != other) {
      call.engine().keys().swap(one, other);
    }
    call.changed();
    call.reply().ok();
  }
}
