package io.sentinelha.server.rdb;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.EncodingLimits;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import io.sentinelha.server.store.stream.StreamValue;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Decodes collection values in every RDB encoding that {@link RdbReader} supports. Not thread-safe.
 */
public final class RdbValueReader {

  private final EncodingLimits limits;

  public RdbValueReader(EncodingLimits limits) {
    this.limits = limits;
  }

  /** Reads a non-string value. Returns null for an empty collection. */
  @Nullable Value read(int type, RdbInput in) throws IOException {
    Value value =
        switch (type) {
          case RdbTypes.LIST -> list(in);
          case RdbTypes.SET -> set(in);
          case RdbTypes.ZSET -> zset(in, false);
          case RdbTypes.ZSET_2 -> zset(in, true);
          case RdbTypes.HASH -> hash(in, false);
          case RdbTypes.HASH_ZIPMAP -> hash(new ZipmapCursor(in), in, false);
          case RdbTypes.HASH_ZIPLIST -> hash(new ZiplistCursor(in), in, false);
          case RdbTypes.HASH_LISTPACK -> packedHash(in);
          case RdbTypes.HASH_TIMED_OF_VALKEY -> throw fieldTtlUnsupported(in);
          case RdbTypes.HASH_TIMED -> {
            in.i64(); // The earliest expiry of a field.
            yield hash(in, true);
          }
          case RdbTypes.HASH_TIMED_LISTPACK -> {
            in.i64();
            yield hash(new ListpackCursor(in), in, true);
          }
          case RdbTypes.LIST_ZIPLIST -> ziplists(in, 1);
          case RdbTypes.LIST_QUICKLIST -> ziplists(in, in.count(1));
          case RdbTypes.LIST_QUICKLIST_2 -> quicklist2(in);
          case RdbTypes.SET_INTSET -> intset(in);
          case RdbTypes.SET_LISTPACK -> packedSet(in);
          case RdbTypes.ZSET_ZIPLIST -> zset(new ZiplistCursor(in));
          case RdbTypes.ZSET_LISTPACK -> zset(new ListpackCursor(in));
          case RdbTypes.STREAM,
              RdbTypes.STREAM_2,
              RdbTypes.STREAM_3,
              RdbTypes.STREAM_4,
              RdbTypes.STREAM_5 ->
              RdbStreamReader.read(type, in);
          case RdbTypes.MODULE, RdbTypes.MODULE_2 ->
              throw in.corrupt("a module value, which this server does not support");
          default -> throw in.corrupt("unknown type of value or opcode " + type);
        };
    return value.size() == 0 && !(value instanceof StreamValue) ? null : value;
  }

  // --- Lists ---

  private ListValue list(RdbInput in) throws IOException {
    ListValue list = new ListValue(limits);
    for (long left = in.count(1); left > 0; left--) {
      list.push(true, Slice.of(in.string()));
    }
    return list;
  }

  private ListValue ziplists(RdbInput in, long count) throws IOException {
    ListValue list = new ListValue(limits);
    for (long left = count; left > 0; left--) {
      ZiplistCursor elements = new ZiplistCursor(in);
      while (elements.next()) {
        list.push(true, elements.text());
      }
    }
    return list;
  }

  private ListValue quicklist2(RdbInput in) throws IOException {
    ListValue list = new ListValue(limits);
    for (long left = in.count(2); left > 0; left--) {
      long container = in.length();
      long at = in.offset();
      byte[] content = in.string();
      if (container == RdbTypes.PLAIN && content.length > 0) {
        list.push(true, Slice.of(content));
      } else if (container == RdbTypes.PACKED) {
        ListpackCursor elements = new ListpackCursor(at, content);
        int size = 0;
        while (elements.next()) {
          size++;
        }
        if (size > 0) {
          list.addListpack(content);
        }
      } else {
        throw in.corrupt("an empty or unknown container of a list: " + container);
      }
    }
    return list;
  }

  // --- Sets ---

  private SetValue set(RdbInput in) throws IOException {
    SetValue set = new SetValue(limits);
    for (long left = in.count(1); left > 0; left--) {
      if (!set.add(Slice.of(in.string()))) {
        throw in.corrupt("duplicate member in a set");
      }
    }
    return set;
  }

  private SetValue intset(RdbInput in) throws IOException {
    IntsetCursor members = new IntsetCursor(in);
    boolean any = false;
    while (members.next()) {
      any = true;
    }
    return any ? SetValue.ofIntset(limits, members.bytes) : new SetValue(limits);
  }

  private SetValue packedSet(RdbInput in) throws IOException {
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

  private ZsetValue zset(RdbInput in, boolean binary) throws IOException {
    ZsetValue zset = new ZsetValue(limits);
    for (long left = in.count(2); left > 0; left--) {
      byte[] member = in.string();
      double score = binary ? in.f64() : in.oldScore();
      if (Double.isNaN(score)) {
        throw in.corrupt("a score is not a number");
      }
      if (!zset.put(score, Slice.of(member))) {
        throw in.corrupt("duplicate member in a sorted set");
      }
    }
    return zset;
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

  // --- Hashes ---

  private HashValue hash(RdbInput in, boolean hasFieldTtls) throws IOException {
    HashValue hash = new HashValue(limits);
    for (long left = in.count(hasFieldTtls ? 3 : 2); left > 0; left--) {
      if (hasFieldTtls && in.length() != 0) {
        throw fieldTtlUnsupported(in);
      }
      if (!hash.put(Slice.of(in.string()), Slice.of(in.string()))) {
        throw in.corrupt("duplicate field in a hash");
      }
    }
    return hash;
  }

  private HashValue hash(CompactValueCursor elements, RdbInput in, boolean hasFieldTtls)
      throws IOException {
    HashValue hash = new HashValue(limits);
    while (elements.next()) {
      byte[] field = elements.copy();
      elements.require();
      Slice value = hasFieldTtls ? Slice.of(elements.copy()) : elements.text();
      if (hasFieldTtls) {
        elements.require();
        if (elements.number() != 0) {
          throw fieldTtlUnsupported(in);
        }
      }
      if (!hash.put(Slice.of(field), value)) {
        throw elements.corrupt("duplicate field");
      }
    }
    return hash;
  }

  private HashValue packedHash(RdbInput in) throws IOException {
    ListpackCursor elements = new ListpackCursor(in);
    int size = 0;
    while (elements.next()) {
      elements.require();
      size++;
    }
    HashValue hash =
        size == 0 ? new HashValue(limits) : HashValue.ofListpack(limits, elements.bytes);
    if (hash == null) {
      throw elements.corrupt("duplicate field");
    }
    return hash;
  }

  /** Rejects hash field TTLs: keeping a field that should expire is worse than failing the load. */
  private static RdbException fieldTtlUnsupported(RdbInput in) {
    return in.corrupt("a hash field has a time to live, which this server does not support");
  }
}
