package io.sentinelha.server.command.string;

import static io.sentinelha.server.keyspace.NotificationClass.STRING;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.Items;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Implements PFADD, PFCOUNT, PFMERGE, PFDEBUG and PFSELFTEST. */
public final class HyperLogLogCommands implements CommandFamily {
  private final LongSetting sparseLimit =
      LongSetting.memory("hll-sparse-max-bytes", 3000, 0, Long.MAX_VALUE);

  @Override
  public void register(DataCommandRegistry registry) {
    registry.setting(sparseLimit);
    registry
        .table(HyperLogLogCommands.class, "hyperloglog.txt")
        .on("pfadd", this::add)
        .on("pfcount", HyperLogLogCommands::count)
        .on("pfmerge", this::merge)
        .on("pfdebug", HyperLogLogCommands::debug)
        .on("pfselftest", call -> call.reply().ok());
  }

  private static @Nullable HyperLogLog of(@Nullable Object string) {
    return string == null ? null : HyperLogLog.of(Items.text(string));
  }

  /** Stores a HyperLogLog under the key that was just looked up, keeping its TTL. */
  private static void store(DataCall call, int key, @Nullable Object old, HyperLogLog hll) {
    long expireAt = old == null ? Items.NEVER : Items.expireAt(old);
    call.putString(key, old, hll.array(), 0, hll.length(), expireAt, true);
  }

  /** Makes OBJECT ENCODING report {@code raw}, as in Redis. */
  private static void makeRaw(DataCall call, int key, @Nullable Object old, HyperLogLog hll) {
    if (old != null && !Items.isRaw(old)) {
      store(call, key, call.find(key), hll);
    }
  }

  private void add(DataCall call) {
    Args args = call.args();
    Object old = call.findString(1);
    if (old != null && Items.isRaw(old) && coversAll(Items.text(old), args)) {
      call.reply().integer(0);
      return;
    }
    HyperLogLog hll = Objects.requireNonNullElseGet(of(old), HyperLogLog::empty);
    boolean changed = old == null;
    try {
      for (int i = 2; i < args.count(); i++) {
        changed |= hll.add(args.buffer(), args.start(i), args.length(i), sparseLimit.value());
      }
    } catch (CommandError corrupted) {
      store(call, 1, old, hll); // Elements added before the error stay, but are not propagated.
      throw corrupted;
    }
    if (changed) {
      hll.stale();
      store(call, 1, old, hll);
      call.changed(1, STRING, "pfadd");
    } else {
      makeRaw(call, 1, old, hll);
    }
    call.reply().integer(changed ? 1 : 0);
  }

  /** Whether no element changes a register: the common case for large sets, which needs no copy. */
  private static boolean coversAll(Slice text, Args args) {
    int i = 2;
    while (i < args.count()
        && HyperLogLog.covers(text, args.buffer(), args.start(i), args.length(i))) {
      i++;
    }
    return i > 2 && i == args.count();
  }

  private static void count(DataCall call) {
    Args args = call.args();
    if (args.count() > 2) {
      byte[] registers = new byte[HyperLogLog.REGISTERS];
      mergeAll(call, registers);
      call.reply().integer(HyperLogLogMath.estimate(registers));
      return;
    }
    Object string = call.readString(1);
    long cached =
        string != null && Items.isRaw(string) ? HyperLogLog.cachedIn(Items.text(string)) : -1;
    if (cached >= 0) {
      call.reply().integer(cached);
      return;
    }
    HyperLogLog hll = of(string);
    if (hll == null) {
      call.reply().integer(0);
      return;
    }
    makeRaw(call, 1, string, hll);
    if (hll.cached() < 0) {
      hll.cache(hll.estimate());
      store(call, 1, call.find(1), hll);
      // Caching the estimate changed the string, so the command is propagated.
      call.engine().keys().changed(call.db(), args.bytes(1));
      call.changed();
    }
    call.reply().integer(hll.cached());
  }

  /** Merges the registers of all keys; returns whether any has the dense encoding. */
  private static boolean mergeAll(DataCall call, byte[] registers) {
    Args args = call.args();
    boolean dense = false;
    for (int i = 1; i < args.count(); i++) {
      HyperLogLog hll = of(call.readString(i));
      if (hll != null) {
        dense |= hll.isDense();
        hll.mergeInto(registers);
      }
    }
    return dense;
  }

  private void merge(DataCall call) {
    byte[] registers = new byte[HyperLogLog.REGISTERS];
    boolean dense = mergeAll(call, registers);
    Object old = call.findString(1);
    HyperLogLog target = Objects.requireNonNullElseGet(of(old), HyperLogLog::empty);
    if (dense) {
      target.toDense();
    }
    for (int i = 0; i < registers.length; i++) {
      if (registers[i] > 0) {
        target.raise(i, registers[i], sparseLimit.value());
      }
    }
    target.stale();
    store(call, 1, old, target);
    call.changed(1, STRING, "pfadd");
    call.reply().ok();
  }

  private static void debug(DataCall call) {
    Args args = call.args();
    Object old = call.findString(2);
    HyperLogLog hll = of(old);
    if (hll == null) {
      throw CommandError.of("ERR The specified key does not exist");
    }
    makeRaw(call, 2, old, hll);
    if (args.is(1, "GETREG")) {
      densify(call, hll);
      byte[] registers = new byte[HyperLogLog.REGISTERS];
      hll.mergeInto(registers);
      call.reply().array(registers.length);
      for (byte register : registers) {
        call.reply().integer(register);
      }
    } else if (args.is(1, "DECODE")) {
      if (hll.isDense()) {
        throw CommandError.of("ERR HLL encoding is not sparse");
      }
      call.reply().bulk(hll.describe());
    } else if (args.is(1, "ENCODING")) {
      call.reply().simple(hll.isDense() ? "dense" : "sparse");
    } else if (args.is(1, "TODENSE")) {
      call.reply().integer(densify(call, hll) ? 1 : 0);
    } else {
      throw CommandError.latin("ERR Unknown PFDEBUG subcommand '" + args.forErrorMessage(1) + "'");
    }
  }

  private static boolean densify(DataCall call, HyperLogLog hll) {
    boolean sparse = hll.toDense();
    if (sparse) {
      store(call, 2, call.find(2), hll);
      call.changed();
    }
    return sparse;
  }
}
