package io.sentinelha.server.keyspace;

/** The classes of keyspace notifications, in the order in which CONFIG GET lists their letters. */
public enum NotificationClass {
  GENERIC('g', 4),
  STRING('$', 8),
  LIST('l', 16),
  SET('s', 32),
  HASH('h', 64),
  ZSET('z', 128),
  EXPIRED('x', 256),
  EVICTED('e', 512),
  STREAM('t', 1024),
  MODULE('d', 4096),
  NEW('n', 8192),
  KEYSPACE('K', 1),
  KEYEVENT('E', 2),
  MISS('m', 2048);

  private final char letter;
  private final int bit;

  NotificationClass(char letter, int bit) {
    this.letter = letter;
    this.bit = bit;
  }

  int bit() {
    return bit;
  }

  char letter() {
    return letter;
  }

  /** Whether the alias {@code A} includes this class. */
  boolean isInAll() {
    return this != KEYSPACE && this != KEYEVENT && this != MISS && this != NEW;
  }
}
