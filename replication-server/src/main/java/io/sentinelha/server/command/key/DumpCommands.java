package io.sentinelha.server.command.key;

import static io.sentinelha.server.keyspace.NotificationClass.GENERIC;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.ExpiryTimes;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.keyspace.AccessClock;
import io.sentinelha.server.rdb.DumpPayload;
import io.sentinelha.server.rdb.RdbVersion;
import io.sentinelha.server.store.Items;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements DUMP and RESTORE, which serialize one value in RDB format. */
public final class DumpCommands implements CommandFamily {
  private static final Logger log = LoggerFactory.getLogger(DumpCommands.class);

  /** The options of RESTORE. {@code idle} (seconds) and {@code frequency} are -1 if not given. */
  private record Options(boolean replace, boolean absolute, long idle, int frequency) {}

  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(DumpCommands.class, "dump.txt")
        .on("dump", DumpCommands::dump)
        .on("restore", DumpCommands::restore)
        .on("restore-asking", DumpCommands::restore);
  }

  private static void dump(DataCall call) {
    Object item = call.peek(1);
    if (item == null) {
      call.reply().nil();
      return;
    }
    Setting compression = call.engine().settings().find("rdbcompression");
    boolean compresses = !(compression instanceof BoolSetting yes) || yes.value();
    call.reply()
        .bulk(DumpPayload.of(item, RdbVersion.dialect(call.engine().settings()), compresses));
  }

  private static void restore(DataCall call) {
    Options options = options(call.args());
    Object old = call.find(1);
    if (!options.replace() && old != null) {
      throw CommandError.of("BUSYKEY Target key name already exists.");
    }
    long time =
        CommandArguments.numberFrom(0, call.args(), 2, "ERR Invalid TTL value, must be >= 0");
    if (!DumpPayload.isIntact(call.args().slice(3))) {
      throw CommandError.of("ERR DUMP payload version or checksum are wrong");
    }
    long expireAt = expireAt(call, time, options.absolute());
    Object item = item(call, expireAt);
    boolean hasExpired = expireAt != Items.NEVER && ExpiryTimes.deletesImmediately(call, expireAt);
    if (hasExpired) { // It is not stored, but it still deletes the old value.
      if (old != null) {
        call.delete(1);
        call.propagate("DEL", call.args().slice(1));
      }
      call.reply().ok();
      return;
    }
    RestoreEffects.propagate(call, item, time > 0 && !options.absolute());
    if (old != null) {
      call.remove(1);
    }
    call.find(1);
    call.put(null, item);
    AccessClock clock = call.engine().accessClock();
    call.db().keys().access(item, clock.loaded(options.idle(), options.frequency(), call.now()));
    call.changed(1, GENERIC, "restore");
    call.reply().ok();
  }

  private static long expireAt(DataCall call, long time, boolean absolute) {
    if (time == 0) {
      return Items.NEVER;
    }
    return absolute || call.now() + time < 0 ? time : call.now() + time;
  }

  private static Object item(DataCall call, long expireAt) {
    Args args = call.args();
    Object item = null;
    try {
      item =
          DumpPayload.item(args.slice(3), args.slice(1), expireAt, call.engine().encodingLimits());
    } catch (IOException e) {
      log.debug("RESTORE: {}", e.getMessage());
    }
    if (item == null) {
      throw CommandError.of("ERR Bad data format");
    }
    return item;
  }

  private static Options options(Args args) {
    boolean replace = false;
    boolean absolute = false;
    long idle = -1;
    long frequency = -1;
    for (int i = 4; i < args.count(); i++) {
      boolean more = i + 1 < args.count();
      if (args.is(i, "REPLACE")) {
        replace = true;
      } else if (args.is(i, "ABSTTL")) {
        absolute = true;
      } else if (args.is(i, "IDLETIME") && more && frequency == -1) {
        idle =
            CommandArguments.numberFrom(0, args, ++i, "ERR Invalid IDLETIME value, must be >= 0");
      } else if (args.is(i, "FREQ") && more && idle == -1) {
        frequency =
            CommandArguments.between(
                0, 255, args, ++i, "ERR Invalid FREQ value, must be >= 0 and <= 255");
      } else {
        throw CommandError.SYNTAX;
      }
    }
    return new Options(replace, absolute, idle, (int) frequency);
  }
}
