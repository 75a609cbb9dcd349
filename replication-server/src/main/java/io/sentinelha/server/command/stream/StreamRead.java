package io.sentinelha.server.command.stream;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.codec.OutgoingCommand;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.ValueType;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Implements XREAD and XREADGROUP. When a key of a blocked client becomes ready, its command runs
 * again and reads only that key.
 */
final class StreamRead {

  /** The default COUNT for a client that was blocked. */
  private static final long DEFAULT_COUNT_AFTER_BLOCK = 1_000;

  private final DataCall call;
  private final Args args;
  private final boolean grouped;
  private long millis = -1;
  private long maxCount;
  private boolean noAck;
  private int group = -1;
  private int firstKey = -1;
  private int streams;

  private StreamRead(DataCall call, boolean grouped) {
    this.call = call;
    this.args = call.args();
    this.grouped = grouped;
  }

  static void register(DataCommandRegistry registry) {
    registry
        .on("xread", call -> new StreamRead(call, false).run())
        .on("xreadgroup", call -> new StreamRead(call, true).run());
  }

  private void run() {
    parse();
    if (grouped) {
      call.doNotPropagate();
    }
    if (call.isRetry()) {
      again();
      return;
    }
    List<StreamId> after = new ArrayList<>();
    for (int i = 0; i < streams; i++) {
      after.add(after(i));
    }
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < streams; i++) {
      Part part = part(i, after.get(i), parts);
      if (part != null) {
        parts.add(part);
      }
    }
    if (!parts.isEmpty()) {
      answer(parts);
    } else if (millis >= 0 && call.mayBlock()) {
      block(after);
    } else {
      call.reply().nilArray();
    }
  }

  // --- Parsing ---

  private void parse() {
    for (int i = 1; i < args.count() && firstKey < 0; i++) {
      int more = args.count() - i - 1;
      if (args.is(i, "BLOCK") && more > 0) {
        if (call.engine().executor().isInScript()) {
          throw CommandError.of(
              "ERR "
                  + call.command().name()
                  + " command is not allowed with BLOCK option from scripts");
        }
        millis = CommandArguments.timeoutMillis(args, ++i, call.now());
      } else if (args.is(i, "COUNT") && more > 0) {
        maxCount = Math.max(0, args.number(++i));
      } else if (args.is(i, "STREAMS") && more > 0) {
        firstKey = i + 1;
      } else if (args.is(i, "GROUP") && more > 1) {
        requireGrouped("GROUP");
        group = i + 1;
        i += 2;
      } else if (args.is(i, "NOACK")) {
        requireGrouped("NOACK");
        noAck = true;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    if (firstKey < 0) {
      throw CommandError.SYNTAX;
    }
    if ((args.count() - firstKey) % 2 != 0) {
      throw CommandError.of(
          "ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be"
              + " specified.");
    }
    streams = (args.count() - firstKey) / 2;
    if (grouped && group < 0) {
      throw CommandError.of("ERR Missing GROUP option for XREADGROUP");
    }
  }

  private void requireGrouped(String option) {
    if (!grouped) {
      throw CommandError.of(
          "ERR The "
              + option
              + " option is only supported by XREADGROUP. You called XREAD instead.");
    }
  }

  private Slice groupName() {
    return args.slice(group);
  }

  private Slice consumer() {
    return args.slice(group + 1);
  }

  /** The ID after which to read; {@link StreamId#MAX} stands for {@code >}. */
  private StreamId after(int index) {
    int at = firstKey + streams + index;
    StreamValue stream = call.read(firstKey + index, StreamValue.class);
    if (grouped && (stream == null || stream.group(groupName()) == null)) {
      throw StreamGroups.noGroup(
          args.slice(firstKey + index), groupName(), " in XREADGROUP with GROUP option");
    }
    if (args.is(at, "$")) {
      if (grouped) {
        throw CommandError.of(
            "ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the"
                + " history of this consumer by specifying a proper ID, or use the > ID to get"
                + " new messages. The $ ID would just return an empty result set.");
      }
      return stream == null ? StreamId.MIN : stream.lastId();
    }
    if (!grouped && args.is(at, "+")) {
      return stream == null || stream.size() == 0 ? StreamId.MIN : stream.lastEntryId().previous();
    }
    if (args.is(at, ">")) {
      if (!grouped) {
        throw CommandError.of(
            "ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group>"
                + " <consumer> option.");
      }
      return StreamId.MAX;
    }
    return StreamIds.strict(args, at);
  }

  // --- Finding entries ---

  /** One stream's part of the reply. {@code history} means the consumer's own pending entries. */
  private record Part(int key, StreamValue stream, StreamId after, boolean history) {}

  private @Nullable Part part(int index, StreamId after, List<Part> before) {
    int key = firstKey + index;
    StreamValue stream = call.read(key, StreamValue.class);
    if (stream == null) {
      return null;
    }
    if (!grouped) {
      boolean some = stream.size() > 0 && stream.lastEntryId().isAfter(after);
      return some ? new Part(key, stream, after, false) : null;
    }
    ConsumerGroup members = stream.group(groupName());
    if (members == null) {
      return null;
    }
    if (!after.equals(StreamId.MAX)) {
      return new Part(key, stream, after, true);
    }
    return hasNew(key, stream, members, before)
        ? new Part(key, stream, members.lastId(), false)
        : null;
  }

  /** Whether undelivered entries remain after earlier parts of this reply for the same key. */
  private boolean hasNew(int key, StreamValue stream, ConsumerGroup members, List<Part> before) {
    if (stream.size() == 0 || !stream.lastEntryId().isAfter(members.lastId())) {
      return false;
    }
    long same =
        before.stream()
            .filter(part -> !part.history() && args.slice(part.key()).sameAs(args.slice(key)))
            .count();
    if (same == 0) {
      return true;
    }
    long taken = maxCount == 0 ? Long.MAX_VALUE - 1 : same * maxCount;
    return stream.count(members.lastId().next(), StreamId.MAX, false, taken + 1) > taken;
  }

  /** Updates the consumer's seen time, creating the consumer if needed. */
  private void touchConsumer(Part part, StreamValue stream, ConsumerGroup members) {
    int key = part.key();
    if (members.consumer(consumer()) != null) {
      members.seen(consumer(), call.now());
      return;
    }
    StreamGroups.addConsumer(call, key, members, consumer());
    // Otherwise the claim of its first entry creates it on replicas.
    if (noAck
        || part.history()
        || stream.count(members.lastId().next(), StreamId.MAX, false, 1) == 0) {
      call.propagate("XGROUP", "CREATECONSUMER", args.slice(key), groupName(), consumer());
    }
  }

  // --- The reply ---

  private void answer(List<Part> parts) {
    if (grouped) {
      call.limitedTo(mostEntries(parts));
    }
    ReplyBuffer reply = call.reply();
    if (reply.isResp3()) {
      reply.map(parts.size());
    } else {
      reply.array(parts.size());
    }
    for (Part part : parts) {
      if (!reply.isResp3()) {
        reply.array(2);
      }
      reply.bulk(args.slice(part.key()));
      int key = part.key();
      StreamValue stream =
          Objects.requireNonNull(
              grouped ? call.write(key, StreamValue.class) : call.find(key, StreamValue.class));
      if (grouped) {
        ConsumerGroup members = Objects.requireNonNull(stream.groupToChange(groupName()));
        touchConsumer(part, stream, members);
        call.changed();
        StreamDelivery delivery =
            new StreamDelivery(call, args.slice(key), stream, members, consumer());
        if (part.history()) {
          delivery.deliverPending(part.after(), limit());
        } else {
          delivery.deliverNew(limit(), noAck);
        }
      } else {
        StreamReplies.range(reply, stream, part.after().next(), StreamId.MAX, limit(), false);
      }
    }
  }

  private long mostEntries(List<Part> parts) {
    long entries = 0;
    for (Part part : parts) {
      StreamValue stream = part.stream();
      if (part.history()) {
        // Earlier parts may add to the pending entries.
        long pending = Objects.requireNonNull(stream.group(groupName())).pendingCount();
        entries += Math.min(limit(), pending + Math.min(entries, stream.size()));
      } else {
        entries += stream.count(part.after().next(), StreamId.MAX, false, limit());
      }
    }
    return entries;
  }

  private long limit() {
    return maxCount == 0 ? Long.MAX_VALUE : maxCount;
  }

  // --- Blocking ---

  /** Blocks the client, replacing {@code $} with the current last ID for the retry. */
  private void block(List<StreamId> after) {
    if (!grouped) {
      List<Object> options = CommandArguments.range(args, 0, firstKey - 1);
      List<Object> names = CommandArguments.range(args, firstKey, firstKey + streams);
      call.retryWith(OutgoingCommand.of(options, "STREAMS", names, after).toArgs());
    }
    List<Bytes> keys =
        IntStream.range(0, streams).mapToObj(i -> args.value(firstKey + i)).distinct().toList();
    call.block(keys, ValueType.STREAM, grouped, millis, ReplyBuffer::nilArray);
  }

  private void again() {
    if (maxCount == 0) {
      maxCount = DEFAULT_COUNT_AFTER_BLOCK;
    }
    for (int i = 0; i < streams; i++) {
      int key = firstKey + i;
      if (call.mayUseKey(key) && again(key, firstKey + streams + i)) {
        return;
      }
    }
    call.block(List.of(), ValueType.STREAM, grouped, 0, ReplyBuffer::nilArray);
  }

  private boolean again(int key, int id) {
    Object item = call.peek(key);
    if (grouped && (item == null || Items.type(item) != ValueType.STREAM)) {
      throw CommandError.of("UNBLOCKED the stream key no longer exists");
    }
    StreamValue stream = call.find(key, StreamValue.class);
    if (stream == null) {
      return false;
    }
    StreamId after;
    if (grouped) {
      ConsumerGroup members = stream.group(groupName());
      if (members == null) {
        throw CommandError.of(
            "NOGROUP the consumer group this client was blocked on no longer exists");
      }
      after = members.lastId();
    } else {
      after = StreamIds.strict(args, id);
    }
    if (!stream.lastId().isAfter(after)) {
      return false;
    }
    answer(List.of(new Part(key, stream, after, false)));
    return true;
  }
}
