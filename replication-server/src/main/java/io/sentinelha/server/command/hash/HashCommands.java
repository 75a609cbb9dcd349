package io.sentinelha.server.command.hash;

import static io.sentinelha.server.keyspace.NotificationClass.HASH;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Numbers;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.ElementScan;
import io.sentinelha.server.command.base.LongDouble;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.HashValue;

/** Implements the hash commands: HSET, HGET, HINCRBY and the rest. */
public final class HashCommands implements CommandFamily {
  private static final CommandError NO_INTEGER =
      CommandError.of("ERR hash value is not an integer");
  private static final CommandError NO_FLOAT = CommandError.of("ERR hash value is not a float");

  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(HashCommands.class, "hashes.txt")
        .on("hset", HashCommands::set)
        .on("hmset", HashCommands::set)
        .on("hsetnx", HashCommands::setIfNew)
        .on("hget", this::get)
        .on("hmget", this::getSeveral)
        .on("hdel", HashCommands::delete)
        .on("hlen", call -> CollectionCommandSupport.replySize(call, HashValue.class))
        .on("hstrlen", this::textLength)
        .on("hexists", HashCommands::exists)
        .on("hincrby", this::add)
        .on("hincrbyfloat", this::addFloat)
        .on("hkeys", call -> all(call, true, false))
        .on("hvals", call -> all(call, false, true))
        .on("hgetall", call -> all(call, true, true))
        .on("hscan", call -> ElementScan.run(call, HashValue.class))
        .on("hrandfield", RandomFieldCommand::pick);
    FieldExpiryCommands.register(registry);
  }

  private static boolean put(HashValue hash, Args args, int at) {
    return hash.put(
        args.buffer(),
        args.start(at),
        args.length(at),
        args.buffer(),
        args.start(at + 1),
        args.length(at + 1));
  }

  private static void set(DataCall call) {
    Args args = call.args();
    if (args.count() % 2 != 0) {
      throw CommandArguments.wrongCount(call);
    }
    HashValue hash = call.orCreate(1, HashAccess.write(call, 2, args.count(), 2), HashValue::new);
    int added = 0;
    for (int i = 2; i < args.count(); i += 2) {
      added += put(hash, args, i) ? 1 : 0;
      if (hash.hasExpiringFields()) {
        hash.persist(args.slice(i));
      }
    }
    call.changed(1, HASH, "hset", args.count() / 2 - 1L);
    if (call.command().name().equals("hset")) {
      call.reply().integer(added);
    } else {
      call.reply().ok();
    }
  }

  private static void setIfNew(DataCall call) {
    Args args = call.args();
    HashValue hash = HashAccess.write(call, 2, 3, 1);
    if (hash != null && hash.has(args.slice(2))) {
      call.reply().integer(0);
      return;
    }
    put(call.orCreate(1, hash, HashValue::new), args, 2);
    call.changed(1, HASH, "hset");
    call.reply().integer(1);
  }

  private void get(DataCall call) {
    HashAccess.replyValue(call, call.read(1, HashValue.class), 2);
  }

  private void getSeveral(DataCall call) {
    HashValue hash = call.read(1, HashValue.class);
    int count = call.args().count();
    call.reply().array(count - 2L);
    for (int i = 2; i < count; i++) {
      HashAccess.replyValue(call, hash, i);
    }
  }

  private static void delete(DataCall call) {
    HashValue hash = HashAccess.write(call, 2, call.args().count(), 1);
    CollectionCommandSupport.removeElements(call, hash, HashValue::remove, HASH);
  }

  private void textLength(DataCall call) {
    HashValue hash = call.read(1, HashValue.class);
    ElementView found = HashAccess.find(call, hash, 2);
    call.reply().integer(found != null ? found.length() : 0);
  }

  private static void exists(DataCall call) {
    HashValue hash = call.read(1, HashValue.class);
    call.reply().integer(HashAccess.find(call, hash, 2) != null ? 1 : 0);
  }

  private void add(DataCall call) {
    Args args = call.args();
    long by = args.number(3);
    HashValue hash = HashAccess.write(call, 2, 3, 1);
    ElementView found = HashAccess.find(call, hash, 2);
    long before =
        found == null ? 0 : Numbers.parse(found.array(), found.start(), found.length(), NO_INTEGER);
    long sum = before + by;
    if (((before ^ sum) & (by ^ sum)) < 0) {
      throw CommandError.of("ERR increment or decrement would overflow");
    }
    call.orCreate(1, hash, HashValue::new).put(args.slice(2), Slice.of(Numbers.text(sum)));
    call.changed(1, HASH, "hincrby");
    call.reply().integer(sum);
  }

  private void addFloat(DataCall call) {
    Args args = call.args();
    LongDouble by = LongDouble.parse(args.slice(3), CommandError.NOT_A_FLOAT);
    if (!by.isFinite()) {
      throw CommandError.of("ERR value is NaN or Infinity");
    }
    HashValue hash = HashAccess.write(call, 2, 3, 1);
    ElementView found = HashAccess.find(call, hash, 2);
    LongDouble sum = found == null ? by : LongDouble.parse(found.slice(), NO_FLOAT).plus(by);
    byte[] text = sum.text().getBytes(ISO_8859_1);
    call.orCreate(1, hash, HashValue::new).put(args.slice(2), Slice.of(text));
    call.changed(1, HASH, "hincrbyfloat");
    call.propagate("HSET", args.bytes(1), args.bytes(2), text);
    long at = hash == null ? Items.NEVER : hash.expiryOf(args.slice(2));
    if (at != Items.NEVER) { // The HSET removes the expiry time.
      call.propagate("HPEXPIREAT", args.slice(1), at, "FIELDS", 1, args.slice(2));
    }
    call.reply().bulk(text);
  }

  private static void all(DataCall call, boolean names, boolean values) {
    HashValue hash = call.read(1, HashValue.class);
    ReplyBuffer reply = call.reply();
    long now = HashAccess.expiryTime(call);
    long size = hash == null ? 0 : hash.liveSize(now);
    if (names && values) {
      reply.map(size);
    } else {
      reply.array(size);
    }
    if (hash == null) {
      return;
    }
    for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); ) {
      if (hash.isExpired(cursor.name(), now)) {
        continue;
      }
      if (names) {
        CollectionCommandSupport.writeElement(reply, cursor.name());
      }
      if (values) {
        CollectionCommandSupport.writeElement(reply, cursor.value());
      }
    }
  }
}
