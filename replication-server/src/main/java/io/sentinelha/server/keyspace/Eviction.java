package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.Guard;
import io.sentinelha.resp.server.Registry;
import io.sentinelha.resp.server.loop.HeapRoom;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.keyspace.DataSession.Queued;
import io.sentinelha.server.observe.LatencyMonitor;
import io.sentinelha.server.store.Items;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Keeps memory below maxmemory: before a command runs, keys that can best be spared among some that
 * were looked at by chance are deleted, a bounded time long; what is left to do is done between
 * commands.
 */
public final class Eviction {

  private static final CommandError OOM =
      CommandError.of("OOM command not allowed when used memory > 'maxmemory'.");
  private static final CommandError HEAP_FULL =
      CommandError.of(
          "OOM the data fills the memory that Java may use: delete keys, or restart with a larger -Xmx");

  /** What a client may always do about its queue, besides running it. */
  private static final Set<String> ENDS_TRANSACTION = Set.of("discard", "quit", "reset");

  /** Keys that are deleted before the clock is looked at. */
  private static final int KEYS_PER_LOOK = 16;

  private final CommandServer server;
  private final Execution executor;
  private final Databases databases;
  private final Keys keys;
  private final Blocking blocking;
  private final LatencyMonitor latency;

  /**
   * What the data may take of -Xmx, which limits direct memory as well; the collector, snapshots
   * and replies need the rest.
   */
  private final long heapBytes = Runtime.getRuntime().maxMemory() / 4 * 3;

  /** Why the running command may not grow the data; null if it may. */
  private @Nullable CommandError shortage;

  private final Memory memory;
  private final SplittableRandom random;
  private final EvictionPool pool = new EvictionPool();
  private final LongSetting most;
  private final TextSetting policyName;
  private final LongSetting samples;
  private final LongSetting tenacity;
  private final BoolSetting lazy;
  private final BoolSetting notOnReplica;
  private final AccessClock frequencies;
  private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
  private AccessClock accessClock = AccessClock.seconds();
  private boolean scheduled;
  private int nextDb;

  public Eviction(
      CommandServer server,
      Execution executor,
      Databases databases,
      Keys keys,
      Blocking blocking,
      LatencyMonitor latency,
      Memory memory,
      Registry registry) {
    this.server = server;
    this.executor = executor;
    this.databases = databases;
    this.keys = keys;
    this.blocking = blocking;
    this.latency = latency;
    this.memory = memory;
    this.random = new SplittableRandom(server.random().nextLong());
    most = registry.setting(LongSetting.memory("maxmemory", 0, 0, Long.MAX_VALUE));
    policyName =
        registry.setting(
            TextSetting.oneOf(
                "maxmemory-policy",
                policy.word(),
                EvictionPolicy.words(false),
                EvictionPolicy.words(true)));
    samples = registry.setting(LongSetting.of("maxmemory-samples", 5, 1, Integer.MAX_VALUE));
    tenacity = registry.setting(LongSetting.of("maxmemory-eviction-tenacity", 10, 0, 100));
    LongSetting factor =
        registry.setting(LongSetting.of("lfu-log-factor", 10, 0, Integer.MAX_VALUE));
    LongSetting decay = registry.setting(LongSetting.of("lfu-decay-time", 1, 0, Integer.MAX_VALUE));
    lazy = registry.setting(new BoolSetting("lazyfree-lazy-eviction", false));
    BoolSetting lazyExpiry = registry.setting(new BoolSetting("lazyfree-lazy-expire", false));
    lazyExpiry.onChange(() -> keys.lazyExpiry(lazyExpiry.value()));
    notOnReplica = new BoolSetting("replica-ignore-maxmemory", true);
    notOnReplica.alias("slave-ignore-maxmemory");
    registry.setting(notOnReplica);
    frequencies = new FrequencyClock(random, factor, decay);
    policyName.onChange(this::policyChanged);
    Guard.Switch limit = registry.guard(Guard.Place.MEMORY, this::check);
    // Early enough that no burst of writes fills the heap before the next look.
    registry.cron(
        () -> limit.set(most.value() > 0 || memory.used() > heapBytes / 2 || shortage != null));
    most.onChange(
        () -> {
          limit.set(true);
          goOnLater();
        });
  }

  private void policyChanged() {
    policy = EvictionPolicy.named(policyName.value());
    accessClock = policy.countsUses() ? frequencies : AccessClock.seconds();
    pool.clear();
  }

  /** In bytes; 0 for no limit. */
  public long limit() {
    return most.value();
  }

  /** How uses of items are remembered. */
  public AccessClock accessClock() {
    return accessClock;
  }

  public EvictionPolicy policy() {
    return policy;
  }

  private @Nullable CommandError check(Client client, Command command, Args args) {
    if (!executor.isInScript()) {
      shortage = !makeRoom() ? OOM : memory.used() > heapBytes ? HEAP_FULL : null;
    }
    return shortage != null && growsMemory(client, command) ? shortage : null;
  }

  /** Refuses if memory was short when the running command began. */
  public void requireRoom() {
    if (shortage != null) {
      throw shortage;
    }
  }

  /** Refuses what would need so many bytes at once, if the runtime does not have them. */
  public void requireHeap(long bytes) {
    if (memory.used() + bytes > heapBytes || !HeapRoom.OF_PROCESS.has(bytes)) {
      throw HEAP_FULL;
    }
  }

  /**
   * Refuses what would go well beyond what the data may take with so many bytes more: the rest of a
   * script, or a consumer that reads a full stream and acknowledges nothing.
   */
  public void requireReserve(long bytes) {
    if (memory.used() + bytes > heapBytes + heapBytes / 16) {
      throw HEAP_FULL;
    }
  }

  private static boolean growsMemory(Client client, Command command) {
    if (command.has(CommandFlag.DENYOOM)) {
      return true;
    }
    List<Queued> queue = DataSession.of(client).queue;
    if (queue == null) {
      return false;
    }
    if (command.name().equals("exec")) {
      return queue.stream().anyMatch(q -> q.command().has(CommandFlag.DENYOOM));
    }
    return !ENDS_TRANSACTION.contains(command.fullName()); // A queue takes memory, too.
  }

  private boolean isExempt() {
    return server.pause().isActive()
        || keys.isLoading()
        || (!keys.mayExpire() && notOnReplica.value());
  }

  private boolean isShort() {
    long limit = most.value();
    return limit > 0 && memory.used() > limit;
  }

  /**
   * Deletes keys until memory is below the limit or the time is over.
   *
   * @return false if memory is short and there is nothing that may be deleted
   */
  private boolean makeRoom() {
    if (isExempt() || !isShort()) {
      return true;
    }
    if (policy == EvictionPolicy.NOEVICTION) {
      return false;
    }
    long start = server.clock().nanos();
    long budget = budgetNanos();
    boolean found = true;
    for (int count = 1; found && isShort(); count++) {
      found = evictOne();
      if (count % KEYS_PER_LOOK == 0 && server.clock().nanos() - start > budget) {
        goOnLater();
        break;
      }
    }
    latency.add("eviction-cycle", server.clock().nanos() - start);
    blocking.serve();
    return found || !isShort();
  }

  /** As Redis: 50 microseconds per step up to ten, then 15 percent more with each. */
  private long budgetNanos() {
    long steps = tenacity.value();
    if (steps <= 10) {
      return 50_000 * steps;
    }
    return steps < 100 ? (long) (500_000 * Math.pow(1.15, steps - 10.0)) : Long.MAX_VALUE;
  }

  private void goOnLater() {
    if (!scheduled && !isExempt() && isShort() && policy != EvictionPolicy.NOEVICTION) {
      scheduled = true;
      server
          .scheduler()
          .after(
              1,
              () -> {
                scheduled = false;
                server.updateTime();
                makeRoom();
              });
    }
  }

  private boolean evictOne() {
    return policy.isRandom() ? evictAny() : evictBest();
  }

  private boolean evictAny() {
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
    return policy.onlyExpiring() ? db.keys().randomExpiring(random) : db.keys().random(random);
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
      for (EvictionPool.Candidate best = pool.best(); best != null; best = pool.best()) {
        if (evict(best.db(), best.key().toArray())) {
          return true;
        }
      }
    }
  }

  private boolean sample(Database db) {
    if ((policy.onlyExpiring() ? db.keys().expiring() : db.keys().size()) == 0) {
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
    if (item == null || (policy.onlyExpiring() && Items.expireAt(item) == Items.NEVER)) {
      return false; // A candidate of before, gone or changed since.
    }
    keys.evict(db, key, lazy.value());
    return true;
  }
}
