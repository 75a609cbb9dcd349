package io.sentinelha.server.store;

/**
 * A key with its {@link Value} and expiry time, on the Java heap. Short strings are stored as
 * single arrays instead; see {@link Items}.
 */
public final class HeapEntry {

  final byte[] key;
  private Value value;
  private final long expireAt;
  int access;

  /** Does not copy the key. {@code expireAt} is in Unix milliseconds, or {@link Items#NEVER}. */
  public HeapEntry(byte[] key, Value value, long expireAt) {
    this.key = key;
    this.value = value;
    this.expireAt = expireAt;
  }

  /** Not a copy; do not modify. */
  public byte[] key() {
    return key;
  }

  public Value value() {
    return value;
  }

  /** Undoes changes in place, given the {@link Value#frozen} value from before them. */
  public void restore(Value earlier) {
    value = earlier;
  }

  public long expireAt() {
    return expireAt;
  }
}
