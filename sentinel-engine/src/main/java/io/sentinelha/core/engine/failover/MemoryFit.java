package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.model.LastInfo;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.SelectionContext;

/**
 * Tells whether a promotion would evict keys that the group keeps now. A replica ignores its {@code
 * maxmemory}, and applies it before the first command that it runs as a master.
 *
 * <p>A cache that is full on every node loses nothing by a promotion, because its master evicts at
 * the same limit. So a replica is measured against the master, and not against its limit alone.
 */
public final class MemoryFit {

  /** A new master needs memory for its clients, and limits that follow a machine's RAM differ. */
  private static final int MARGIN_PERCENT = 5;

  /** A replica of a full cache can use this much more than the limit that its master keeps. */
  private static final int OVERHEAD_PERCENT = 10;

  private MemoryFit() {}

  public static boolean wouldEvict(NodeSnapshot replica, SelectionContext c) {
    return wouldEvict(replica.info(), c.master().info());
  }

  /** The same from the last INFO of each. The two are the same node if it takes its role back. */
  public static boolean wouldEvict(LastInfo node, LastInfo master) {
    KeyStats stats = node.data().stats();
    MemoryUse own = stats.memory();
    boolean hasEvictableKeys =
        switch (own.evicts()) {
          case NO_KEYS -> false;
          case EXPIRING_KEYS -> stats.expiring() > 0;
          case ALL_KEYS -> node.data().hasKeys();
        };
    if (!hasEvictableKeys || own.used() <= percent(own.limit(), 100 - MARGIN_PERCENT)) {
      return false;
    }
    // The head of a standby ignores its limit too, which then says nothing about the data.
    MemoryUse usual = master.data().stats().memory();
    if (!usual.isKnown() || (master.isReplica() && isFarAboveLimit(usual))) {
      return isFarAboveLimit(own);
    }
    return own.evicts().compareTo(usual.evicts()) > 0
        || own.limit() < percent(usual.limit(), 100 - MARGIN_PERCENT);
  }

  /** Why a replica that would evict ranks below one that would not. */
  static String describe(NodeSnapshot replica) {
    MemoryUse own = replica.data().stats().memory();
    return "its data does not fit: %s bytes used, maxmemory %s, %s"
        .formatted(own.used(), own.limit(), own.policy());
  }

  private static boolean isFarAboveLimit(MemoryUse memory) {
    return memory.limit() > 0
        && memory.used() - memory.limit() > percent(memory.limit(), OVERHEAD_PERCENT);
  }

  private static long percent(long bytes, int percent) {
    return bytes / 100 * percent;
  }
}
