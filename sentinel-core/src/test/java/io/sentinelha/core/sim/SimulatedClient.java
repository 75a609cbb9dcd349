package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkRequest;
import java.util.Optional;

/**
 * A simulated Sentinel-aware client. It asks the supervisors in turn for the master, connects,
 * verifies the role, and then writes or reads. It rediscovers the master after an error, a timeout,
 * a closed connection or {@code +switch-master}.
 */
public final class SimulatedClient extends SimulatedHost {

  private static final long TIMEOUT_MILLIS = 1_000;
  private static final long RETRY_MILLIS = 250;

  public final String group;
  private final boolean writes;
  private final long pause;
  private Optional<SimulatedDataServer> server = Optional.empty();
  private Optional<SimulatedSentinel> discoverySource = Optional.empty();
  private int session;
  private int next;
  private long pendingSince = -1;
  private long servedAt = -1;

  SimulatedClient(
      SimulationRun world,
      String name,
      Endpoint address,
      String group,
      boolean writes,
      long pause) {
    super(world, name, address);
    world.add(this);
    this.group = group;
    this.writes = writes;
    this.pause = pause;
    this.next = index;
    world.scheduler.in(1 + 53L * index % pause, this::step);
  }

  /** The server that it is connected to. */
  public Optional<SimulatedDataServer> server() {
    return server;
  }

  /** The time of its last successful request, or -1. */
  public long servedAt() {
    return servedAt;
  }

  private void step() {
    if (pendingSince >= 0 && world.scheduler.now() - pendingSince >= TIMEOUT_MILLIS) {
      drop();
    }
    if (pendingSince < 0) {
      if (server.isPresent()) {
        use(server.get());
      } else {
        discover();
      }
    }
    world.scheduler.in(server.isPresent() ? pause : RETRY_MILLIS, this::step);
  }

  private void drop() {
    server.ifPresent(s -> s.clients.remove(this));
    server = Optional.empty();
    pendingSince = -1;
    session++;
  }

  private void discover() {
    SimulatedSentinel asked = world.members().get(next++ % world.members().size());
    discoverySource = Optional.of(asked);
    pendingSince = world.scheduler.now();
    int thisSession = session;
    exchange(
        asked,
        () -> {
          Optional<Endpoint> reported = asked.addressOf(group);
          reported.ifPresent(
              at -> world.observers().forEach(o -> o.clientDirected(asked, group, at)));
          reply(asked, thisSession, () -> connect(reported.flatMap(world::server)));
        });
  }

  private void connect(Optional<SimulatedDataServer> reported) {
    pendingSince = -1;
    if (reported.isEmpty()) {
      return;
    }
    SimulatedDataServer target = reported.get();
    pendingSince = world.scheduler.now();
    int thisSession = session;
    exchange(
        target,
        () -> {
          boolean master = target.isMaster();
          reply(
              target,
              thisSession,
              () -> {
                pendingSince = -1;
                if (master) {
                  server = reported;
                  target.clients.add(this);
                }
              });
        });
  }

  private void use(SimulatedDataServer target) {
    pendingSince = world.scheduler.now();
    int thisSession = session;
    int write = writes ? world.newWrite() : 0;
    exchange(
        target,
        () -> {
          SimulatedDataServer.WriteResult outcome =
              writes ? target.write(write) : SimulatedDataServer.WriteResult.READONLY;
          if (outcome == SimulatedDataServer.WriteResult.WAITS) {
            return; // The request times out or the connection closes.
          }
          boolean served =
              writes ? outcome == SimulatedDataServer.WriteResult.TAKEN : target.isMaster();
          if (served && writes) {
            world.journal.mix(world.scheduler.now() + 7_919L * write + target.index);
          }
          Runnable answer = () -> reply(target, thisSession, () -> answered(write, served));
          if (served && writes) {
            target.whenConfirmed(answer);
          } else {
            answer.run();
          }
        });
  }

  private void answered(int write, boolean served) {
    if (!served) {
      drop();
      return;
    }
    pendingSince = -1;
    servedAt = world.scheduler.now();
    if (write > 0) {
      for (SimulationObserver observer : world.observers()) {
        observer.acknowledged(write);
      }
    }
  }

  /** Runs work on another host after a network delay. A dead process refuses the connection. */
  private void exchange(SimulatedHost at, Runnable work) {
    if (world.network.isCut(this, at) || at.isOff()) {
      return; // The request times out.
    }
    int thisSession = session;
    world.scheduler.in(
        world.network.latency(),
        () -> {
          if (at.isAlive()) {
            at.receive(work);
          } else if (!at.isOff()) {
            reply(at, thisSession, this::drop);
          }
        });
  }

  private void reply(SimulatedHost from, int thatSession, Runnable then) {
    if (world.network.isCut(from, this)) {
      return;
    }
    world.scheduler.in(
        world.network.latency(),
        () -> {
          if (thatSession == session) {
            then.run();
          }
        });
  }

  /** The server closed the connection. */
  void closedBy(SimulatedDataServer by) {
    reply(by, session, this::drop);
  }

  /** Called when a supervisor announces a new master. */
  void switched(SimulatedSentinel by) {
    if (discoverySource.isPresent() && discoverySource.get().equals(by)) {
      reply(by, session, this::drop);
    }
  }

  @Override
  protected void handle(SimulatedConnection from, LinkRequest request) {
    throw new AssertionError("clients accept no connections");
  }

  @Override
  public void restart() {
    throw new AssertionError("clients are never restarted");
  }
}
