package io.sentinelha.server.engine;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.command.RenameSetting;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.Dispatcher;
import io.sentinelha.resp.server.Identity;
import io.sentinelha.resp.server.Session;
import io.sentinelha.resp.server.loop.Clock;
import io.sentinelha.resp.server.loop.Scheduler;
import io.sentinelha.server.keyspace.AccessClock;
import io.sentinelha.server.keyspace.Blocking;
import io.sentinelha.server.keyspace.ClientEviction;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.Databases;
import io.sentinelha.server.keyspace.EventsSetting;
import io.sentinelha.server.keyspace.Eviction;
import io.sentinelha.server.keyspace.Invalidations;
import io.sentinelha.server.keyspace.Keys;
import io.sentinelha.server.keyspace.Memory;
import io.sentinelha.server.keyspace.Notifications;
import io.sentinelha.server.keyspace.Propagator;
import io.sentinelha.server.keyspace.ReadyKeys;
import io.sentinelha.server.keyspace.Transactions;
import io.sentinelha.server.observe.DataStats;
import io.sentinelha.server.observe.Info;
import io.sentinelha.server.observe.Observation;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.arena.Pages;
import io.sentinelha.server.store.collection.Forms;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The single-threaded core of the data server: holds the databases and the services that commands
 * use. It performs no socket or file I/O.
 */
public final class Engine extends CommandServer {

  /** The Redis version that this server is compatible with and reports. */
  public static final String REDIS_VERSION = "7.0.15";

  private static final long CRON_EXPIRY_NANOS = 25_000_000;

  private final DataStats stats;
  private final Forms forms;
  private final Info info = new Info();
  private final Notifications notifications = new Notifications(pubSub());
  private final Propagator propagator = new Propagator();
  private final Keys keys;
  private final Blocking blocking;
  private final Transactions transactions;
  private final Ending ending = new Ending(this);
  private final Executor executor = new Executor(this);
  private final Observation observed;
  private final Memory memory;
  private final Eviction eviction;
  private final ClientEviction clientEviction;
  private final Invalidations invalidations;

  private final Databases databases;

  // Filled by the Registry.
  final List<Runnable> onFlushAll = new ArrayList<>();
  final List<Consumer<Boolean>> roleListeners = new ArrayList<>();
  final List<EndStep> endSteps = new ArrayList<>();
  final Map<String, Handler> debuggers = new HashMap<>();

  private IntConsumer end = status -> {};
  private boolean replica;
  private long changes;

  /**
   * Creates an empty engine. Call {@link #open} before use.
   *
   * @param scheduler runs tasks on the engine's thread
   */
  public Engine(
      Clock clock, RandomGenerator random, Scheduler scheduler, List<CommandFamily> families) {
    this(clock, random, scheduler, families, new DataStats());
  }

  private Engine(
      Clock clock,
      RandomGenerator random,
      Scheduler scheduler,
      List<CommandFamily> families,
      DataStats stats) {
    super(clock, random, scheduler, stats);
    this.stats = stats;
    this.forms = new Forms(random);
    Pages pages = new Pages();
    this.databases = new Databases(pages, forms, random);
    clients().onClose(this::forget);
    Registry registry = new Registry(this, registry());
    databases.register(registry());
    registry.setting(new EventsSetting(notifications));
    registry.setting(new RenameSetting(commands()).fixed());
    observed = new Observation(this, stats, registry());
    invalidations = new Invalidations(this, executor, registry());
    ReadyKeys ready = new ReadyKeys();
    keys =
        new Keys(this, stats, executor, databases, propagator, notifications, invalidations, ready);
    blocking = new Blocking(this, executor, keys, ready);
    transactions = new Transactions(executor, keys);
    memory = new Memory(this, databases, pages);
    eviction =
        new Eviction(
            this, executor, databases, keys, blocking, observed.latency(), memory, registry());
    clientEviction = new ClientEviction(clients(), stats, eviction::limit, registry());
    families.forEach(family -> family.register(registry));
    complete();
  }

  private void forget(Client gone) {
    blocking.release(gone);
    transactions.discard(gone);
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
  public Identity identity() {
    return new Identity(REDIS_VERSION, "standalone", Optional.of(replica ? "replica" : "master"));
  }

  @Override
  public Dispatcher dispatcher() {
    return executor;
  }

  @Override
  protected Session newSession() {
    return new DataSession(databases.get(0));
  }

  @Override
  public boolean unblock(Client client, @Nullable String error) {
    return blocking.unblock(client, error);
  }

  /** A half-closed connection counts as disconnected, so that its blocked command is released. */
  @Override
  public boolean answersHalfClosed() {
    return false;
  }

  /** Sets the callback that receives the exit status and stops the server. */
  public void onEnd(IntConsumer owner) {
    end = owner;
  }

  /**
   * Requests a shutdown, which may first wait for replicas.
   *
   * @return the error that prevents it, or null if it is complete or pending
   */
  public @Nullable CommandError end(EndStep.Wish wish) {
    return ending.request(wish);
  }

  @Nullable CommandError endNow(EndStep.Wish wish) {
    for (EndStep step : endSteps) {
      CommandError refusal = step.beforeEnd(wish);
      if (refusal != null && !wish.force()) {
        return refusal;
      }
    }
    pause().hold(this); // A write after the final save would be acknowledged and then lost.
    end.accept(0);
    return null;
  }

  /** Stops the server with exit status 1 after a fatal error. */
  public void fail() {
    end.accept(1);
  }

  /** The thresholds that select the encoding of collections. */
  public Forms forms() {
    return forms;
  }

  public Info info() {
    return info;
  }

  @Override
  public DataStats stats() {
    return stats;
  }

  public Notifications notifications() {
    return notifications;
  }

  public Propagator propagator() {
    return propagator;
  }

  public Keys keys() {
    return keys;
  }

  public Blocking blocking() {
    return blocking;
  }

  public Transactions transactions() {
    return transactions;
  }

  public Ending ending() {
    return ending;
  }

  public Executor executor() {
    return executor;
  }

  public Observation observed() {
    return observed;
  }

  public Invalidations invalidations() {
    return invalidations;
  }

  public Memory memory() {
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
    return memory.used();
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

  /** Whether this server is a replica. */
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

  void used(Database db, Object item) {
    int before = Items.access(item);
    int after = accessClock().used(before, now());
    if (after != before) {
      db.keys().access(item, after);
    }
  }

  // --- Hooks and periodic work ---

  /** The handler of a DEBUG subcommand, or null if there is none. */
  public @Nullable Handler debugger(String lowerCaseWord) {
    return debuggers.get(lowerCaseWord);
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
    keys.expireSome(CRON_EXPIRY_NANOS);
    invalidations.send();
    blocking.serve();
    long took = clock().nanos() - before;
    stats.expiryNanos += took;
    observed.latency().add("expire-cycle", took);
    observed.cron();
    clientEviction.enforce();
    memory.cron();
    runCron();
  }
}
