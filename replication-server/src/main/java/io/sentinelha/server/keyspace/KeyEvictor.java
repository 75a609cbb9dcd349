package io.sentinelha.server.keyspace;

import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.server.store.Items;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Chooses keys by the eviction policy, from samples as Redis does, and evicts them. */
final class KeyEvictor {

  private final CommandServer server;
  private final Databases databases;
  private final KeyLifecycle keys;
  private final SplittableRandom random;
  final LongSetting samples = LongSetting.of("maxmemory-samples", 5, 1, Integer.MAX_VALUE);
  final BoolSetting lazy = new BoolSetting("lazyfree-lazy-eviction", false);
  private final EvictionPool pool = new EvictionPool();
  private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
  private AccessClock accessClock = AccessClock.seconds();
  private int nextDb;

  KeyEvictor(
      CommandServer server, Databases databases, KeyLifecycle keys, SplittableRandom random) {
    this.server = server;
    this.databases = databases;
    this.keys = keys;
    this.random = random;
  }

  void use(EvictionPolicy policy, AccessClock accessClock) {
    this.policy = policy;
    this.accessClock = accessClock;
    pool.clear();
  }

  /** Returns false if the policy allows no key to be evicted. */
  boolean evictOne() {
    return policy.isRandom() ? evictRandom() : evictBest();
  }

  private boolean evictRandom() {
    for (int i = 0; i < databases.size(); i++) {
      nextDb = (nextDb + 1) % databases.size();
      Database db = databases.get(nextDb);
      Object item = pick(db);
      if (item != null) {
        return evict(db, Items.key(item));
      }
    }
    return false;
  }

  private @Nullable Object pick(Database db) {
    return policy.isVolatile() ? db.keys().randomExpiring(random) : db.keys().random(random);
  }

  private boolean evictBest() {
    while (true) {
      boolean any = false;
      for (Database db : databases) {
        any |= sample(db);
      }
      if (!any) {
        pool.clear();
        return false;
      }
      for (EvictionPool.Candidate best = pool.pollBest(); best != null; best = pool.pollBest()) {
        if (evict(best.db(), best.key().toArray())) {
          return true;
        }
      }
    }
  }

  private boolean sample(Database db) {
    if ((policy.isVolatile() ? db.keys().expiring() : db.keys().size()) == 0) {
      return false;
    }
    for (int i = 0; i < samples.value(); i++) {
      Object item = pick(db);
      if (item == null) {
        return false;
      }
      pool.offer(policy.score(item, accessClock, server.now()), db, item);
    }
    return true;
  }

  private boolean evict(Database db, byte[] key) {
    Object item = db.find(key);
    if (item == null || (policy.isVolatile() && Items.expireAt(item) == Items.NEVER)) {
      return false; // The candidate was deleted or lost its TTL after it was sampled.
    }
    keys.evict(db, key, lazy.value());
    return true;
  }
}
