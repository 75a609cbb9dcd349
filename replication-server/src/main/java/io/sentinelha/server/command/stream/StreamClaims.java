package io.sentinelha.server.command.stream;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.PendingEntry;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements XCLAIM and XAUTOCLAIM, which transfer pending entries to another consumer. */
final class StreamClaims {

  private static final int DEFAULT_COUNT = 100;

  /** XAUTOCLAIM scans at most this many entries per requested entry. */
  private static final int SCAN_FACTOR = 10;

  private static final long MAX_COUNT = Long.MAX_VALUE / 16;

  private final DataCall call;
  private final Args args;
  private final StreamValue stream;
  private final ConsumerGroup group;
  private final Slice key;
  private final List<StreamId> claimed = new ArrayList<>();
  private boolean justIds;
  private boolean force;
  private long deliveredAt;
  private long retryCount = -1;
  private StreamId lastId = StreamId.MIN;

  private StreamClaims(DataCall call, StreamValue stream, ConsumerGroup group) {
    this.call = call;
    this.args = call.args();
    this.stream = stream;
    this.group = group;
    this.key = args.slice(1);
    this.deliveredAt = call.now();
  }

  static void register(DataCommandRegistry registry) {
    registry.on("xclaim", StreamClaims::claim).on("xautoclaim", StreamClaims::autoClaim);
  }

  private static StreamClaims open(DataCall call) {
    StreamValue looked = call.read(1, StreamValue.class);
    StreamValue stream = looked == null ? null : call.write(1, StreamValue.class);
    ConsumerGroup group = stream == null ? null : stream.groupToChange(call.args().slice(2));
    if (stream == null || group == null) {
      throw StreamGroups.noGroup(call.args().slice(1), call.args().slice(2), "");
    }
    return new StreamClaims(call, stream, group);
  }

  private static long number(DataCall call, int at, String what) {
    String name = call.command().name().equals("xclaim") ? "XCLAIM" : "XAUTOCLAIM";
    return call.args().number(at, CommandError.of("ERR Invalid " + what + " for " + name));
  }

  private Slice consumer() {
    return args.slice(3);
  }

  // --- XCLAIM ---

  private static void claim(DataCall call) {
    open(call.limitedTo(call.args().count())).claim();
  }

  private void parseClaimOptions(int from) {
    for (int i = from; i < args.count(); i++) {
      boolean more = i + 1 < args.count();
      if (args.is(i, "FORCE")) {
        force = true;
      } else if (args.is(i, "JUSTID")) {
        justIds = true;
      } else if (args.is(i, "IDLE") && more) {
        deliveredAt = call.now() - number(call, ++i, "IDLE option argument");
      } else if (args.is(i, "TIME") && more) {
        deliveredAt = number(call, ++i, "TIME option argument");
      } else if (args.is(i, "RETRYCOUNT") && more) {
        retryCount = number(call, ++i, "RETRYCOUNT option argument");
      } else if (args.is(i, "LASTID") && more) {
        lastId = StreamIds.strict(args, ++i);
      } else {
        throw CommandError.latin(
            "ERR Unrecognized XCLAIM option '" + args.forErrorMessage(i) + "'");
      }
    }
    if (deliveredAt < 0 || deliveredAt > call.now()) {
      deliveredAt = call.now(); // Clocks differ.
    }
  }

  private static @Nullable StreamId idOrNull(Args args, int at) {
    try {
      return at < args.count() ? StreamIds.strict(args, at) : null;
    } catch (CommandError e) {
      return null; // The options begin here.
    }
  }

  private void claim() {
    long idle = number(call, 4, "min-idle-time argument");
    List<StreamId> ids = new ArrayList<>();
    for (StreamId id; (id = idOrNull(args, 5 + ids.size())) != null; ) {
      ids.add(id);
    }
    parseClaimOptions(5 + ids.size());
    call.doNotPropagate();
    boolean position = lastId.isAfter(group.lastId());
    if (position) {
      group.lastId(lastId);
    }
    for (StreamId id : ids) {
      PendingEntry entry = group.pending(id);
      if (!stream.contains(id)) {
        if (entry != null) {
          forget(entry);
          position = false;
        }
        continue;
      }
      if (entry == null ? !force : idle > 0 && call.now() - entry.deliveredAt() < idle) {
        continue;
      }
      long before = entry == null ? 1 : entry.count();
      take(id, retryCount >= 0 ? retryCount : countAfterClaim(before));
      position = false;
    }
    if (position) {
      StreamGroups.propagatePosition(call, key, group);
      call.changed();
    }
    reply();
  }

  private long countAfterClaim(long count) {
    return justIds ? count : PendingEntry.nextCount(count);
  }

  private void take(StreamId id, long count) {
    if (group.consumer(consumer()) == null) {
      StreamGroups.addConsumer(call, 1, group, consumer());
    } else if (claimed.isEmpty()) {
      group.seen(consumer(), call.now());
    }
    PendingEntry entry = new PendingEntry(id, consumer(), deliveredAt, count);
    group.putPending(entry);
    claimed.add(id);
    StreamGroups.propagateClaim(call, key, group, entry);
    call.changed();
  }

  /** Removes a deleted entry from the pending entries list. */
  private void forget(PendingEntry entry) {
    StreamGroups.propagateClaim(call, key, group, entry);
    group.acknowledge(entry.id());
    call.changed();
  }

  private void reply() {
    ReplyBuffer reply = call.reply();
    reply.array(claimed.size());
    for (StreamId id : claimed) {
      if (justIds) {
        reply.bulk(id.toString());
      } else {
        StreamReplies.entry(reply, stream, id);
      }
    }
  }

  // --- XAUTOCLAIM ---

  private static void autoClaim(DataCall call) {
    Args args = call.args();
    long idle = Math.max(0, number(call, 4, "min-idle-time argument"));
    StreamId start = StreamIds.start(args, 5);
    long count = DEFAULT_COUNT;
    boolean justIds = false;
    for (int i = 6; i < args.count(); i++) {
      if (args.is(i, "COUNT") && i + 1 < args.count()) {
        CommandError refusal = CommandError.of("ERR COUNT must be > 0");
        count = args.number(++i, refusal);
        if (count < 1 || count > MAX_COUNT) {
          throw refusal;
        }
      } else if (args.is(i, "JUSTID")) {
        justIds = true;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    StreamClaims claims = open(call.limitedTo(count * SCAN_FACTOR));
    claims.justIds = justIds;
    call.doNotPropagate();
    claims.autoClaim(start, idle, count);
  }

  private void autoClaim(StreamId start, long idle, long count) {
    int scanLimit = (int) Math.min(count * SCAN_FACTOR, Integer.MAX_VALUE - 8);
    List<PendingEntry> candidates = PendingEntry.first(scanLimit + 1L, group.pendingFrom(start));
    List<StreamId> gone = new ArrayList<>();
    int at = 0;
    while (at < candidates.size() && at < scanLimit && claimed.size() + gone.size() < count) {
      PendingEntry entry = candidates.get(at++);
      if (!stream.contains(entry.id())) {
        forget(entry);
        gone.add(entry.id());
      } else if (idle == 0 || call.now() - entry.deliveredAt() >= idle) {
        take(entry.id(), countAfterClaim(entry.count()));
      }
    }
    ReplyBuffer reply = call.reply();
    StreamId next = at < candidates.size() ? candidates.get(at).id() : StreamId.MIN;
    reply.array(3).bulk(next.toString());
    reply();
    reply.array(gone.size());
    gone.forEach(id -> reply.bulk(id.toString()));
  }
}
