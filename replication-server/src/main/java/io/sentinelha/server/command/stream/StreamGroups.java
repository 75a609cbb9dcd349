package io.sentinelha.server.command.stream;

import static io.sentinelha.server.keyspace.NotificationClass.STREAM;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import io.sentinelha.resp.command.SubcommandHelp;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.PendingEntry;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements XGROUP and XACK, and the helpers that all consumer group commands share. */
final class StreamGroups {

  private StreamGroups() {}

  static void register(DataCommandRegistry registry) {
    registry
        .on("xgroup|create", StreamGroups::create)
        .on("xgroup|setid", StreamGroups::setId)
        .on("xgroup|destroy", StreamGroups::destroy)
        .on("xgroup|createconsumer", StreamGroups::createConsumer)
        .on("xgroup|delconsumer", StreamGroups::deleteConsumer)
        .on("xack", StreamGroups::acknowledge);
  }

  // --- Shared ---

  static CommandError noGroup(Slice key, Slice group, String suffix) {
    return CommandError.latin(
        "NOGROUP No such key '" + key + "' or consumer group '" + group + "'" + suffix);
  }

  static CommandError noSuchGroup(Slice key, Slice group) {
    return CommandError.latin(
        "NOGROUP No such consumer group '" + group + "' for key name '" + key + "'");
  }

  /** Creates a consumer and sends the keyspace notification. */
  static void addConsumer(DataCall call, int key, ConsumerGroup group, Slice name) {
    group.addConsumer(name, call.now());
    call.notify(key, STREAM, "xgroup-createconsumer");
    call.changed();
  }

  /** Propagates the owner of a pending entry as XCLAIM. */
  static void propagateClaim(DataCall call, Slice key, ConsumerGroup group, PendingEntry entry) {
    List<Object> delivery = List.of("TIME", entry.deliveredAt(), "RETRYCOUNT", entry.count());
    List<Object> options = List.of("FORCE", "JUSTID", "LASTID", group.lastId());
    call.propagate("XCLAIM", key, group.name(), entry.consumer(), 0, entry.id(), delivery, options);
  }

  /** Propagates a group's last delivered ID as XGROUP SETID. */
  static void propagatePosition(DataCall call, Slice key, ConsumerGroup group) {
    call.propagate(
        "XGROUP", "SETID", key, group.name(), group.lastId(), "ENTRIESREAD", group.entriesRead());
  }

  // --- XGROUP ---

  private static @Nullable StreamValue stream(DataCall call, boolean mayBeMissing) {
    StreamValue stream = call.limitedTo(1).write(2, StreamValue.class);
    if (stream == null && !mayBeMissing) {
      throw CommandError.of(
          "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want"
              + " to use the MKSTREAM option to create an empty stream automatically.");
    }
    return stream;
  }

  private static ConsumerGroup group(DataCall call) {
    StreamValue stream = stream(call, false);
    Slice name = call.args().slice(3);
    ConsumerGroup group = stream == null ? null : stream.groupToChange(name);
    if (group == null) {
      throw noSuchGroup(call.args().slice(2), name);
    }
    return group;
  }

  private static long entriesRead(DataCall call, int at) {
    String error = "ERR value for ENTRIESREAD must be positive or -1";
    return CommandArguments.numberFrom(ConsumerGroup.UNKNOWN, call.args(), at, error);
  }

  private static void create(DataCall call) {
    Args args = call.args();
    boolean make = false;
    long read = ConsumerGroup.UNKNOWN;
    for (int i = 5; i < args.count(); i++) {
      if (args.is(i, "MKSTREAM")) {
        make = true;
      } else if (args.is(i, "ENTRIESREAD") && i + 1 < args.count()) {
        read = entriesRead(call, ++i);
      } else {
        throw SubcommandHelp.wrongSubcommand(args, "XGROUP");
      }
    }
    StreamValue stream = stream(call, make);
    if (args.count() > 8) {
      throw SubcommandHelp.wrongSubcommand(args, "XGROUP");
    }
    StreamId id = StreamId.MIN;
    if (!args.is(4, "$")) {
      id = StreamIds.strict(args, 4);
    } else if (stream != null) {
      id = stream.lastId();
    }
    if (stream == null) {
      stream = new StreamValue();
      call.add(2, stream);
    }
    if (stream.addGroup(args.slice(3), id, read) == null) {
      throw CommandError.of("BUSYGROUP Consumer Group name already exists");
    }
    call.changed();
    call.notify(2, STREAM, "xgroup-create");
    call.reply().ok();
  }

  private static void setId(DataCall call) {
    Args args = call.args();
    long read = ConsumerGroup.UNKNOWN;
    for (int i = 5; i < args.count(); i += 2) {
      if (!args.is(i, "ENTRIESREAD") || i + 1 == args.count()) {
        throw SubcommandHelp.wrongSubcommand(args, "XGROUP");
      }
      read = entriesRead(call, i + 1);
    }
    ConsumerGroup group = group(call);
    if (args.count() > 7) {
      throw SubcommandHelp.wrongSubcommand(args, "XGROUP");
    }
    StreamValue stream = call.write(2, StreamValue.class);
    StreamId id = args.is(4, "$") && stream != null ? stream.lastId() : StreamIds.lenient(args, 4);
    group.lastId(id);
    group.entriesRead(read);
    call.changed();
    call.notify(2, STREAM, "xgroup-setid");
    call.reply().ok();
  }

  private static void destroy(DataCall call) {
    StreamValue stream = stream(call, false);
    boolean removed = stream != null && stream.removeGroup(call.args().slice(3));
    if (removed) {
      call.changed();
      call.notify(2, STREAM, "xgroup-destroy");
      call.engine().keys().ready(call.db(), call.args().bytes(2)); // Its readers get an error.
    }
    call.reply().integer(removed ? 1 : 0);
  }

  private static void createConsumer(DataCall call) {
    ConsumerGroup group = group(call);
    Slice name = call.args().slice(4);
    boolean isNew = group.consumer(name) == null;
    if (isNew) {
      addConsumer(call, 2, group, name);
    }
    call.reply().integer(isNew ? 1 : 0);
  }

  private static void deleteConsumer(DataCall call) {
    long pending = group(call).removeConsumer(call.args().slice(4));
    if (pending >= 0) {
      call.changed();
      call.notify(2, STREAM, "xgroup-delconsumer");
    }
    call.reply().integer(Math.max(0, pending));
  }

  // --- XACK ---

  private static void acknowledge(DataCall call) {
    Args args = call.args();
    call.read(1, StreamValue.class);
    StreamValue stream = call.limitedTo(args.count()).write(1, StreamValue.class);
    ConsumerGroup group = stream == null ? null : stream.groupToChange(args.slice(2));
    if (group == null) {
      call.reply().integer(0);
      return;
    }
    int count = 0;
    for (StreamId id : StreamIds.all(args, 3, args.count())) {
      count += group.acknowledge(id) ? 1 : 0;
    }
    if (count > 0) {
      call.changed();
    }
    call.reply().integer(count);
  }
}
