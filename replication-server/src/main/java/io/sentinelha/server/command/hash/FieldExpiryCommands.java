package io.sentinelha.server.command.hash;

import static io.sentinelha.server.keyspace.NotificationClass.HASH;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.hash.FieldOptions.Option;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.ValueType;
import io.sentinelha.server.store.collection.HashValue;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Implements the HEXPIRE and HTTL families, HPERSIST, HGETEX, HSETEX and HGETDEL. */
final class FieldExpiryCommands {

  // The replies for one field.
  private static final int NO_FIELD = -2;
  private static final int NO_EXPIRY = -1;
  private static final int CONDITION_NOT_MET = 0;
  private static final int CHANGED = 1;
  private static final int DELETED = 2;

  private FieldExpiryCommands() {}

  static void register(DataCommandRegistry registry) {
    registry
        .table(FieldExpiryCommands.class, "field-expiry.txt")
        .on("hexpire", call -> expire(call, Option.EX))
        .on("hpexpire", call -> expire(call, Option.PX))
        .on("hexpireat", call -> expire(call, Option.EXAT))
        .on("hpexpireat", call -> expire(call, Option.PXAT))
        .on("httl", call -> replyTimes(call, call.now(), 1000))
        .on("hpttl", call -> replyTimes(call, call.now(), 1))
        .on("hexpiretime", call -> replyTimes(call, 0, 1000))
        .on("hpexpiretime", call -> replyTimes(call, 0, 1))
        .on("hpersist", FieldExpiryCommands::persist)
        .on("hgetdel", FieldExpiryCommands::getAndDelete)
        .on("hgetex", FieldExpiryCommands::getAndExpire)
        .on("hsetex", FieldExpiryCommands::setAndExpire);
  }

  /** Redis reports the wrong type before any wrong argument. */
  private static void checkType(DataCall call) {
    Object item = call.peek(1);
    if (item != null && Items.type(item) != ValueType.HASH) {
      throw CommandError.WRONG_TYPE;
    }
  }

  private static void expire(DataCall call, Option unit) {
    checkType(call);
    FieldOptions options = FieldOptions.ofExpire(call, unit);
    setTimes(call, options.fields(), options.expireAt(), options::allowsReplacing);
  }

  private static void persist(DataCall call) {
    checkType(call);
    setTimes(call, FieldArguments.afterKey(call), Items.NEVER, current -> true);
  }

  /** Sets or removes the expiry times that may be replaced, and replies for each field. */
  private static void setTimes(
      DataCall call, FieldArguments fields, long at, LongPredicate mayReplace) {
    HashValue hash = HashAccess.write(call, fields);
    FieldChange change = FieldChange.expiry(call, hash, at);
    int[] results = new int[fields.count()];
    for (int i = 0; i < results.length; i++) {
      Slice name = call.args().slice(fields.first() + i);
      if (hash == null || !hash.has(name)) {
        results[i] = NO_FIELD;
      } else if (!mayReplace.test(hash.expiryOf(name))) {
        results[i] = CONDITION_NOT_MET;
      } else if (change.apply(name)) {
        results[i] = change.deletes() ? DELETED : CHANGED;
      } else {
        results[i] = NO_EXPIRY;
      }
    }
    change.publish();
    call.reply().array(results.length);
    Arrays.stream(results).forEach(call.reply()::integer);
  }

  private static void replyTimes(DataCall call, long since, long unitMillis) {
    HashValue hash = call.read(1, HashValue.class);
    FieldArguments fields = FieldArguments.afterKey(call);
    call.reply().array(fields.count());
    for (int i = fields.first(); i < fields.end(); i++) {
      if (hash == null || HashAccess.find(call, hash, i) == null) {
        call.reply().integer(NO_FIELD);
      } else {
        long at = hash.expiryOf(call.args().slice(i));
        call.reply()
            .integer(at == Items.NEVER ? NO_EXPIRY : (at - since + unitMillis - 1) / unitMillis);
      }
    }
  }

  private static void getAndDelete(DataCall call) {
    checkType(call);
    FieldArguments fields = FieldArguments.afterKey(call);
    HashValue hash = HashAccess.write(call, fields);
    FieldChange change = FieldChange.deletion(call, hash);
    call.reply().array(fields.count());
    for (int i = fields.first(); i < fields.end(); i++) {
      HashAccess.replyValue(call, hash, i);
      change.apply(call.args().slice(i));
    }
    change.publish();
  }

  private static void getAndExpire(DataCall call) {
    checkType(call);
    FieldOptions options = FieldOptions.ofGet(call);
    FieldArguments fields = options.fields();
    HashValue hash = HashAccess.write(call, fields);
    FieldChange change = FieldChange.expiry(call, hash, options.expireAt());
    call.reply().array(fields.count());
    for (int i = fields.first(); i < fields.end(); i++) {
      HashAccess.replyValue(call, hash, i);
      if (options.expireAt() != Items.NEVER || options.has(Option.PERSIST)) {
        change.apply(call.args().slice(i));
      }
    }
    change.publish();
  }

  private static void setAndExpire(DataCall call) {
    FieldOptions options = FieldOptions.ofSet(call);
    FieldArguments fields = options.fields();
    HashValue found = HashAccess.write(call, fields);
    if (!maySet(call, found, options)) {
      call.reply().integer(0);
      return;
    }
    HashValue hash = call.orCreate(1, found, HashValue::new);
    FieldChange change = FieldChange.expiry(call, hash, options.expireAt());
    for (int i = fields.first(); i < fields.end(); i += 2) {
      hash.put(call.args().slice(i), call.args().slice(i + 1));
      if (!options.has(Option.KEEPTTL)) {
        change.apply(call.args().slice(i));
      }
    }
    call.changed(1, HASH, "hset", fields.count());
    if (change.deletes()) {
      change.publish();
    } else {
      publishSet(call, hash, options);
    }
    call.reply().integer(1);
  }

  /** NX and XX, which only Valkey has, test the key. FNX and FXX test every field. */
  private static boolean maySet(DataCall call, @Nullable HashValue hash, FieldOptions options) {
    if (hash == null) {
      return !options.has(Option.XX) && !options.has(Option.FXX);
    }
    if (options.has(Option.FNX) || options.has(Option.FXX)) {
      for (int i = options.fields().first(); i < options.fields().end(); i += 2) {
        if (hash.has(call.args().slice(i)) != options.has(Option.FXX)) {
          return false;
        }
      }
    }
    return !options.has(Option.NX);
  }

  private static void publishSet(DataCall call, HashValue hash, FieldOptions options) {
    FieldArguments fields = options.fields();
    Slice key = call.args().slice(1);
    List<Object> pairs = CommandArguments.range(call.args(), fields.first(), fields.end());
    if (options.expireAt() != Items.NEVER) {
      call.notify(1, HASH, "hexpire");
      call.propagate("HSETEX", key, "PXAT", options.expireAt(), "FIELDS", fields.count(), pairs);
    } else if (options.has(Option.KEEPTTL) && hash.hasExpiringFields()) {
      call.propagate("HSETEX", key, "KEEPTTL", "FIELDS", fields.count(), pairs);
    } else {
      // Redis 8 propagates every HINCRBYFLOAT as HSETEX, and the AOF must stay readable by 7.0.
      call.propagate("HSET", key, pairs);
    }
  }
}
