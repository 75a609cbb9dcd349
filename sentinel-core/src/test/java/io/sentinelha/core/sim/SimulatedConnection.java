package io.sentinelha.core.sim;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * A simulated TCP connection from a supervisor to another host. In each direction, messages arrive
 * in order after a delay, unless the connection breaks first. A partition holds them back until it
 * heals.
 */
public final class SimulatedConnection {

  /** One direction. */
  private static final class Lane {
    final Queue<Runnable> held = new ArrayDeque<>();
    long last;
  }

  public final SimulatedSentinel client;
  public final SimulatedHost server;
  private final LinkId link;
  private final ChannelKind kind;
  private final long attempt;
  private final Lane toServer = new Lane();
  private final Lane toClient = new Lane();
  private int serverIncarnation;
  private boolean opened;
  private boolean closed;
  private boolean closeDelivered;
  private boolean isKilled;

  SimulatedConnection(
      SimulatedSentinel client, SimulatedHost server, LinkId link, ChannelKind kind, long attempt) {
    this.client = client;
    this.server = server;
    this.link = link;
    this.kind = kind;
    this.attempt = attempt;
  }

  public LinkId link() {
    return link;
  }

  public ChannelKind kind() {
    return kind;
  }

  public long attempt() {
    return attempt;
  }

  public boolean isClosed() {
    return closed;
  }

  /** Whether the supervisor has neither closed it nor been notified of its end. */
  public boolean seemsOpen() {
    return !closed && !closeDelivered;
  }

  /** Records that the supervisor has been notified of the close. */
  void markCloseDelivered() {
    closeDelivered = true;
  }

  boolean isCloseDelivered() {
    return closeDelivered;
  }

  /** Called when the server's machine accepts the connection. */
  void open() {
    opened = true;
    serverIncarnation = server.incarnation();
    server.inboundConnections.add(this);
  }

  /** Sends a request to the server. */
  public void toServer(LinkRequest request) {
    if (opened && !closed) {
      send(client, server, toServer, () -> arrive(request));
    }
  }

  private void arrive(LinkRequest request) {
    if (closed || isKilled || server.isOff()) {
      return;
    }
    if (!server.isAlive() || server.incarnation() != serverIncarnation) {
      reset(); // The process that accepted the connection has died.
    } else if (server.isRunning()) {
      server.handle(this, request);
    } else {
      server.receive(() -> {
        if (!closed && !isKilled) {
          server.handle(this, request);
        }
      });
    }
  }

  /** Sends an event back to the supervisor. */
  public void toClient(Event event) {
    if (!closed) {
      send(server, client, toClient, () -> client.arrived(this, event));
    }
  }

  private void send(SimulatedHost from, SimulatedHost to, Lane lane, Runnable arrival) {
    SimulationRun world = from.world;
    if (!lane.held.isEmpty() || world.network.isCut(from, to)) {
      if (lane.held.isEmpty()) {
        world.network.holds(this);
      }
      lane.held.add(arrival);
      return;
    }
    SimulatedNetwork.Fate fate = world.network.fate();
    if (fate == SimulatedNetwork.Fate.BREAKS) {
      breakDown();
      return;
    }
    long delay =
        world.network.latency()
            + (fate == SimulatedNetwork.Fate.STALLS ? world.network.stall() : 0);
    lane.last = Math.max(lane.last, world.scheduler.now() + delay);
    world.scheduler.at(lane.last, arrival);
  }

  /**
   * Delivers held messages in order where the partition has healed. Returns true if none remain.
   */
  boolean release() {
    boolean done = release(client, server, toServer);
    return release(server, client, toClient) && done;
  }

  private boolean release(SimulatedHost from, SimulatedHost to, Lane lane) {
    if (closed) {
      return true;
    }
    if (from.world.network.isCut(from, to)) {
      return lane.held.isEmpty();
    }
    SimulationRun world = from.world;
    if (!lane.held.isEmpty()) {
      lane.last = Math.max(lane.last, world.scheduler.now() + world.network.retransmission());
    }
    while (!lane.held.isEmpty()) {
      world.scheduler.at(lane.last, lane.held.remove());
    }
    return true;
  }

  /** The network drops the connection. */
  private void breakDown() {
    server.inboundConnections.remove(this);
    opened = false; // Messages already sent by the server still arrive.
    sendReset();
  }

  /** Closes the connection from the server's side. */
  public void reset() {
    if (!closed) {
      server.inboundConnections.remove(this);
      opened = false;
      sendReset();
    }
  }

  /** CLIENT KILL: the requests that are still on their way are not executed. */
  void dropRequests() {
    isKilled = true;
  }

  private void sendReset() {
    SimulationRun world = client.world;
    Runnable arrival =
        () -> client.arrived(this, new Event.ChannelClosed(link, kind, attempt, Event.Cause.RESET));
    if (!toClient.held.isEmpty() || world.network.isCut(server, client)) {
      toClient.held.add(arrival);
      world.network.holds(this);
      return;
    }
    toClient.last = Math.max(toClient.last, world.scheduler.now() + world.network.latency());
    world.scheduler.at(toClient.last, arrival);
  }

  /** Closes the connection from the supervisor's side. */
  public void closedByClient() {
    closed = true;
    server.inboundConnections.remove(this);
  }
}
