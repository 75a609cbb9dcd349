package io.sentinelha.server.store;

/** Rebuilds a value from the bytes that {@link Value#pack} wrote. */
@FunctionalInterface
public interface Unpacker {
  /** Reads from an offset to the end of the array. The value may retain the array. */
  Value unpack(byte[] bytes, int from);
}
