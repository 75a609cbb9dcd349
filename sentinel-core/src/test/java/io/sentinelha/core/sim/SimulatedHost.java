package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/**
 * A simulated process on its own machine: a data server, a supervisor or a client. It can be
 * killed, paused and restarted.
 */
public abstract class SimulatedHost {

  public final SimulationRun world;
  public final String name;
  public final Endpoint address;

  /** The zero-based index among the simulation's hosts. */
  public final int index;

  /** Connections of supervisors to this host. */
  final Set<SimulatedConnection> inboundConnections = new LinkedHashSet<>();

  private final Queue<Runnable> queuedWork = new ArrayDeque<>();
  private boolean alive = true;
  private boolean paused;
  private boolean wasPaused;
  private boolean off;
  private int incarnation;

  /** The subclass constructor must register the host with {@link SimulationRun#add}. */
  protected SimulatedHost(SimulationRun world, String name, Endpoint address) {
    this.world = world;
    this.name = name;
    this.address = address;
    this.index = world.nextIndex();
  }

  public final boolean isAlive() {
    return alive;
  }

  public final boolean isPaused() {
    return paused;
  }

  /** Whether the machine is powered off, so that connections time out instead of being refused. */
  public final boolean isOff() {
    return off;
  }

  /** Whether the process is alive and not paused. */
  public final boolean isRunning() {
    return alive && !paused;
  }

  /**
   * The incarnation number, incremented on every crash. Work from earlier incarnations is
   * discarded.
   */
  public final int incarnation() {
    return incarnation;
  }

  /**
   * Delivers work to the process. It is queued while the process is paused and dropped if it dies.
   */
  public final void receive(Runnable work) {
    if (paused) {
      queuedWork.add(work);
    } else if (alive) {
      work.run();
    }
  }

  /** Answers a request that came over a connection. */
  protected abstract void handle(SimulatedConnection from, LinkRequest request);

  /** Restarts the process after a crash. */
  public abstract void restart();

  /** Kills the process. Its machine resets the open connections. */
  public void kill() {
    die(false);
  }

  /** Powers off the machine. Peers receive no reset. */
  public void powerOff() {
    die(true);
  }

  private void die(boolean silently) {
    world.journal.note(this, silently ? "loses power" : "dies");
    alive = false;
    paused = false;
    off = silently;
    incarnation++;
    queuedWork.clear();
    List<SimulatedConnection> cut = new ArrayList<>(inboundConnections);
    inboundConnections.clear();
    if (!silently) {
      cut.forEach(SimulatedConnection::reset);
    }
    died();
  }

  /** Discards the subclass's volatile state. */
  protected void died() {}

  /** Marks the process as alive again. */
  protected final void start() {
    world.journal.note(this, "starts");
    alive = true;
    off = false;
  }

  public void pause() {
    if (alive) {
      world.journal.note(this, "hangs");
      paused = true;
      wasPaused = true;
    }
  }

  public boolean wasPaused() {
    return wasPaused;
  }

  public void resume() {
    if (!paused) {
      return;
    }
    world.journal.note(this, "wakes");
    paused = false;
    while (!queuedWork.isEmpty() && !paused) {
      queuedWork.remove().run();
    }
  }

  @Override
  public final String toString() {
    return name;
  }
}
