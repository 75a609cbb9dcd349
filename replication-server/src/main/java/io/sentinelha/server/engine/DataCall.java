package io.sentinelha.server.engine;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.codec.OutgoingCommand;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.Eviction;
import io.sentinelha.server.keyspace.KeyLifecycle;
import io.sentinelha.server.keyspace.NotificationClass;
import io.sentinelha.server.keyspace.PropagationSink;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.LongString;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The context of one command execution: gives the handler its arguments, key lookups, change
 * notification and blocking. Instances are reused, so a handler must not keep one.
 *
 * <p>A write looks up the key, modifies it and calls {@link #changed}. The original request is then
 * propagated to the AOF and the replicas, unless the handler calls {@link #propagate}.
 *
 * <p>A handler does not check memory; {@link MemoryBudget} does. It should build a large result or
 * effect before it stores or removes a key, because it cannot be refused afterwards.
 */
public final class DataCall extends CommandCall {

  private record Sized(HeapEntry entry, long before, @Nullable Sized next) {}

  final CommandAttempt attempt = new CommandAttempt(this);
  private final CheckpointPolicy checkpoints = new CheckpointPolicy();
  private final DataEngine engine;

  /** The values that the command changes in place. */
  private @Nullable Sized sized;

  private Database db;
  private long dirty;
  private boolean rewritten;
  private boolean blocked;
  private boolean borrows;
  private boolean isResumed;

  /** The key that woke a blocked command; null on the first execution. */
  private byte @Nullable [] readyKey;

  DataCall(DataEngine engine, ServerClient client, Command command, Args args) {
    super(engine, client, command, args);
    this.engine = engine;
    this.db = DataSession.of(client).db();
  }

  /** Marks this execution as the retry of a blocked command, woken by the given key. */
  void readyKey(byte @Nullable [] key) {
    readyKey = key;
    isResumed = true;
  }

  @Override
  protected boolean isResumed() {
    return isResumed;
  }

  @Override
  protected void begin(ServerClient newClient, Command newCommand, Args newArgs) {
    super.begin(newClient, newCommand, newArgs);
    db = DataSession.of(newClient).db();
    dirty = 0;
    rewritten = false;
    blocked = false;
    borrows = false;
    checkpoints.reset();
  }

  public DataEngine engine() {
    return engine;
  }

  /** The database that the client had selected when the command began. */
  public Database db() {
    return db;
  }

  // --- Looking keys up ---

  /** Lets lookups reuse one buffer, so that a string is valid only until the next lookup. */
  public DataCall borrowing() {
    borrows = true;
    return this;
  }

  /** Looks up the key at an argument index for reading. Returns null if it does not exist. */
  public @Nullable Object read(int key) {
    Object item = inspect(key);
    if (item != null && !engine.eviction().policy().ignoresReads() && countsAsUse()) {
      engine.recordAccess(db, item);
    }
    return item;
  }

  /** Like {@link #read(int)}, but fails with WRONGTYPE if the value has another type. */
  public <V extends Value> @Nullable V read(int key, Class<V> type) {
    V value = cast(read(key), type);
    if (value != null && command().has(CommandFlag.WRITE)) {
      checkpoints.read(value);
    }
    return value;
  }

  /** Like {@link #read(int)}, but fails with WRONGTYPE if the value is not a string. */
  public @Nullable Object readString(int key) {
    return requireString(read(key));
  }

  /** Like {@link #peek}, but counts a keyspace hit or miss. */
  public @Nullable Object inspect(int key) {
    Object item = peek(key);
    if (item == null) {
      engine.stats().misses++;
      if (engine.notifications().isEnabled(NotificationClass.MISS)) {
        engine.notifications().send(NotificationClass.MISS, "keymiss", args().bytes(key), db);
      }
      return null;
    }
    engine.stats().hits++;
    return item;
  }

  /** Looks up the key at an argument index without updating its LRU/LFU data or statistics. */
  public @Nullable Object peek(int key) {
    Args args = args();
    return borrows
        ? engine.keys().borrow(db, args.buffer(), args.start(key), args.length(key))
        : engine.keys().find(db, args.buffer(), args.start(key), args.length(key));
  }

  /** Looks up a key in order to replace or remove it. Returns null if it does not exist. */
  public @Nullable Object find(int key) {
    Object item = peek(key);
    if (item != null && (countsAsUse() || engine.eviction().policy().ignoresReads())) {
      engine.recordAccess(db, item);
    }
    return item;
  }

  /** CLIENT NO-TOUCH also covers the client's scripts, but not TOUCH. */
  private boolean countsAsUse() {
    ServerClient caller = engine.executor().running();
    return caller == null || !caller.isNoTouch() || command().name().equals("touch");
  }

  /** Like {@link #find(int)}, but fails with WRONGTYPE if the value has another type. */
  public <V extends Value> @Nullable V find(int key, Class<V> type) {
    return cast(find(key), type);
  }

  /** Like {@link #find}, but fails with WRONGTYPE if the value is not a string. */
  public @Nullable Object findString(int key) {
    return requireString(find(key));
  }

  private static @Nullable Object requireString(@Nullable Object item) {
    if (item != null && !Items.isString(item)) {
      throw CommandError.WRONG_TYPE;
    }
    return item;
  }

  /**
   * Looks up a value in order to modify it in place. Returns null if the key does not exist, and
   * fails with WRONGTYPE if the value has another type.
   */
  public <V extends Value> @Nullable V write(int key, Class<V> type) {
    Object item = find(key);
    V value = cast(item, type);
    if (item instanceof HeapEntry entry) {
      if (needsCheckpoint(entry.value())) {
        attempt.uninterrupted(db.keys()::touch);
        if (measure(entry)) {
          attempt.checkpoint(entry);
        }
      } else {
        attempt.commit();
        db.keys().touch();
        measure(entry);
      }
    }
    return value;
  }

  /**
   * Declares, before {@link #write}, the most elements that the command will return, record or
   * propagate. This is optional: it spares a small command the checkpoint of a large value.
   */
  public DataCall limitedTo(long elements) {
    checkpoints.bound(elements);
    return this;
  }

  private boolean needsCheckpoint(Value value) {
    Eviction limits = engine.eviction();
    return attempt.hasCheckpoints()
        || (sized == null
            && checkpoints.isNeeded(
                command(), args(), value, limits.unusedHeap(), limits.wasReserveUsed())
            && attempt.isRefusable()
            && !engine.executor().budget.isReplaying());
  }

  /** Writes into the long string that was just looked up, filling any gap with zeros. */
  public void writeString(HeapEntry entry, int at, Slice text) {
    LongString string = (LongString) entry.value();
    engine.executor().budget.beforeGrowth(attempt, (long) at + text.length() - string.memory());
    db.keys().touch();
    measure(entry);
    string.write(at, text); // It allocates before it changes anything.
    attempt.commit();
  }

  /** Changes the encoding of the value that was just looked up, but not its content. */
  public void reencode(HeapEntry entry, Runnable conversion) {
    attempt.uninterrupted(db.keys()::touch);
    measure(entry);
    attempt.uninterrupted(conversion);
  }

  /** Records a value's size before modification, and returns whether that is its first one. */
  private boolean measure(HeapEntry entry) {
    for (Sized each = sized; each != null; each = each.next()) {
      if (each.entry() == entry) {
        return false;
      }
    }
    sized = new Sized(entry, Items.memory(entry), sized);
    return true;
  }

  private static <V extends Value> @Nullable V cast(@Nullable Object item, Class<V> type) {
    if (item == null) {
      return null;
    }
    if (item instanceof HeapEntry entry && type.isInstance(entry.value())) {
      return type.cast(entry.value());
    }
    throw CommandError.WRONG_TYPE;
  }

  // --- Changing keys ---

  /** Adds a key that {@link #write} did not find. The value may still be filled afterwards. */
  public void add(int key, Value value) {
    db.find(args().buffer(), args().start(key), args().length(key));
    HeapEntry entry = new HeapEntry(args().bytes(key), value, Items.NEVER);
    put(null, entry);
    measure(entry);
  }

  /** Returns what {@link #write} found. If that is null, adds the key with an empty collection. */
  public <V extends Value> V orCreate(
      int key, @Nullable V found, Function<EncodingLimits, V> empty) {
    if (found != null) {
      return found;
    }
    V value = empty.apply(engine.encodingLimits());
    add(key, value);
    return value;
  }

  /** Stores an item in place of {@code old}, the result of the preceding {@link #find}. */
  public void put(@Nullable Object old, Object item) {
    // Keep the LRU/LFU data: a write counts as a use of the same key.
    Items.access(item, old == null ? engine.accessClock().initial(now()) : Items.access(old));
    engine.keys().put(db, old, item);
  }

  /** Stores a value under a key, replacing any existing value. */
  public void store(int key, Value value) {
    put(find(key), new HeapEntry(args().bytes(key), value, Items.NEVER));
  }

  /** Stores the argument at index {@code text} in place of {@code old}. */
  public void putString(int key, @Nullable Object old, int text, long expireAt) {
    putString(key, old, args().buffer(), args().start(text), args().length(text), expireAt, false);
  }

  /** Stores a string in place of {@code old}, the result of the preceding {@link #find}. */
  public void putString(
      int key,
      @Nullable Object old,
      byte[] text,
      int from,
      int length,
      long expireAt,
      boolean raw) {
    if (old instanceof HeapEntry entry
        && KeyLifecycle.overwrite(db, entry, text, from, length, expireAt)) {
      put(old, old);
      return;
    }
    put(
        old,
        Items.string(
            args().buffer(),
            args().start(key),
            args().length(key),
            text,
            from,
            length,
            expireAt,
            raw,
            engine.keys().writeBuffers));
  }

  /** Removes a key if it exists. */
  public void remove(int key) {
    Object item = db.find(args().buffer(), args().start(key), args().length(key));
    if (item != null) {
      engine.keys().remove(db, args().bytes(key));
    }
  }

  /** Removes a key that exists, and records that change. */
  public void delete(int key) {
    remove(key);
    changed(key, NotificationClass.GENERIC, "del");
  }

  /** Records a change to a key: notifies watchers and subscribers, and enables propagation. */
  public void changed(int key, NotificationClass kind, String event) {
    changed();
    if (engine.keys().isWatched(db)) {
      touched(key);
    }
    notify(key, kind, event);
  }

  /** Records a change that concerns no key, or whose watchers have already been notified. */
  public void changed() {
    dirty++;
    if (!attempt.hasCheckpoints()) {
      attempt.commit();
    }
  }

  void forgetChanges() {
    dirty = 0;
  }

  /** Like {@link #changed()}, but counts and propagates now, because the command saves next. */
  public void changedBeforeSave() {
    engine.addChanges(1);
    rewritten = true;
    engine.propagator().append(db.index(), args());
  }

  /** Like {@link #changed(int, NotificationClass, String)}, but counts several changes. */
  public void changed(int key, NotificationClass kind, String event, long changes) {
    dirty += changes - 1;
    changed(key, kind, event);
  }

  /** Notifies the watchers of a key as if it had changed. */
  public void touched(int key) {
    attempt.announce(() -> engine.keys().changed(db, args().bytes(key)));
  }

  /** Publishes a keyspace event if its class is enabled. */
  public void notify(int key, NotificationClass kind, String event) {
    if (engine.notifications().isEnabled(kind)) {
      attempt.announce(() -> engine.notifications().send(kind, event, args().bytes(key), db));
    }
  }

  // --- Propagation to the AOF and replicas ---

  /**
   * Propagates this command instead of the original request. May be called repeatedly.
   *
   * @param instead as for {@link OutgoingCommand#of}
   */
  public void propagate(Object... instead) {
    rewritten = true;
    if (engine.propagator().isActive()) {
      OutgoingCommand effect = OutgoingCommand.of(instead);
      engine.executor().budget.beforeEffect(attempt, effect);
      engine.propagator().append(db.index(), effect);
    }
  }

  /** Propagates the original request without selecting a database, as PUBLISH needs. */
  public void propagateAlways() {
    rewritten = true;
    engine.propagator().append(PropagationSink.NO_DATABASE, args());
  }

  /** Suppresses propagation of the original request. */
  public void doNotPropagate() {
    rewritten = true;
  }

  boolean propagatesOriginal() {
    return dirty > 0 && !rewritten;
  }

  long dirty() {
    return dirty;
  }

  void updateMemoryUsage() {
    for (; sized != null; sized = sized.next()) {
      db.keys().modified(sized.entry(), sized.before());
    }
    db.keys().packOldest();
  }

  // --- Blocking ---

  /** Whether this is the retry of a blocked command, one of whose keys has become ready. */
  public boolean isRetry() {
    return readyKey != null;
  }

  /** Whether the command may use this key. A retry may use only the key that woke it. */
  public boolean mayUseKey(int key) {
    return readyKey == null || Slice.of(readyKey).sameAs(args().slice(key));
  }

  /** Whether the command may block: not in a transaction, nor when it is being replayed. */
  public boolean mayBlock() {
    return !engine.isInTransaction() && !LinkRole.isReplaying(client());
  }

  /** Replaces the arguments with those to use when the blocked command is retried. */
  public void retryWith(Args other) {
    args(other);
  }

  /** Blocks the client without a reply. See {@code Blocking.block}. */
  public void block(
      List<Bytes> keys,
      @Nullable ValueType type,
      boolean gone,
      long millis,
      Consumer<ReplyBuffer> onTimeout) {
    if (!keys.isEmpty() && !client().isBlocked()) {
      engine.eviction().requireRoomToBlock();
    }
    blocked = true;
    engine.blocking().block(this, keys, type, gone, millis, onTimeout);
  }

  boolean isBlocked() {
    return blocked;
  }
}
