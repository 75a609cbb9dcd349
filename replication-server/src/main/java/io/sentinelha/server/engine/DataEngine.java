package io.sentinelha.server.engine;

import io.sentinelha.resp.command.RenameSetting;
import io.sentinelha.resp.command.SubcommandHelp;
import io.sentinelha.resp.server.ClientSession;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.Dispatcher;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.ServerIdentity;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.resp.server.loop.ServerClock;
import io.sentinelha.resp.server.loop.TaskScheduler;
import io.sentinelha.server.keyspace.AccessClock;
import io.sentinelha.server.keyspace.BlockedClients;
import io.sentinelha.server.keyspace.ClientEviction;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.Databases;
import io.sentinelha.server.keyspace.Eviction;
import io.sentinelha.server.keyspace.KeyLifecycle;
import io.sentinelha.server.keyspace.KeyspaceEventsSetting;
import io.sentinelha.server.keyspace.KeyspaceNotifications;
import io.sentinelha.server.keyspace.MemoryAccounting;
import io.sentinelha.server.keyspace.Propagator;
import io.sentinelha.server.keyspace.ReadyKeys;
import io.sentinelha.server.keyspace.TrackingInvalidations;
import io.sentinelha.server.keyspace.Transactions;
import io.sentinelha.server.observe.DataStats;
import io.sentinelha.server.observe.InfoReplyBuilder;
import io.sentinelha.server.observe.ServerDiagnostics;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.arena.PagePool;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The single-threaded core of the data server: holds the databases and the services that commands
 * use. It performs no socket or file I/O.
 */
public final class DataEngine extends CommandServer {

  /** The Redis version that this server is compatible with and reports. */
  public static final String REDIS_VERSION = "7.0.15";

  private static final long CRON_EXPIRY_NANOS = 25_000_000;

  private final DataStats stats;
  private final EncodingLimits encodingLimits;
  private final InfoReplyBuilder info = new InfoReplyBuilder();
  private final KeyspaceNotifications notifications = new KeyspaceNotifications(pubSub());
  private final Propagator propagator = new Propagator();
  private final KeyLifecycle keys;
  private final BlockedClients blocking;
  private final Transactions transactions;
  private final ShutdownCoordinator shutdown;
  private final DataCommandExecutor executor = new DataCommandExecutor(this);
  private final ServerDiagnostics diagnostics;
  private final MemoryAccounting memory;
  private final Eviction eviction;
  private final ClientEviction clientEviction;
  private final TrackingInvalidations invalidations;

  private final Databases databases;

  // Filled by the DataCommandRegistry.
  final List<Runnable> onFlushAll = new ArrayList<>();
  final List<Consumer<Boolean>> roleListeners = new ArrayList<>();
  final Map<String, DataCommandHandler> debugHandlers = new HashMap<>();

  private boolean replica;
  private long changes;

  /**
   * Creates an empty engine. Call {@link #register} and {@link #open} before use.
   *
   * @param scheduler runs tasks on the engine's thread
   */
  public DataEngine(ServerClock clock, RandomGenerator random, TaskScheduler scheduler) {
    this(clock, random, scheduler, new DataStats());
  }

  private DataEngine(
      ServerClock clock, RandomGenerator random, TaskScheduler scheduler, DataStats stats) {
    super(clock, random, scheduler, stats);
    this.stats = stats;
    this.encodingLimits = new EncodingLimits(random);
    MemoryShares shares = MemoryShares.ofProcess();
    PagePool pages = new PagePool(shares.directPages(), shares.pagesAndOutput());
    this.databases = new Databases(pages, encodingLimits, random, registry());
    clients().onClose(this::releaseClient);
    registry().setting(new KeyspaceEventsSetting(notifications));
    registry().setting(new RenameSetting(commands()).fixed());
    diagnostics = new ServerDiagnostics(this, stats, registry());
    invalidations = new TrackingInvalidations(this, executor, registry());
    ReadyKeys ready = new ReadyKeys();
    keys =
        new KeyLifecycle(
            this, stats, executor, databases, propagator, notifications, invalidations, ready);
    blocking = new BlockedClients(this, executor, keys, ready);
    transactions = new Transactions(executor, keys);
    shutdown = new ShutdownCoordinator(pause(), executor, blocking);
    memory = new MemoryAccounting(this, databases, pages);
    eviction =
        new Eviction(
            this, executor, databases, keys, blocking, diagnostics.latency(), memory, registry());
    clientEviction = new ClientEviction(clients(), stats, eviction::limit, registry());
  }

  /** Adds all commands, with their settings and hooks, and any missing HELP. Call it once. */
  public void register(List<CommandFamily> families) {
    DataCommandRegistry registry = new DataCommandRegistry(this, registry());
    families.forEach(family -> family.register(registry));
    for (Command command : commands().all()) {
      String name = command.name().toUpperCase(Locale.ROOT);
      registry.common().offer(name + "|help", call -> SubcommandHelp.write(call, name));
    }
    complete();
  }

  private void releaseClient(ServerClient closed) {
    blocking.release(closed);
    transactions.discard(closed);
  }

  /**
   * Creates the databases and runs the start-up tasks. Call it after the settings are applied.
   *
   * @throws IllegalArgumentException with a message for the user if the settings prevent the start
   */
  @Override
  public void open() {
    databases.open();
    super.open();
  }

  @Override
  public ServerIdentity identity() {
    return new ServerIdentity(
        REDIS_VERSION, "standalone", Optional.of(replica ? "replica" : "master"));
  }

  @Override
  public Dispatcher dispatcher() {
    return executor;
  }

  @Override
  protected ClientSession newSession() {
    return new DataSession(databases.get(0));
  }

  @Override
  public boolean unblock(ServerClient client, @Nullable String error) {
    return blocking.unblock(client, error);
  }

  /** A half-closed connection counts as disconnected, so that its blocked command is released. */
  @Override
  public boolean answersHalfClosed() {
    return false;
  }

  /** The thresholds that select the encoding of collections. */
  public EncodingLimits encodingLimits() {
    return encodingLimits;
  }

  public InfoReplyBuilder info() {
    return info;
  }

  @Override
  public DataStats stats() {
    return stats;
  }

  public KeyspaceNotifications notifications() {
    return notifications;
  }

  public Propagator propagator() {
    return propagator;
  }

  public KeyLifecycle keys() {
    return keys;
  }

  public BlockedClients blocking() {
    return blocking;
  }

  public Transactions transactions() {
    return transactions;
  }

  public ShutdownCoordinator shutdown() {
    return shutdown;
  }

  public DataCommandExecutor executor() {
    return executor;
  }

  public ServerDiagnostics diagnostics() {
    return diagnostics;
  }

  public TrackingInvalidations invalidations() {
    return invalidations;
  }

  public MemoryAccounting memory() {
    return memory;
  }

  public Databases databases() {
    return databases;
  }

  public Eviction eviction() {
    return eviction;
  }

  /** Replaces the content of the databases with that of the given ones. */
  public void replace(List<Database> others) {
    for (Database other : others) {
      keys.swap(databases.get(other.index()), other);
      other.clear();
    }
    blocking.serve();
  }

  /** The estimated size of all data, in bytes. */
  public long usedMemory() {
    return memory.used() + memory.notCountedForEviction();
  }

  /** The number of changes not yet saved to the RDB file. */
  public long changes() {
    return changes;
  }

  /** Subtracts changes that a save has written to disk. */
  public void changesSaved(long count) {
    changes -= count;
  }

  void addChanges(long count) {
    changes += count;
  }

  public boolean isReplica() {
    return replica;
  }

  /** Sets the role and notifies the role listeners. Only a master deletes expired keys. */
  public void replica(boolean yes) {
    replica = yes;
    keys.mayExpire(!yes);
    roleListeners.forEach(listener -> listener.accept(yes));
  }

  @Override
  public boolean isInTransaction() {
    return executor.isInTransaction();
  }

  // --- LRU and LFU ---

  /** The LRU or LFU clock that records accesses to items. */
  public AccessClock accessClock() {
    return eviction.accessClock();
  }

  void recordAccess(Database db, Object item) {
    int before = Items.access(item);
    int after = accessClock().accessed(before, now());
    if (after != before) {
      db.keys().access(item, after);
    }
  }

  // --- Hooks and periodic work ---

  /** The handler of a DEBUG subcommand, or null if there is none. */
  public @Nullable DataCommandHandler debugHandler(String subcommand) {
    return debugHandlers.get(subcommand);
  }

  /** Runs the FLUSHALL listeners. */
  public void flushedAll() {
    onFlushAll.forEach(Runnable::run);
  }

  /** Periodic work; runs every 100 ms. */
  @Override
  public void cron() {
    updateTime();
    long before = clock().nanos();
    keys.runActiveExpiry(CRON_EXPIRY_NANOS);
    invalidations.send();
    blocking.serve();
    long took = clock().nanos() - before;
    stats.expiryNanos += took;
    diagnostics.latency().add("expire-cycle", took);
    diagnostics.cron();
    clientEviction.enforce();
    memory.cron();
    runCron();
  }
}
