package io.sentinelha.server.store.collection;

import io.sentinelha.server.store.Value;
import org.jspecify.annotations.Nullable;

/**
 * The format of a small collection in an off-heap record: encoding (1 byte), count (2), content.
 */
enum PackedEncoding {
  HASH,
  LIST,
  SET,
  NUMBERS,
  ZSET;

  static final int HEADER = 3;

  private static final PackedEncoding[] ALL = values();

  /** Writes the header, and returns where the content goes. */
  @SuppressWarnings("EnumOrdinal") // Records never leave the process.
  int begin(byte[] into, int at, int count) {
    into[at] = (byte) ordinal();
    into[at + 1] = (byte) count;
    into[at + 2] = (byte) (count >> 8);
    return at + HEADER;
  }

  /** The packed length of a listpack; {@link Value#NOT_PACKED} for null. */
  static int length(@Nullable MutableListpack row) {
    return row == null ? Value.NOT_PACKED : HEADER + row.size();
  }

  void write(MutableListpack row, byte[] into, int at) {
    row.copyTo(into, begin(into, at, row.count()));
  }

  static Value read(EncodingLimits forms, byte[] bytes, int from) {
    int count = (bytes[from + 1] & 0xff) | (bytes[from + 2] & 0xff) << 8;
    int at = from + HEADER;
    return switch (ALL[bytes[from]]) {
      case HASH -> new HashValue(forms, MutableListpack.over(bytes, at, count));
      case LIST -> new ListValue(forms, MutableListpack.over(bytes, at, count));
      case SET -> new SetValue(forms, MutableListpack.over(bytes, at, count));
      case NUMBERS -> new SetValue(forms, IntSet.unpack(bytes, at, count));
      case ZSET -> new ZsetValue(forms, PackedZset.unpack(bytes, at, count));
    };
  }
}
