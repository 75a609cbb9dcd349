package io.sentinelha.server.rdb;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.collection.EncodingLimits;
import io.sentinelha.server.store.collection.HashValue;
import java.io.IOException;
import java.util.function.Function;

/** Decodes hashes. Expired fields are kept, so that a master later propagates their removal. */
record RdbHashReader(EncodingLimits limits, RdbInput in) {

  HashValue plain() throws IOException {
    HashValue hash = new HashValue(limits);
    for (long left = in.count(2); left > 0; left--) {
      field(hash);
    }
    return hash;
  }

  /** Redis's encoding: a time is relative to {@code base}, and 0 means none. */
  HashValue timesBeforeNames(long base) throws IOException {
    HashValue hash = new HashValue(limits);
    for (long left = in.count(3); left > 0; left--) {
      long time = in.length();
      Slice name = field(hash);
      if (time != 0) {
        hash.expireAt(name, checked(base + time, in::corrupt));
      }
    }
    return hash;
  }

  /** Valkey's encoding: a time is absolute, and -1 means none. */
  HashValue timesAfterValues() throws IOException {
    HashValue hash = new HashValue(limits);
    for (long left = in.count(2 + Long.BYTES); left > 0; left--) {
      Slice name = field(hash);
      long time = in.i64();
      if (time != Items.NEVER) {
        hash.expireAt(name, checked(time, in::corrupt));
      }
    }
    return hash;
  }

  private Slice field(HashValue hash) throws IOException {
    Slice name = Slice.of(in.string());
    if (!hash.put(name, Slice.of(in.string()))) {
      throw in.corrupt("duplicate field in a hash");
    }
    return name;
  }

  private static long checked(long time, Function<String, RdbException> corrupt)
      throws RdbException {
    if (time < 0) {
      throw corrupt.apply("a hash field has a negative expiry time");
    }
    return time;
  }

  /** With {@code hasTimes}, an absolute time follows each value, and 0 means none. */
  HashValue compact(CompactValueCursor elements, boolean hasTimes) throws IOException {
    HashValue hash = new HashValue(limits);
    while (elements.next()) {
      Slice name = Slice.of(elements.copy());
      elements.require();
      if (!hash.put(name, elements.text())) {
        throw elements.corrupt("duplicate field");
      }
      if (hasTimes) {
        elements.require();
        if (elements.number() != 0) {
          hash.expireAt(name, checked(elements.number(), elements::corrupt));
        }
      }
    }
    return hash;
  }
}
