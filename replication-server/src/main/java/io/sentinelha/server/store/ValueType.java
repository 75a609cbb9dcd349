package io.sentinelha.server.store;

/** The Redis data types, with their names for TYPE and SCAN and their codes for DEBUG DIGEST. */
public enum ValueType {
  STRING("string", 0),
  LIST("list", 1),
  SET("set", 2),
  ZSET("zset", 3),
  HASH("hash", 4),
  STREAM("stream", 6);

  private final String typeName;
  private final int number;

  ValueType(String typeName, int number) {
    this.typeName = typeName;
    this.number = number;
  }

  public String typeName() {
    return typeName;
  }

  public int number() {
    return number;
  }
}
