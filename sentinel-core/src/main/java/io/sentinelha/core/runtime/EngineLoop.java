package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The engine thread: takes the events that other threads post, and carries out the effects in
 * order, but starts saves first. It publishes a view for readers before each announcement or reply,
 * on request, and otherwise every 100 ms, or less often with many masters.
 */
final class EngineLoop {

  private static final Logger log = LoggerFactory.getLogger(EngineLoop.class);
  private static final int BATCH = 1_000;

  /**
   * Beyond this many queued events, hellos are dropped; their senders repeat them. Every other
   * event answers a request, of which each connection has a limited number.
   */
  static final int MAX_QUEUED_HELLOS = 100_000;

  private static final long VIEW_PERIOD_MILLIS = 100;
  private static final long LONGEST_VIEW_PERIOD_MILLIS = 1_000;
  private static final long VIEW_PERIOD_MILLIS_PER_MASTER = 5;
  private static final long VIEW_COST_FACTOR = 100;
  private static final long LATE_MILLIS = 2_000;

  /**
   * The batching delay per monitored master. Waking up for each reply, here and in the I/O threads,
   * costs more than handling it.
   */
  private static final long BATCH_DELAY_NANOS_PER_MASTER = 50_000;

  private static final long MAX_BATCH_DELAY_NANOS = 20_000_000;
  private static final long SHORTEST_REST_NANOS = 500_000;

  /** After a save, a failover may be waiting for routine replies, so they are not batched. */
  private static final long UNBATCHED_NANOS = 100_000_000;

  /** Within a long batch, effects are held for at most the time that a few views take to build. */
  private static final long SHORTEST_HOLD_NANOS = 1_000_000;

  private static final long VIEWS_PER_HOLD = 5;

  /** How often an I/O barrier is sent through the links. */
  private static final long BARRIER_PERIOD_MILLIS = 90;

  /** Runs one step of the engine, with or without the recorder. */
  @FunctionalInterface
  interface Stepper {
    List<Effect> step(long now, Event event);
  }

  private final SupervisorEngine engine;
  private final Stepper stepper;
  private final LongSupplier clock;
  private final Consumer<Effect> performer;
  private final Consumer<Runnable> ioBarrier;
  private final Consumer<Throwable> onFatal;
  private final SupervisorObserver observer;
  private final LinkedBlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Thread thread;

  private volatile TimedView published;
  private volatile boolean stopped;
  private volatile boolean isViewAwaited;

  /** Whether an urgent event is queued, which ends the batching delay. */
  private volatile boolean isUrgent;

  // Used only by the engine thread.
  private final List<Effect> held = new ArrayList<>();
  private long viewPeriod = VIEW_PERIOD_MILLIS;
  private long longestHold = SHORTEST_HOLD_NANOS;
  private long barrierSentAt;
  private boolean isBarrierPending;

  /**
   * Whether a save has ended since the last view. Once a leader can learn that a replica set is
   * saved here, no proxy may get the former one.
   */
  private boolean hasUnpublishedSave;

  private long tookAt = System.nanoTime();
  private long savedAt = tookAt - UNBATCHED_NANOS;

  /**
   * @param ioBarrier the I/O barrier: calls back once all pending network I/O has been processed
   */
  EngineLoop(
      SupervisorEngine engine,
      Stepper stepper,
      LongSupplier clock,
      Consumer<Effect> performer,
      Consumer<Runnable> ioBarrier,
      Consumer<Throwable> onFatal,
      SupervisorObserver observer) {
    this.observer = observer;
    this.engine = engine;
    this.stepper = stepper;
    this.clock = clock;
    this.performer = performer;
    this.ioBarrier = ioBarrier;
    this.onFatal = onFatal;
    this.published = new TimedView(engine.view(), clock.getAsLong());
    this.thread = new Thread(this::run, "engine");
  }

  void start() {
    thread.start();
  }

  /** Thread-safe; never blocks. */
  void post(Event event) {
    boolean isHello =
        event instanceof Event.HelloHeard
            || event instanceof Event.HelloTold
            || event instanceof Event.PrimaryLeaves;
    if (isHello && events.size() >= MAX_QUEUED_HELLOS) {
      return;
    }
    events.add(event);
    if (!canWait(event)) {
      isUrgent = true;
      LockSupport.unpark(thread);
    }
  }

  /** Queues a task to run on the engine thread between two steps. Thread-safe. */
  void execute(Runnable task) {
    tasks.add(task);
    post(new Event.Tick());
  }

  /** Runs a step at once. Only for tasks on the engine thread. */
  void feed(Event event) {
    held.addAll(stepper.step(clock.getAsLong(), event));
  }

  /** Routine events, which may wait for the next batch. */
  private static boolean canWait(Event event) {
    return event instanceof Event.PingAnswered
        || event instanceof Event.HelloHeard
        || event instanceof Event.HelloAnswered
        || event instanceof Event.HelloRequested
        || event instanceof Event.InfoAnswered
        || event instanceof Event.Heard;
  }

  SupervisorView view() {
    return published.view();
  }

  TimedView published() {
    return published;
  }

  /** Publishes a view after the next batch, for a reader that waits. Thread-safe. */
  void requestView() {
    isViewAwaited = true;
    post(new Event.Tick());
  }

  private void run() {
    post(new Event.Heard(clock.getAsLong())); // No reply can be pending yet.
    try {
      List<Event> batch = new ArrayList<>(BATCH);
      while (!stopped) {
        sendBarrier();
        await(batch);
        tookAt = System.nanoTime();
        process(batch);
        observer.onBatch(batch.size(), System.nanoTime() - tookAt);
        batch.clear();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | AssertionError e) {
      // An invariant is broken. Continuing could violate a guarantee, so the process exits.
      log.atError().setCause(e).log("internal error in the engine; the supervisor exits");
      onFatal.accept(e);
    }
  }

  private void await(List<Event> batch) throws InterruptedException {
    delayBatch();
    long wait = engine.nextWake() - clock.getAsLong();
    Event first = wait > 0 ? events.poll(wait, TimeUnit.MILLISECONDS) : events.poll();
    batch.add(first == null ? new Event.Tick() : first);
    events.drainTo(batch, BATCH - 1);
  }

  /** Waits for the rest of the batching delay, counted from the start of the last batch. */
  private void delayBatch() {
    int masters = tookAt - savedAt < UNBATCHED_NANOS ? 0 : view().primaries().size();
    long moment = Math.min(MAX_BATCH_DELAY_NANOS, BATCH_DELAY_NANOS_PER_MASTER * masters);
    long rest = tookAt + moment - System.nanoTime();
    while (rest > SHORTEST_REST_NANOS && !isUrgent && !stopped) {
      LockSupport.parkNanos(rest);
      rest = tookAt + moment - System.nanoTime();
    }
    isUrgent = false;
  }

  /**
   * Gives all events of a batch the same timestamp. Otherwise, on a busy machine, a node could time
   * out while its reply is still in the queue.
   */
  private void process(List<Event> batch) {
    long now = clock.getAsLong();
    long heldSince = System.nanoTime();
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
    for (Event event : batch) {
      isBarrierPending &= !(event instanceof Event.Heard);
      savedAt = event instanceof Event.Saved ? tookAt : savedAt;
      hasUnpublishedSave |= event instanceof Event.Saved;
      held.addAll(stepper.step(now, event));
      if (!held.isEmpty() && System.nanoTime() - heldSince > longestHold) {
        perform();
        heldSince = System.nanoTime();
      }
    }
    perform();
    if (isViewAwaited || clock.getAsLong() - published.at() >= viewPeriod) {
      publish();
    }
  }

  private void perform() {
    if (!held.contains(Effect.Exit.SIMULATED_CRASH)) {
      // The disk works while the view is built and the events are logged.
      held.stream().filter(Effect.Save.class::isInstance).forEach(performer);
      held.removeIf(Effect.Save.class::isInstance);
    }
    if (hasUnpublishedSave || held.stream().anyMatch(EngineLoop::isDecision)) {
      publish(); // A client that reacts to the effect must see the new state.
    }
    held.forEach(performer);
    held.clear();
  }

  /**
   * Sends an I/O barrier. When it returns, the engine has all replies that had arrived by then;
   * until it does, a node's silence may be caused by local lag.
   */
  private void sendBarrier() {
    long now = clock.getAsLong();
    if (!isBarrierPending && now - barrierSentAt >= BARRIER_PERIOD_MILLIS) {
      isBarrierPending = true;
      barrierSentAt = now;
      ioBarrier.accept(() -> post(new Event.Heard(now)));
    }
  }

  private static boolean isDecision(Effect effect) {
    return effect instanceof Effect.Announce
        || effect instanceof Effect.Answer
        || effect instanceof Effect.Exit;
  }

  private void publish() {
    long start = System.nanoTime();
    isViewAwaited = false;
    hasUnpublishedSave = false;
    long at = clock.getAsLong();
    published = new TimedView(engine.view(), at);
    // With many masters, building views at the full rate would dominate the work.
    long cost = System.nanoTime() - start;
    long rest =
        Math.max(
            VIEW_PERIOD_MILLIS_PER_MASTER * view().primaries().size(),
            TimeUnit.NANOSECONDS.toMillis(VIEW_COST_FACTOR * cost));
    viewPeriod = Math.max(VIEW_PERIOD_MILLIS, Math.min(LONGEST_VIEW_PERIOD_MILLIS, rest));
    longestHold = Math.max(SHORTEST_HOLD_NANOS, VIEWS_PER_HOLD * cost);
  }

  /** The wait has a timeout, because the engine thread may be in the owner's exit handler. */
  void stop() {
    stopped = true;
    thread.interrupt();
    try {
      thread.join(500);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether the thread is running and has recently published a view. */
  boolean isAlive() {
    return thread.isAlive() && clock.getAsLong() - published.at() < LATE_MILLIS;
  }
}
