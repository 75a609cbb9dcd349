package io.sentinelha.server.keyspace;

/** The classes of keyspace notifications, in the order in which CONFIG GET lists their letters. */
public enum NotificationClass {
  GENERIC('g'),
  STRING('$'),
  LIST('l'),
  SET('s'),
  HASH('h'),
  ZSET('z'),
  EXPIRED('x'),
  EVICTED('e'),
  STREAM('t'),
  MODULE('d'),
  NEW('n'),
  KEYSPACE('K'),
  KEYEVENT('E'),
  MISS('m');

  private final char letter;

  NotificationClass(char letter) {
    this.letter = letter;
  }

  char letter() {
    return letter;
  }

  /** Whether the alias {@code A} includes this class. */
  boolean isInAll() {
    return this != KEYSPACE && this != KEYEVENT && this != MISS && this != NEW;
  }
}
