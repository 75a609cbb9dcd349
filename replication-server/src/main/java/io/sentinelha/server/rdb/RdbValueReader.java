package io.sentinelha.server.rdb;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.EncodingLimits;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetBuilder;
import io.sentinelha.server.store.collection.ZsetValue;
import io.sentinelha.server.store.stream.StreamValue;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Decodes collection values in every RDB encoding that {@link RdbReader} supports. */
record RdbValueReader(EncodingLimits limits, RdbInput in) {

  /** The name "vectorset" in a module type ID, whose lowest 10 bits are a version. */
  private static final long VECTOR_SET = 0xbde72da2bb1eb400L >>> 10;

  /** A longer member of a sorted set is read into an array of its own. */
  private static final int MEMBER_BYTES = 256;

  /** Reads a non-string value. Returns null for an empty collection. */
  @Nullable Value read(int type, RdbVersion version) throws IOException {
    Value value =
        version.isValkey() && type > RdbTypes.STREAM_3 ? valkeyValue(type) : redisValue(type);
    return value.size() == 0 && !(value instanceof StreamValue) ? null : value;
  }

  private Value valkeyValue(int type) throws IOException {
    if (type != RdbTypes.HASH_TIMED_OF_VALKEY) {
      throw in.corrupt("unknown type of value or opcode " + type);
    }
    return new RdbHashReader(limits, in).timesAfterValues();
  }

  private Value redisValue(int type) throws IOException {
    RdbHashReader hashes = new RdbHashReader(limits, in);
    return switch (type) {
      case RdbTypes.LIST -> list();
      case RdbTypes.SET -> set();
      case RdbTypes.ZSET -> zset(false);
      case RdbTypes.ZSET_2 -> zset(true);
      case RdbTypes.HASH -> hashes.plain();
      case RdbTypes.HASH_ZIPMAP -> hashes.compact(new ZipmapCursor(in), false);
      case RdbTypes.HASH_ZIPLIST -> hashes.compact(new ZiplistCursor(in), false);
      case RdbTypes.HASH_LISTPACK ->
          in.decode("listpack", bytes -> HashValue.ofListpack(limits, bytes));
      case RdbTypes.HASH_TIMED_PRERELEASE -> hashes.timesBeforeNames(0);
      case RdbTypes.HASH_TIMED_LISTPACK_PRERELEASE -> hashes.compact(new ListpackCursor(in), true);
      case RdbTypes.HASH_TIMED -> hashes.timesBeforeNames(in.i64() - 1);
      case RdbTypes.HASH_TIMED_LISTPACK -> {
        in.i64(); // The earliest expiry of a field.
        yield hashes.compact(new ListpackCursor(in), true);
      }
      case RdbTypes.LIST_ZIPLIST -> ziplists(1);
      case RdbTypes.LIST_QUICKLIST -> ziplists(in.count(1));
      case RdbTypes.LIST_QUICKLIST_2 -> quicklist2();
      case RdbTypes.SET_INTSET -> in.decode("intset", bytes -> SetValue.ofIntset(limits, bytes));
      case RdbTypes.SET_LISTPACK -> packedSet();
      case RdbTypes.ZSET_ZIPLIST -> zset(new ZiplistCursor(in));
      case RdbTypes.ZSET_LISTPACK -> zset(new ListpackCursor(in));
      case RdbTypes.STREAM,
          RdbTypes.STREAM_2,
          RdbTypes.STREAM_3,
          RdbTypes.STREAM_4,
          RdbTypes.STREAM_5 ->
          RdbStreamReader.read(type, in);
      case RdbTypes.MODULE, RdbTypes.MODULE_2 ->
          throw in.unsupported(
              in.length() >>> 10 == VECTOR_SET ? "a vector set" : "a module value");
      case RdbTypes.ARRAY -> throw in.unsupported("an array");
      default -> throw in.corrupt("unknown type of value or opcode " + type);
    };
  }

  // --- Lists ---

  private ListValue list() throws IOException {
    ListValue list = new ListValue(limits);
    for (long left = in.count(1); left > 0; left--) {
      list.push(true, Slice.of(in.string()));
    }
    return list;
  }

  private ListValue ziplists(long count) throws IOException {
    ListValue list = new ListValue(limits);
    for (long left = count; left > 0; left--) {
      ZiplistCursor elements = new ZiplistCursor(in);
      while (elements.next()) {
        list.push(true, elements.text());
      }
    }
    return list;
  }

  private ListValue quicklist2() throws IOException {
    ListValue list = new ListValue(limits);
    for (long left = in.count(2); left > 0; left--) {
      long container = in.length();
      if (container == RdbTypes.PACKED) {
        in.decode("listpack", list::addListpack);
        continue;
      }
      byte[] content = in.string();
      if (container != RdbTypes.PLAIN || content.length == 0) {
        throw in.corrupt("an empty or unknown container of a list: " + container);
      }
      list.push(true, Slice.of(content));
    }
    return list;
  }

  // --- Sets ---

  private SetValue set() throws IOException {
    SetValue set = new SetValue(limits);
    for (long left = in.count(1); left > 0; left--) {
      if (!set.add(Slice.of(in.string()))) {
        throw in.corrupt("duplicate member in a set");
      }
    }
    return set;
  }

  private SetValue packedSet() throws IOException {
    ListpackCursor members = new ListpackCursor(in);
    SetValue set = new SetValue(limits);
    while (members.next()) {
      if (!set.add(members.text())) {
        throw members.corrupt("duplicate member");
      }
    }
    return set;
  }

  // --- Sorted sets ---

  private ZsetValue zset(boolean binary) throws IOException {
    long count = in.count(2);
    ZsetBuilder zset = new ZsetBuilder(limits, count);
    RdbStringBuffer member = new RdbStringBuffer(MEMBER_BYTES);
    for (long left = count; left > 0; left--) {
      in.string(member);
      double score = binary ? in.f64() : in.oldScore();
      if (Double.isNaN(score)) {
        throw in.corrupt("a score is not a number");
      }
      if (!zset.add(score, member.slice())) {
        throw in.corrupt("duplicate member in a sorted set");
      }
    }
    return zset.build();
  }

  private ZsetValue zset(CompactValueCursor elements) throws IOException {
    ZsetValue zset = new ZsetValue(limits);
    while (elements.next()) {
      byte[] member = elements.copy();
      elements.require();
      if (!zset.put(elements.score(), Slice.of(member))) {
        throw elements.corrupt("duplicate member");
      }
    }
    return zset;
  }
}
