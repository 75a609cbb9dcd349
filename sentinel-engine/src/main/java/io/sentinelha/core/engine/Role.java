package io.sentinelha.core.engine;

/** The replication role that a data node reports. */
public enum Role {
  PRIMARY("master"),
  REPLICA("slave");

  private final String wireName;

  Role(String wireName) {
    this.wireName = wireName;
  }

  /** The name in INFO, instance fields and event payloads. */
  public String wireName() {
    return wireName;
  }
}
