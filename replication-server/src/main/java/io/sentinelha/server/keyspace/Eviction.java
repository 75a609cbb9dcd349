package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandGuard;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.HeapHeadroom;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.keyspace.DataSession.Queued;
import io.sentinelha.server.observe.LatencyMonitor;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces {@code maxmemory} and the JVM's memory limit. Before a command runs, it evicts sampled
 * keys for a bounded time; any remaining work continues between commands.
 */
public final class Eviction {

  private static final Logger log = LoggerFactory.getLogger(Eviction.class);

  private static final CommandError OOM =
      CommandError.of("OOM command not allowed when used memory > 'maxmemory'.");
  public static final CommandError HEAP_FULL =
      CommandError.of(
          "OOM the dataset has reached the JVM's memory limit: delete keys or give the server more memory");

  private static final CommandError HEAP_IN_USE =
      CommandError.of(
          "OOM the data, the clients' requests and any snapshot fill the JVM's memory: retry later, or give the server more memory");

  /** Commands that a client inside MULTI may run even when memory is full. */
  private static final Set<String> ENDS_TRANSACTION = Set.of("discard", "quit", "reset");

  /** The server keeps their arguments outside the data set. */
  private static final Set<String> REGISTERS_NAMES =
      Set.of("subscribe", "psubscribe", "ssubscribe", "watch", "acl|setuser");

  /** These keep a name too, but are part of a handshake, which must work with a short one. */
  private static final Set<String> NAMES_CLIENT =
      Set.of("hello", "client|setname", "client|setinfo");

  private static final int HANDSHAKE_BYTES = 512;

  /** Keys evicted between two checks of the time budget. */
  private static final int KEYS_PER_TIME_CHECK = 16;

  /** In a small heap, the JVM's own objects are a large part of what the data leaves. */
  private static final long MIN_MARGIN = 8 << 20;

  /** Clients wait while this many bytes are evicted to relieve a full heap. */
  private static final long MAX_HEAP_EVICTION = 32 << 20;

  private final CommandServer server;
  private final CommandExecution executor;
  private final KeyLifecycle keys;
  private final BlockedClients blocking;
  private final LatencyMonitor latency;

  private final long heapBytes = MemoryShares.ofProcess().dataset();

  /** The OOM error for the running command; null if memory is sufficient. */
  private @Nullable CommandError oomError;

  /** The memory in use at the last {@link #measure}. */
  private long measured;

  private boolean isHeapNearlyFull;
  private BooleanSupplier freeHeap = () -> false;

  private final CommandGuard.Switch guard;
  private final MemoryAccounting memory;
  private final KeyEvictor evictor;
  private final LongSetting maxmemory;
  private final TextSetting policyName;
  private final LongSetting tenacity;
  private final BoolSetting replicaIgnoresMaxmemory;
  private final AccessClock frequencies;
  private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
  private AccessClock accessClock = AccessClock.seconds();
  private boolean scheduled;

  private BooleanSupplier mustKeepAll = () -> false;

  public Eviction(
      CommandServer server,
      CommandExecution executor,
      Databases databases,
      KeyLifecycle keys,
      BlockedClients blocking,
      LatencyMonitor latency,
      MemoryAccounting memory,
      CommandRegistry registry) {
    this.server = server;
    this.executor = executor;
    this.keys = keys;
    this.blocking = blocking;
    this.latency = latency;
    this.memory = memory;
    SplittableRandom random = new SplittableRandom(server.random().nextLong());
    maxmemory = registry.setting(LongSetting.memory("maxmemory", 0, 0, Long.MAX_VALUE));
    policyName =
        registry.setting(
            TextSetting.oneOf(
                "maxmemory-policy",
                policy.configName(),
                EvictionPolicy.configNames(false),
                EvictionPolicy.configNames(true)));
    evictor = new KeyEvictor(server, databases, keys, random);
    registry.setting(evictor.samples);
    tenacity = registry.setting(LongSetting.of("maxmemory-eviction-tenacity", 10, 0, 100));
    LongSetting factor =
        registry.setting(LongSetting.of("lfu-log-factor", 10, 0, Integer.MAX_VALUE));
    LongSetting decay = registry.setting(LongSetting.of("lfu-decay-time", 1, 0, Integer.MAX_VALUE));
    registry.setting(evictor.lazy);
    BoolSetting lazyExpiry = registry.setting(new BoolSetting("lazyfree-lazy-expire", false));
    lazyExpiry.onChange(() -> keys.lazyExpiry(lazyExpiry.value()));
    replicaIgnoresMaxmemory = new BoolSetting("replica-ignore-maxmemory", true);
    replicaIgnoresMaxmemory.alias("slave-ignore-maxmemory");
    registry.setting(replicaIgnoresMaxmemory);
    frequencies = new LfuClock(random, factor, decay);
    policyName.onChange(this::policyChanged);
    guard = registry.guard(CommandGuard.GuardStage.MEMORY, this::check);
    registry.cron(this::measure);
    registry.endOfIteration(this::watchHeap);
    maxmemory.onChange(() -> {
      guard.set(true);
      if (isLimitLowered()) {
        log.warn(
            "maxmemory is {} MB, but at most {} MB of data fit, so that limit applies."
                + " Give the server more memory, or lower maxmemory",
            maxmemory.value() >> 20,
            heapBytes >> 20);
      }
      scheduleEviction();
    });
  }

  /** While this holds, a replica evicts nothing, whatever replica-ignore-maxmemory says. */
  public void keepAllOnReplica(BooleanSupplier condition) {
    mustKeepAll = condition;
  }

  private void policyChanged() {
    policy = EvictionPolicy.named(policyName.value());
    accessClock = policy.isLfu() ? frequencies : AccessClock.seconds();
    evictor.use(policy, accessClock);
  }

  /** The maxmemory in effect, in bytes; 0 for none. */
  public long limit() {
    // Eviction lags behind the writes, so it must begin before they are refused.
    long margin = policy == EvictionPolicy.NOEVICTION ? 0 : Math.max(heapBytes / 16, MIN_MARGIN);
    return Math.min(maxmemory.value(), heapBytes - margin);
  }

  /** The bytes that a replica's data should stay within, both data sets of a full sync together. */
  public long replicaLimit() {
    return replicaIgnoresMaxmemory.value() || limit() == 0 ? heapBytes : limit();
  }

  /** Whether maxmemory is set higher than the data set can grow. */
  public boolean isLimitLowered() {
    return maxmemory.value() > heapBytes;
  }

  public AccessClock accessClock() {
    return accessClock;
  }

  public EvictionPolicy policy() {
    return policy;
  }

  private @Nullable CommandError check(ServerClient client, Command command, Args args) {
    boolean mayEvict = !executor.isInScript();
    if (mayEvict) {
      oomError = !evictToLimit() ? OOM : memory.used() > heapBytes ? HEAP_FULL : null;
    }
    if (oomError == null
        && isHeapNearlyFull
        && growsMemory(client, command)
        && isHeapExhausted(mayEvict)) {
      return HEAP_IN_USE;
    }
    if (isHeapNearlyFull && keepsArguments(command, args) && isHeapExhausted(mayEvict)) {
      return CommandError.HEAP_EXHAUSTED;
    }
    return oomError != null && growsMemory(client, command) ? oomError : null;
  }

  private static boolean keepsArguments(Command command, Args args) {
    return REGISTERS_NAMES.contains(command.fullName())
        || (NAMES_CLIENT.contains(command.fullName()) && args.size() > HANDSHAKE_BYTES);
  }

  /**
   * Shortens the backlog and abandons a snapshot first, and evicts if no command is in progress.
   */
  private boolean isHeapExhausted(boolean mayEvict) {
    HeapHeadroom heap = HeapHeadroom.OF_PROCESS;
    while (heap.isExhausted()) {
      if (!freeHeap.getAsBoolean() && !(mayEvict && evictForHeap())) {
        return true;
      }
      heap.released(Long.MAX_VALUE);
    }
    return false;
  }

  /**
   * The collector leaves gaps between values, so the heap can be full below maxmemory. With less
   * than three quarters of the data's share in use, something else fills it, and no key is evicted.
   *
   * @return whether any key was evicted
   */
  private boolean evictForHeap() {
    if (limit() == 0 || policy == EvictionPolicy.NOEVICTION || isExempt()) {
      return false;
    }
    long before = memory.used();
    long target = Math.max(before - Math.min(heapBytes / 16, MAX_HEAP_EVICTION), heapBytes / 4 * 3);
    boolean found = true;
    while (found && memory.used() > target) {
      found = evictor.evictOne();
    }
    blocking.serve();
    return memory.used() < before;
  }

  /** Adds a first thing to try before a full heap refuses a write; true if it freed memory. */
  public void beforeRefusal(BooleanSupplier giveWay) {
    BooleanSupplier others = freeHeap;
    freeHeap = () -> giveWay.getAsBoolean() || others.getAsBoolean();
  }

  /** Throws an OOM error if the heap has no room for another blocked client. */
  public void requireRoomToBlock() {
    if (isHeapNearlyFull && isHeapExhausted(false)) {
      throw CommandError.HEAP_EXHAUSTED;
    }
  }

  /** Throws an OOM error if memory was full when the running command began. */
  public void requireNotOom() {
    if (oomError != null) {
      throw oomError;
    }
  }

  /** Enables the guard early, so that writes cannot fill the heap before the next measurement. */
  public void measure() {
    measured = memory.used();
    isHeapNearlyFull = HeapHeadroom.OF_PROCESS.isNearlyFull();
    guard.set(
        maxmemory.value() > 0 || isHeapNearlyFull || measured > heapBytes / 2 || oomError != null);
  }

  /**
   * No data structure reports what clients register, which can fill the heap between two cron runs.
   */
  private void watchHeap() {
    if (!isHeapNearlyFull && HeapHeadroom.OF_PROCESS.isNearlyFull()) {
      measure();
    }
  }

  /** The bytes that the dataset may still grow by; negative if writes are refused. */
  public long free() {
    return heapBytes - memory.used();
  }

  /**
   * As {@link #free}, with a reserve for what goes on when writes are refused: a script in
   * progress, expiry times, and consumers that drain a stream.
   */
  public long freeReserve() {
    return free() + heapBytes / 16;
  }

  /** Whether the reserve was used up at the last measurement. */
  public boolean wasReserveUsed() {
    return measured > heapBytes + heapBytes / 16;
  }

  /** The part of the heap that the dataset did not use at the last measurement. */
  public long unusedHeap() {
    return heapBytes / 3 * 4 - measured;
  }

  private static boolean growsMemory(ServerClient client, Command command) {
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
    return !ENDS_TRANSACTION.contains(command.fullName()); // Queued commands use memory too.
  }

  private boolean isExempt() {
    return server.pause().isActive()
        || keys.isLoading()
        || (!keys.mayExpire() && (replicaIgnoresMaxmemory.value() || mustKeepAll.getAsBoolean()));
  }

  private boolean isOverLimit() {
    long limit = limit();
    return limit > 0 && memory.used() > limit;
  }

  /**
   * Evicts keys until memory is below the limit or the time budget is spent.
   *
   * @return false if memory is over the limit and no key can be evicted
   */
  private boolean evictToLimit() {
    if (isExempt() || !isOverLimit()) {
      return true;
    }
    if (policy == EvictionPolicy.NOEVICTION) {
      return false;
    }
    long start = server.clock().nanos();
    long budget = budgetNanos();
    boolean found = true;
    for (int count = 1; found && isOverLimit(); count++) {
      found = evictor.evictOne();
      if (count % KEYS_PER_TIME_CHECK == 0 && server.clock().nanos() - start > budget) {
        scheduleEviction();
        break;
      }
    }
    latency.add("eviction-cycle", server.clock().nanos() - start);
    blocking.serve();
    return found || !isOverLimit();
  }

  /** As Redis: 50 microseconds per step up to ten, then 15 percent more with each. */
  private long budgetNanos() {
    long steps = tenacity.value();
    if (steps <= 10) {
      return 50_000 * steps;
    }
    return steps < 100 ? (long) (500_000 * Math.pow(1.15, steps - 10.0)) : Long.MAX_VALUE;
  }

  private void scheduleEviction() {
    if (!scheduled && !isExempt() && isOverLimit() && policy != EvictionPolicy.NOEVICTION) {
      scheduled = true;
      server
          .scheduler()
          .after(
              1,
              () -> {
                scheduled = false;
                server.updateTime();
                evictToLimit();
              });
    }
  }
}
