package io.sentinelha.server.store.collection;

import io.sentinelha.server.store.SipHash;
import io.sentinelha.server.store.Unpacker;
import io.sentinelha.server.store.Value;
import java.util.random.RandomGenerator;

/**
 * The size limits up to which collections use a compact encoding, such as {@code
 * hash-max-listpack-entries}. A new limit applies when a collection is next modified.
 */
public final class EncodingLimits implements Unpacker {

  private static final int[] LIST_NODE_BYTES = {4096, 8192, 16384, 32768, 65536};
  private static final int MAX_NODE_BYTES = 8192;

  final SipHash hash;
  int hashEntries = 512;
  int hashValue = 64;
  int setIntegers = 512;
  int zsetEntries = 128;
  int zsetValue = 64;
  private int listNode = -2;

  /** Starts with the defaults of Redis. */
  public EncodingLimits(RandomGenerator random) {
    hash = SipHash.seeded(random);
  }

  /** Sets the maximum number of fields, and bytes per field or value, of a listpack hash. */
  public void hash(long entries, long value) {
    hashEntries = clip(entries);
    hashValue = clip(value);
  }

  /** Sets the maximum size of an intset. */
  public void set(long integers) {
    setIntegers = clip(integers);
  }

  /** Sets the maximum number of members, and bytes per member, of a listpack sorted set. */
  public void zset(long entries, long value) {
    zsetEntries = clip(entries);
    zsetValue = clip(value);
  }

  /** Sets the maximum size of a list chunk: elements if positive, or -1 to -5 for 4 to 64 KB. */
  public void list(int limit) {
    listNode = limit;
  }

  @Override
  public Value unpack(byte[] bytes, int from) {
    return PackedEncoding.read(this, bytes, from);
  }

  /** Whether a list chunk may hold this many elements and bytes. */
  boolean fitsNode(int elements, int bytes) {
    if (listNode >= 0) {
      return elements <= Math.max(1, listNode) && bytes <= MAX_NODE_BYTES;
    }
    return bytes <= LIST_NODE_BYTES[-Math.max(listNode, -LIST_NODE_BYTES.length) - 1];
  }

  private static int clip(long limit) {
    return (int) Math.min(limit, Integer.MAX_VALUE - 1);
  }
}
