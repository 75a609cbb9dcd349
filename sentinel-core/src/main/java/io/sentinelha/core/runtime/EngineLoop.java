package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.Engine;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that owns the engine. Everybody else posts events; effects are carried out here, in
 * order. Before anything is told, a view is published for readers, and otherwise ten times a
 * second, or less often where much is watched.
 */
final class EngineLoop {

  private static final Logger log = LoggerFactory.getLogger(EngineLoop.class);
  private static final int BATCH = 1_000;
  private static final long VIEW_PERIOD_MILLIS = 100;
  private static final long LONGEST_VIEW_PERIOD_MILLIS = 1_000;
  private static final long VIEW_RESTS = 100;
  private static final long LATE_MILLIS = 2_000;

  /**
   * Between two batches news is gathered for a moment, the longer the more is watched: waking up
   * for each answer, here and in the threads of the connections, costs more than dealing with it.
   */
  private static final long GATHERING_NANOS_FOR_EACH = 10_000;

  private static final long LONGEST_GATHERING_NANOS = 20_000_000;
  private static final long SHORTEST_REST_NANOS = 500_000;

  /** Effects of a long batch do not wait for its end, but for as long as some views take. */
  private static final long SHORTEST_HOLD_NANOS = 1_000_000;

  private static final long VIEWS_PER_HOLD = 5;

  /** How often it is found out how far everything has been heard. */
  private static final long SOUNDING_PERIOD_MILLIS = 90;

  /** How the engine takes a step: by itself, or with somebody looking on. */
  @FunctionalInterface
  interface Stepper {
    List<Effect> step(long now, Event event);
  }

  private final Engine engine;
  private final Stepper stepper;
  private final MonotonicClock clock;
  private final Consumer<Effect> performer;
  private final Consumer<Runnable> sounder;
  private final Consumer<Throwable> onFatal;
  private final SupervisorObserver observer;
  private final LinkedBlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Thread thread;

  private volatile SupervisorView view;
  private volatile boolean stopped;
  private volatile long viewedAt;

  /** Whether somebody waits for what the engine does about an event that waits. */
  private volatile boolean isAwaited;

  // Of the engine's thread.
  private final List<Effect> held = new ArrayList<>();
  private long viewPeriod = VIEW_PERIOD_MILLIS;
  private long longestHold = SHORTEST_HOLD_NANOS;
  private long soundedAt;
  private boolean isSounding;
  private long tookAt = System.nanoTime();

  /**
   * @param sounder takes a way through everything that news comes through, and calls back
   */
  EngineLoop(
      Engine engine,
      Stepper stepper,
      MonotonicClock clock,
      Consumer<Effect> performer,
      Consumer<Runnable> sounder,
      Consumer<Throwable> onFatal,
      SupervisorObserver observer) {
    this.observer = observer;
    this.engine = engine;
    this.stepper = stepper;
    this.clock = clock;
    this.performer = performer;
    this.sounder = sounder;
    this.onFatal = onFatal;
    this.view = engine.view();
    this.thread = new Thread(this::run, "engine");
  }

  void start() {
    thread.start();
  }

  /** From any thread; returns at once. */
  void post(Event event) {
    events.add(event);
    if (!canWait(event)) {
      isAwaited = true;
      LockSupport.unpark(thread);
    }
  }

  /** Does something on the engine's thread, between two steps; from any thread. */
  void execute(Runnable task) {
    tasks.add(task);
    post(new Event.Tick());
  }

  /** Lets the engine take a step at once. For tasks only. */
  void feed(Event event) {
    held.addAll(stepper.step(clock.millis(), event));
  }

  /** What comes all the time and mostly says that nothing happened. */
  private static boolean canWait(Event event) {
    return event instanceof Event.PingAnswered
        || event instanceof Event.HelloHeard
        || event instanceof Event.HelloAnswered
        || event instanceof Event.InfoAnswered
        || event instanceof Event.Heard;
  }

  /** The last view published. */
  SupervisorView view() {
    return view;
  }

  private void run() {
    post(new Event.Heard(clock.millis())); // Until now nobody has said anything.
    try {
      List<Event> batch = new ArrayList<>(BATCH);
      while (!stopped) {
        sound();
        await(batch);
        tookAt = System.nanoTime();
        take(batch);
        observer.onBatch(batch.size(), System.nanoTime() - tookAt);
        batch.clear();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // Told to stop.
    } catch (RuntimeException | AssertionError e) {
      // A state that cannot be: going on could break a promise, so this process ends here.
      log.atError().setCause(e).log("the engine found itself in an impossible state");
      onFatal.accept(e);
    }
  }

  private void await(List<Event> batch) throws InterruptedException {
    gather();
    long wait = engine.nextWake() - clock.millis();
    Event first = wait > 0 ? events.poll(wait, TimeUnit.MILLISECONDS) : events.poll();
    batch.add(first == null ? new Event.Tick() : first);
    events.drainTo(batch, BATCH - 1);
  }

  /** Rests for the remainder of the moment; what comes after a longer silence finds it over. */
  private void gather() {
    long moment =
        Math.min(LONGEST_GATHERING_NANOS, GATHERING_NANOS_FOR_EACH * view.primaries().size());
    long rest = tookAt + moment - System.nanoTime();
    while (rest > SHORTEST_REST_NANOS && !isAwaited && !stopped) {
      LockSupport.parkNanos(rest);
      rest = tookAt + moment - System.nanoTime();
    }
    isAwaited = false;
  }

  /**
   * All that waited together happens at one moment. If time passed between them, a node could be
   * found silent whose answer waits behind other news on a busy machine.
   */
  private void take(List<Event> batch) {
    long now = clock.millis();
    long heldSince = System.nanoTime();
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
    for (Event event : batch) {
      isSounding &= !(event instanceof Event.Heard);
      held.addAll(stepper.step(now, event));
      if (!held.isEmpty() && System.nanoTime() - heldSince > longestHold) {
        perform();
        heldSince = System.nanoTime();
      }
    }
    perform();
    if (clock.millis() - viewedAt >= viewPeriod) {
      publish();
    }
  }

  private void perform() {
    if (held.stream().anyMatch(EngineLoop::isDecision)) {
      publish(); // What is told must already be readable.
    }
    held.forEach(performer);
    held.clear();
  }

  /**
   * Sends a question after everything that was said so far. When it comes back, all that others had
   * answered by then has been taken in; as long as it does not, their silence proves nothing.
   */
  private void sound() {
    long now = clock.millis();
    if (!isSounding && now - soundedAt >= SOUNDING_PERIOD_MILLIS) {
      isSounding = true;
      soundedAt = now;
      sounder.accept(() -> post(new Event.Heard(now)));
    }
  }

  private static boolean isDecision(Effect effect) {
    return effect instanceof Effect.Announce
        || effect instanceof Effect.Answer
        || effect instanceof Effect.Exit;
  }

  private void publish() {
    long start = System.nanoTime();
    view = engine.view();
    viewedAt = clock.millis();
    // Where a thousand primaries are watched, making views would be a good part of the work.
    long cost = System.nanoTime() - start;
    long rest = TimeUnit.NANOSECONDS.toMillis(VIEW_RESTS * cost);
    viewPeriod = Math.max(VIEW_PERIOD_MILLIS, Math.min(LONGEST_VIEW_PERIOD_MILLIS, rest));
    longestHold = Math.max(SHORTEST_HOLD_NANOS, VIEWS_PER_HOLD * cost);
  }

  void stop() throws InterruptedException {
    stopped = true;
    thread.interrupt();
    thread.join(500);
  }

  /** Whether the engine runs and has had its turn lately. */
  boolean isAlive() {
    return thread.isAlive() && clock.millis() - viewedAt < LATE_MILLIS;
  }
}
