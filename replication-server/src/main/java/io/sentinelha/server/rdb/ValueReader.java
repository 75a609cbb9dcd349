package io.sentinelha.server.rdb;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.Forms;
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
public final class ValueReader {

  private final Forms forms;

  public ValueReader(Forms forms) {
    this.forms = forms;
  }

  /** Reads a non-string value. Returns null for an empty collection. */
  @Nullable Value read(int type, RdbInput in) throws IOException {
    Value value =
        switch (type) {
          case Types.LIST -> list(in);
          case Types.SET -> set(in);
          case Types.ZSET -> zset(in, false);
          case Types.ZSET_2 -> zset(in, true);
          case Types.HASH -> hash(in, false);
          case Types.HASH_ZIPMAP -> hash(new Zipmap(in), in, false);
          case Types.HASH_ZIPLIST -> hash(new Ziplist(in), in, false);
          case Types.HASH_LISTPACK -> packedHash(in);
          case Types.HASH_TIMED_OF_VALKEY -> throw timedField(in);
          case Types.HASH_TIMED -> {
            in.i64(); // The earliest expiry of a field.
            yield hash(in, true);
          }
          case Types.HASH_TIMED_LISTPACK -> {
            in.i64();
            yield hash(new Listpack(in), in, true);
          }
          case Types.LIST_ZIPLIST -> ziplists(in, 1);
          case Types.LIST_QUICKLIST -> ziplists(in, in.count(1));
          case Types.LIST_QUICKLIST_2 -> quicklist2(in);
          case Types.SET_INTSET -> intset(in);
          case Types.SET_LISTPACK -> packedSet(in);
          case Types.ZSET_ZIPLIST -> zset(new Ziplist(in));
          case Types.ZSET_LISTPACK -> zset(new Listpack(in));
          case Types.STREAM, Types.STREAM_2, Types.STREAM_3, Types.STREAM_4, Types.STREAM_5 ->
              StreamReader.read(type, in);
          case Types.MODULE, Types.MODULE_2 ->
              throw in.corrupt("a module value, which this server does not support");
          default -> throw in.corrupt("unknown type of value or opcode " + type);
        };
    return value.size() == 0 && !(value instanceof StreamValue) ? null : value;
  }

  // --- Lists ---

  private ListValue list(RdbInput in) throws IOException {
    ListValue list = new ListValue(forms);
    for (long left = in.count(1); left > 0; left--) {
      list.push(true, Slice.of(in.string()));
    }
    return list;
  }

  private ListValue ziplists(RdbInput in, long count) throws IOException {
    ListValue list = new ListValue(forms);
    for (long left = count; left > 0; left--) {
      Ziplist elements = new Ziplist(in);
      while (elements.next()) {
        list.push(true, elements.text());
      }
    }
    return list;
  }

  private ListValue quicklist2(RdbInput in) throws IOException {
    ListValue list = new ListValue(forms);
    for (long left = in.count(2); left > 0; left--) {
      long container = in.length();
      long at = in.offset();
      byte[] content = in.string();
      if (container == Types.PLAIN && content.length > 0) {
        list.push(true, Slice.of(content));
      } else if (container == Types.PACKED) {
        Listpack elements = new Listpack(at, content);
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
    SetValue set = new SetValue(forms);
    for (long left = in.count(1); left > 0; left--) {
      if (!set.add(Slice.of(in.string()))) {
        throw in.corrupt("duplicate member in a set");
      }
    }
    return set;
  }

  private SetValue intset(RdbInput in) throws IOException {
    Intset members = new Intset(in);
    boolean any = false;
    while (members.next()) {
      any = true;
    }
    return any ? SetValue.ofIntset(forms, members.bytes) : new SetValue(forms);
  }

  private SetValue packedSet(RdbInput in) throws IOException {
    Listpack members = new Listpack(in);
    SetValue set = new SetValue(forms);
    while (members.next()) {
      if (!set.add(members.text())) {
        throw members.corrupt("duplicate member");
      }
    }
    return set;
  }

  // --- Sorted sets ---

  private ZsetValue zset(RdbInput in, boolean binary) throws IOException {
    ZsetValue zset = new ZsetValue(forms);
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

  private ZsetValue zset(Packed elements) throws IOException {
    ZsetValue zset = new ZsetValue(forms);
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

  private HashValue hash(RdbInput in, boolean isTimed) throws IOException {
    HashValue hash = new HashValue(forms);
    for (long left = in.count(isTimed ? 3 : 2); left > 0; left--) {
      if (isTimed && in.length() != 0) {
        throw timedField(in);
      }
      if (!hash.put(Slice.of(in.string()), Slice.of(in.string()))) {
        throw in.corrupt("duplicate field in a hash");
      }
    }
    return hash;
  }

  private HashValue hash(Packed elements, RdbInput in, boolean isTimed) throws IOException {
    HashValue hash = new HashValue(forms);
    while (elements.next()) {
      byte[] field = elements.copy();
      elements.require();
      Slice value = isTimed ? Slice.of(elements.copy()) : elements.text();
      if (isTimed) {
        elements.require();
        if (elements.number() != 0) {
          throw timedField(in);
        }
      }
      if (!hash.put(Slice.of(field), value)) {
        throw elements.corrupt("duplicate field");
      }
    }
    return hash;
  }

  private HashValue packedHash(RdbInput in) throws IOException {
    Listpack elements = new Listpack(in);
    int size = 0;
    while (elements.next()) {
      elements.require();
      size++;
    }
    HashValue hash = size == 0 ? new HashValue(forms) : HashValue.ofListpack(forms, elements.bytes);
    if (hash == null) {
      throw elements.corrupt("duplicate field");
    }
    return hash;
  }

  /** Rejects hash field TTLs: keeping a field that should expire is worse than failing the load. */
  private static RdbException timedField(RdbInput in) {
    return in.corrupt("a hash field has a time to live, which this server does not support");
  }
}
