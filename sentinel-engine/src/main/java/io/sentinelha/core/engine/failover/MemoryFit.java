package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.SelectionContext;

/**
 * Tells whether a node has the memory to be the master. A replica ignores its {@code maxmemory},
 * and applies it before the first command that it runs as a master.
 *
 * <p>A cache that is full on every node loses nothing by a promotion, because its master evicts at
 * the same limit. So a node is measured against the master, and not against its limit alone.
 */
public final class MemoryFit {

  /** A new master needs memory for its clients, and limits that follow a machine's RAM differ. */
  private static final int MARGIN_PERCENT = 5;

  /** A replica of a full cache can use this much more than the limit that its master keeps. */
  private static final int OVERHEAD_PERCENT = 10;

  private MemoryFit() {}

  /**
   * Whether a promotion would evict keys that the master keeps. The two are the same node if that
   * takes its role back, or is the head of a standby.
   */
  public static boolean wouldEvict(KeyStats node, MemoryUse master) {
    boolean hasEvictableKeys =
        switch (node.memory().evicts()) {
          case NO_KEYS -> false;
          case EXPIRING_KEYS -> node.expiring() > 0;
          case ALL_KEYS -> true;
        };
    return hasEvictableKeys && lacksMemory(node.memory(), master);
  }

  public static boolean lacksMemory(NodeSnapshot replica, SelectionContext c) {
    return lacksMemory(replica.data().stats().memory(), c.master().data().stats().memory());
  }

  static boolean lacksMemory(DataNode node, DataNode master) {
    return lacksMemory(node.data().stats().memory(), master.data().stats().memory());
  }

  /** Whether a node would evict keys or refuse writes, where the master does not. */
  public static boolean lacksMemory(MemoryUse node, MemoryUse master) {
    if (!isFull(node)) {
      return false;
    }
    // A master with a lower limit holds more than that, so its settings say nothing of the data.
    if (!master.isKnown() || hasLowerLimit(master, node)) {
      return isFarAboveLimit(node);
    }
    return hasLowerLimit(node, master)
        || node.evicts().compareTo(master.evicts()) > 0
        || (isFarAboveLimit(master) && isFarAboveLimit(node));
  }

  /** Whether a node has the memory that a full master lacks. */
  static boolean hasMoreMemory(MemoryUse node, MemoryUse master) {
    return hasLowerLimit(master, node) && !lacksMemory(node, master);
  }

  /** Whether a node has reached its limit, or nearly so. */
  public static boolean isFull(MemoryUse node) {
    return node.limit() > 0 && node.used() > percent(node.limit(), 100 - MARGIN_PERCENT);
  }

  /** Why a replica that lacks memory ranks below one that does not. */
  static String describe(NodeSnapshot replica) {
    return describe(replica.data().stats().memory());
  }

  public static String describe(MemoryUse node) {
    return "its data does not fit its maxmemory (%s of %s bytes)"
        .formatted(node.used(), node.limit());
  }

  private static boolean hasLowerLimit(MemoryUse node, MemoryUse other) {
    return node.limit() > 0
        && (other.limit() == 0 || node.limit() < percent(other.limit(), 100 - MARGIN_PERCENT));
  }

  private static boolean isFarAboveLimit(MemoryUse node) {
    return node.limit() > 0 && node.used() - node.limit() > percent(node.limit(), OVERHEAD_PERCENT);
  }

  private static long percent(long bytes, int percent) {
    return bytes / 100 * percent;
  }
}
