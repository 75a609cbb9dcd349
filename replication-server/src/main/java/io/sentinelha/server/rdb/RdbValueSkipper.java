package io.sentinelha.server.rdb;

import java.io.IOException;
import java.util.function.LongUnaryOperator;

/**
 * Passes over values without decoding them, in constant memory. Each method returns a low estimate
 * of the memory that a server needs for what it passed.
 */
record RdbValueSkipper(RdbInput in, RdbVersion version, LongUnaryOperator stringMemory) {

  /** The least that a server adds to an element of a hash table or a skip list. */
  private static final int ELEMENT_OVERHEAD = 16;

  private static final int STREAM_ID = 16;

  /** Returns 0 only for a collection without elements. */
  long value(int type) throws IOException {
    if (version.isValkey() && type > RdbTypes.STREAM_3) {
      if (type != RdbTypes.HASH_TIMED_OF_VALKEY) {
        throw unknown(type);
      }
      return elements(2, Long.BYTES);
    }
    return switch (type) {
      case RdbTypes.STRING -> 1 + string();
      case RdbTypes.HASH_ZIPMAP,
          RdbTypes.LIST_ZIPLIST,
          RdbTypes.SET_INTSET,
          RdbTypes.ZSET_ZIPLIST,
          RdbTypes.HASH_ZIPLIST,
          RdbTypes.HASH_LISTPACK,
          RdbTypes.ZSET_LISTPACK,
          RdbTypes.SET_LISTPACK,
          RdbTypes.HASH_TIMED_LISTPACK_PRERELEASE ->
          string();
      case RdbTypes.LIST, RdbTypes.SET, RdbTypes.LIST_QUICKLIST -> elements(1, 0);
      case RdbTypes.HASH -> elements(2, 0);
      case RdbTypes.ZSET_2 -> elements(1, Double.BYTES);
      case RdbTypes.ZSET -> scoresAsText();
      case RdbTypes.LIST_QUICKLIST_2 -> numberedElements(1);
      case RdbTypes.HASH_TIMED_PRERELEASE -> numberedElements(2);
      case RdbTypes.HASH_TIMED -> {
        in.i64();
        yield numberedElements(2);
      }
      case RdbTypes.HASH_TIMED_LISTPACK -> {
        in.i64();
        yield string();
      }
      case RdbTypes.STREAM,
          RdbTypes.STREAM_2,
          RdbTypes.STREAM_3,
          RdbTypes.STREAM_4,
          RdbTypes.STREAM_5 ->
          1 + stream(type);
      case RdbTypes.ARRAY -> 1 + array();
      default -> throw unknown(type);
    };
  }

  private long string() throws IOException {
    return stringMemory.applyAsLong(in.skipString());
  }

  private IOException unknown(int type) {
    return in.corrupt("unknown type of value or opcode " + type);
  }

  /** Each element has this many strings, and then a fixed number of bytes. */
  private long elements(int strings, int bytes) throws IOException {
    long memory = 0;
    for (long left = in.count(1); left > 0; left--) {
      memory += element(strings);
      in.skip(bytes);
    }
    return memory;
  }

  /** Each element starts with a number: a node's kind or a field's expiry time. */
  private long numberedElements(int strings) throws IOException {
    long memory = 0;
    for (long left = in.count(1); left > 0; left--) {
      in.length();
      memory += element(strings);
    }
    return memory;
  }

  private long element(int strings) throws IOException {
    long memory = ELEMENT_OVERHEAD;
    for (int i = 0; i < strings; i++) {
      memory += string();
    }
    return memory;
  }

  private long scoresAsText() throws IOException {
    long memory = 0;
    for (long left = in.count(1); left > 0; left--) {
      memory += element(1);
      in.oldScore();
    }
    return memory;
  }

  private long stream(int type) throws IOException {
    long memory = elements(2, 0);
    numbers(type == RdbTypes.STREAM ? 3 : 8);
    for (long groups = in.count(1); groups > 0; groups--) {
      in.skipString();
      numbers(type == RdbTypes.STREAM ? 2 : 3);
      for (long pending = in.count(STREAM_ID); pending > 0; pending--) {
        in.skip(STREAM_ID + Long.BYTES);
        in.length();
        memory += STREAM_ID + ELEMENT_OVERHEAD;
      }
      for (long consumers = in.count(1); consumers > 0; consumers--) {
        in.skipString();
        in.skip(type >= RdbTypes.STREAM_3 ? 2 * Long.BYTES : Long.BYTES);
        in.skip(STREAM_ID * in.count(STREAM_ID));
      }
      if (type >= RdbTypes.STREAM_5) {
        in.skip(STREAM_ID * in.count(STREAM_ID));
      }
    }
    if (type >= RdbTypes.STREAM_4) {
      numbers(2);
      for (long producers = in.count(1); producers > 0; producers--) {
        in.skipString();
        for (long records = in.count(1); records > 0; records--) {
          in.skipString();
          numbers(2);
        }
      }
      numbers(2);
    }
    return memory;
  }

  /** An array of Redis 8.8: an optional insert position, then index, tag and content of each. */
  private long array() throws IOException {
    long count = in.count(1);
    if (in.length() != 0) {
      in.length();
    }
    long memory = 0;
    for (long left = count; left > 0; left--) {
      in.length();
      long tag = in.length();
      if (tag == 1 || tag == 2) { // An integer or a double.
        in.i64();
        memory += Long.BYTES;
      } else if (tag == 0 || tag == 3) {
        memory += string();
      } else {
        throw in.corrupt("unknown tag of an array element: " + tag);
      }
    }
    return memory;
  }

  /** What a module wrote after its ID: typed values, terminated by type 0. */
  long moduleData() throws IOException {
    long memory = 0;
    for (long kind = in.length(); kind != 0; kind = in.length()) {
      switch ((int) kind) {
        case 1, 2 -> in.length();
        case 3 -> in.i32();
        case 4 -> in.i64();
        case 5 -> memory += string();
        default -> throw in.corrupt("unknown opcode in module data: " + kind);
      }
    }
    return memory;
  }

  void numbers(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      in.length();
    }
  }
}
