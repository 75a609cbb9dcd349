package io.sentinelha.core.sim;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The base class of simulated supervisors, both this product's and Redis Sentinel. It provides
 * network access, a clock that can drift or jump, and a disk that can be slow or fail.
 */
public abstract class SimulatedSentinel extends SimulatedHost {

  public final List<Notice> notices = new ArrayList<>();
  private BiConsumer<SimulatedSentinel, Notice> listener = (who, notice) -> {};

  // The local clock.
  private long clockFrom;
  private boolean wasClockSetBack;
  private long clockBeforeJumps;
  private long clockBase;
  private int clockDrift;

  private boolean diskFails;
  private int diskSpread;
  private long diskDelay;

  protected SimulatedSentinel(SimulationRun world, String name, Endpoint address) {
    super(world, name, address);
    this.clockFrom = world.scheduler.now();
    this.clockBase = clockFrom;
  }

  public abstract String runId();

  /** Starts monitoring for the first time. */
  public abstract void begin();

  /** The master address that it gives to clients; empty if it does not know the name. */
  public abstract Optional<Endpoint> addressOf(String masterName);

  public abstract boolean isFailingOver(String masterName);

  /** The number of other supervisors that it knows for a master. */
  public abstract int peersOf(String masterName);

  /** The number of replicas that it knows for a master. */
  public abstract int replicasOf(String masterName);

  /** Its persisted election state for a master. */
  public abstract PersistedElectionState persistedState(String masterName);

  /** Handles an event on one of its outgoing connections. */
  protected abstract void onEvent(SimulatedConnection connection, Event event);

  /**
   * The election state on disk, which survives a crash.
   *
   * @param voters the number of known supervisors of the master, including this one
   */
  public record PersistedElectionState(
      long currentEpoch, long leaderEpoch, long configEpoch, Endpoint address, int voters) {}

  // The clock.

  /** The current time on this host's clock. */
  public final long localNow() {
    long passed = world.scheduler.now() - clockFrom;
    return clockBase + passed + passed * clockDrift / 1_000;
  }

  /** The simulated time until the local clock reaches {@code moment}. */
  protected final long untilLocal(long moment) {
    long left = Math.max(0, moment - localNow());
    return clockDrift == 0 ? left : Math.max(1, left * 1_000 / (1_000 + clockDrift));
  }

  /** Steps the clock. After a backward step, a monotonic reader sees it stand still. */
  public final void jumpClock(long millis) {
    world.journal.note(this, "clock jumps by " + millis + " ms");
    clockBeforeJumps = monotonicNow();
    clockBase = localNow() + millis;
    clockFrom = world.scheduler.now();
    wasClockSetBack |= millis < 0;
  }

  /** The time of a reader that never goes back, such as the engine. */
  public final long monotonicNow() {
    return Math.max(clockBeforeJumps, localNow());
  }

  public final boolean wasClockSetBack() {
    return wasClockSetBack;
  }

  /** Makes the clock gain this many milliseconds per second, or lose them if negative. */
  public final void driftClock(int perMille) {
    clockBase = localNow();
    clockFrom = world.scheduler.now();
    clockDrift = perMille;
  }

  // The disk.

  public final void failDisk(boolean fails) {
    world.journal.note(this, fails ? "disk fails" : "disk works");
    diskFails = fails;
  }

  protected final boolean diskFails() {
    return diskFails;
  }

  /** Sets the maximum latency of a save in milliseconds; 0 restores the simulation's default. */
  public final void slowDisk(int spread) {
    world.journal.note(this, "disk takes up to " + spread + " ms");
    diskSpread = spread;
  }

  /** Whether it runs, its clock advances, and its disk saves at the usual speed. */
  public final boolean isSound() {
    return isRunning() && !diskFails && diskSpread == 0 && localNow() >= clockBeforeJumps;
  }

  /** Adds a fixed delay to every save. */
  final void delayDisk(long millis) {
    diskDelay = millis;
  }

  protected final long diskLatency() {
    return diskDelay + world.diskLatency(diskSpread);
  }

  // The network.

  /** Opens a connection. {@link #onEvent} receives the result unless it is closed first. */
  protected final SimulatedConnection connect(
      LinkId link, ChannelKind kind, long attempt, Endpoint to, int timeoutMillis) {
    SimulatedHost target = world.host(to).orElse(world.nowhere);
    SimulatedConnection connection = new SimulatedConnection(this, target, link, kind, attempt);
    if (target.equals(world.nowhere) || target.isOff() || isCutFrom(target)) {
      world.scheduler.in(timeoutMillis, () -> failed(connection, Event.Cause.UNREACHABLE));
    } else {
      world.scheduler.in(
          world.network.latency() + world.network.latency(),
          () -> established(connection, timeoutMillis));
    }
    return connection;
  }

  private boolean isCutFrom(SimulatedHost other) {
    return world.network.isCut(this, other) || world.network.isCut(other, this);
  }

  private void established(SimulatedConnection connection, int timeoutMillis) {
    SimulatedHost target = connection.server;
    if (connection.isClosed()) {
      return;
    }
    if (target.isOff()) {
      world.scheduler.in(timeoutMillis, () -> failed(connection, Event.Cause.UNREACHABLE));
    } else if (!target.isAlive()) {
      failed(connection, Event.Cause.REFUSED);
    } else {
      connection.open();
      arrived(
          connection,
          new Event.ChannelOpened(
              connection.link(), connection.kind(), connection.attempt(), address.host()));
    }
  }

  private void failed(SimulatedConnection connection, Event.Cause cause) {
    arrived(
        connection,
        new Event.ChannelClosed(connection.link(), connection.kind(), connection.attempt(), cause));
  }

  /** Delivers an event from a connection, unless the connection has been closed. */
  final void arrived(SimulatedConnection connection, Event event) {
    if (connection.isClosed()) {
      return;
    }
    if (isRunning()) {
      onEvent(connection, event);
    } else {
      receive(() -> {
        if (!connection.isClosed()) {
          onEvent(connection, event);
        }
      });
    }
  }

  // Notifying observers.

  public final void onNotice(BiConsumer<SimulatedSentinel, Notice> newListener) {
    listener = newListener;
  }

  protected final void announce(Notice notice) {
    notices.add(notice);
    if (world.journal.writesLines()) {
      world.journal.line(name, notice.event() + " " + notice.details());
    }
    for (SimulationObserver observer : world.observers()) {
      observer.announced(this, notice);
    }
    listener.accept(this, notice);
    world.announced(this, notice);
  }

  protected final void answer(
      SimulatedConnection to, LinkRequest.IsDown question, EngineReply.DownState reply) {
    for (SimulationObserver observer : world.observers()) {
      observer.answered(this, question, reply);
    }
    to.toClient(
        new Event.IsDownAnswered(
            to.link(),
            to.attempt(),
            question.masterId(),
            reply.down(),
            reply.leader(),
            reply.leaderEpoch()));
  }

  /** Sends a request and notifies the observers. */
  protected final void send(SimulatedConnection connection, LinkRequest request) {
    if (!(request instanceof LinkRequest.Ping)) {
      notifyObservers(connection, request);
    }
    connection.toServer(request);
  }

  private void notifyObservers(SimulatedConnection connection, LinkRequest request) {
    for (SimulationObserver observer : world.observers()) {
      if (request instanceof LinkRequest.Hello hello) {
        observer.helloSent(this, hello);
      } else if (request instanceof LinkRequest.IsDown question) {
        observer.asked(this, question);
      } else if (request instanceof LinkRequest.ChangeRole order) {
        observer.roleChangeSent(this, (SimulatedDataServer) connection.server, order);
      } else if (request instanceof LinkRequest.PauseWrites pause) {
        observer.paused(connection, pause);
      }
    }
    if (request instanceof LinkRequest.ChangeRole order && world.journal.writesLines()) {
      String to = order.master().map(Endpoint::toString).orElse("nobody");
      world.journal.line(name, "orders " + connection.server + " to follow " + to);
    }
  }
}
