package io.sentinelha.server.store;

/**
 * The value of a key: a collection, a stream or a long string. It is modified in place on the data
 * thread. Look its key up for writing first, so that a running snapshot can take its {@link
 * #frozen} state.
 */
public interface Value {

  int NOT_PACKED = Integer.MAX_VALUE;

  long NO_FIELD_EXPIRY = Long.MAX_VALUE;

  ValueType type();

  /** The name that OBJECT ENCODING returns. */
  String encoding();

  /** Approximate bytes. Called on every write, so it must be cheap. */
  long memory();

  /** The number of elements, or the length of a string. */
  long size();

  /** Roughly the most bytes that one element takes. It need not shrink with the value. */
  default long largestElement() {
    return memory();
  }

  /** An equal value that can be modified independently. */
  Value copy();

  /**
   * A point-in-time view, for another thread or to undo changes. Takes constant time, using
   * copy-on-write, as the copy of a collection does.
   */
  default Value frozen() {
    return copy();
  }

  /** The earliest expiry time of a hash field, or {@link #NO_FIELD_EXPIRY}. */
  default long nextFieldExpiry() {
    return NO_FIELD_EXPIRY;
  }

  default boolean hasExpiringFields() {
    return nextFieldExpiry() != NO_FIELD_EXPIRY;
  }

  /** Bytes that {@link #pack} writes; {@link #NOT_PACKED} if this encoding cannot be packed. */
  default int packedLength() {
    return NOT_PACKED;
  }

  /** Writes the value for an {@link Unpacker}. */
  default void pack(byte[] into, int at) {
    throw new IllegalStateException("a " + type() + " is never packed");
  }
}
