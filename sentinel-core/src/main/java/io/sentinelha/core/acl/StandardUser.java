package io.sentinelha.core.acl;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.Locale;

/**
 * The ACL users of a secured group. {@code sentinel init} writes their rules, remedies grant them,
 * and a test compares them with the manual.
 */
public enum StandardUser {
  ADMIN("~* &* +@all", "&* +@all"),
  APP(
      "~* &* +@all -@admin +role",
      "&* +ping +hello +client|setname +subscribe +psubscribe +sentinel|get-master-addr-by-name"
          + " +sentinel|master +sentinel|masters +sentinel|sentinels +sentinel|replicas"
          + " +sentinel|slaves"),
  REPLICATION("+psync +sync +replconf +ping", ""),
  SUPERVISOR(
      "&__sentinel__:hello +ping +info +publish +subscribe +multi +exec +client|setname"
          + " +client|list +config|get +acl|list +acl|cat +bgrewriteaof "
          + Arrays.stream(NodePermission.values())
              .map(permission -> "+" + permission.aclName())
              .collect(joining(" ")),
      ""),
  PEER("", "&* +ping +info +publish +client|setname +sentinel"),
  NODE(
      "",
      "+sentinel|start-role +sentinel|prepare-stop +sentinel|failover +sentinel|sentinels"
          + " +sentinel|myid +sentinel|can-stop"),
  PROXY(
      "&__sentinel__:barrier +ping +info +command +script|load +client|unblock +publish +wait",
      "&* +hello +subscribe +sentinel|proxy +sentinel|myid +sentinel|sentinels +sentinel|master"
          + " +sentinel|replicas +sentinel|get-master-addr-by-name"),
  /**
   * What redis_exporter documents, without the right to kill or pause clients, and without CONFIG
   * GET. That shows masterauth, with which a client can pose as a replica, and so have the
   * supervisors log in at an address of its choice. It has no scripts either: an endless one causes
   * a failover. Nor does it read keys, or the slow log, which has their values.
   */
  MONITOR(
      "+ping +info +select +client|setname +client|list +slowlog|len +latency",
      "+ping +info +client|setname +client|list +sentinel|masters +sentinel|replicas"
          + " +sentinel|slaves +sentinel|sentinels +sentinel|ckquorum"),
  /** For applications that send only a password. Its rights must satisfy {@code AofReplay}. */
  DEFAULT(APP.onDataNodes, APP.onSupervisors);

  /** What the name of a standby's user at its source begins with. */
  public static final String LINK_PREFIX = "link-";

  private final String onDataNodes;
  private final String onSupervisors;

  StandardUser(String onDataNodes, String onSupervisors) {
    this.onDataNodes = onDataNodes;
    this.onSupervisors = onSupervisors;
  }

  public String userName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether a group works without this user. */
  public boolean isOptional() {
    return this == MONITOR || this == DEFAULT;
  }

  /** Empty if data nodes have no such user. Only the bundled server knows REPLICATION. */
  public String rulesOnDataNodes(boolean isBundled) {
    return isBundled && this == SUPERVISOR ? onDataNodes + " +replication" : onDataNodes;
  }

  /** Empty if supervisors have no such user. */
  public String rulesOnSupervisors() {
    return onSupervisors;
  }
}
