package io.sentinelha.proxy;

import static java.util.Objects.requireNonNull;

import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.SessionRoute;
import io.sentinelha.proxy.routing.SessionRoute.Use;
import io.sentinelha.proxy.session.ProxySession;
import io.sentinelha.proxy.session.ScanCursors;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses a client's server, and keeps the connection to it while the session wants one. */
final class Upstream {
  /** Spaces the attempts when a server closes each new connection. */
  private static final long RECONNECT_MILLIS = 20;

  /** What the session has asked for. */
  sealed interface State permits None, Wanted, ServerConnection {}

  private enum None implements State {
    FOR_NOW,
    /** The session has ended, and the client gets its last replies. */
    FOR_GOOD
  }

  private enum Wanted implements State {
    SERVER
  }

  private final SessionGroup group;
  private final ProxySession session;
  private final boolean replicaPort;
  private State state = None.FOR_NOW;

  /** The server that has issued the cursor of the next request. */
  private @Nullable Backend sought;

  private long connectAt;

  Upstream(SessionGroup group, ProxySession session, boolean replicaPort) {
    this.group = group;
    this.session = session;
    this.replicaPort = replicaPort;
  }

  @Nullable ServerConnection connection() {
    return state instanceof ServerConnection connection ? connection : null;
  }

  boolean isWanted() {
    return state == Wanted.SERVER;
  }

  boolean hasEnded() {
    return state == None.FOR_GOOD;
  }

  void want() {
    state = Wanted.SERVER;
  }

  void follow(SessionRoute route) {
    if (state instanceof ServerConnection connection) {
      connection.follow(route);
    }
    connectAt = 0;
  }

  void openIfWanted(ProxiedClient client) {
    if (state != Wanted.SERVER) {
      return;
    }
    SessionRoute route = group.route(replicaPort);
    // A subscriber must be in place before the leader releases the publishers.
    List<Backend> early = session.isSubscribed() ? route.with(Use.SUBSCRIBERS_ONLY) : List.of();
    if (early.isEmpty() && !group.hasServer(replicaPort)) {
      session.onNoServer();
      if (route.overdue()) {
        session.failWaitingRequests();
      }
      return;
    }
    if (client.nowMillis() < connectAt) {
      return;
    }
    Backend backend =
        !early.isEmpty()
            ? early.get(0)
            : sought != null ? sought : requireNonNull(group.pick(replicaPort));
    boolean scanOnly = early.isEmpty() && route.backends().get(backend) != Use.OPEN;
    ReplicationBarrier barrier = route.toMaster() && !scanOnly ? group.barrier(backend) : null;
    if (barrier == null || barrier.isOpen()) {
      if (!client.mayConnect()) {
        return;
      }
      sought = null;
      connectAt = client.nowMillis() + RECONNECT_MILLIS;
      var connection = new ServerConnection(client, backend, route.toMaster(), scanOnly, barrier);
      state = connection;
      SpareConnection spare = group.spares.take(client, backend);
      if (spare == null) {
        connection.open();
      } else {
        connection.adopt(spare);
      }
    } else if (barrier.isClosed()) {
      session.onNoServer();
    }
  }

  /** Whether the next connection will lead to the server that a cursor's tag names. */
  boolean seek(String tag) {
    Map<Backend, Use> uses = replicaPort ? group.route(true).backends() : Map.of();
    uses.forEach((backend, use) -> {
      if ((use == Use.OPEN || use == Use.SPARE) && tag.equals(ScanCursors.tagOf(backend.id()))) {
        sought = backend;
        connectAt = 0;
      }
    });
    return sought != null;
  }

  /** The attempt to connect has failed, or leads to the wrong server. */
  void retry() {
    replace(Wanted.SERVER);
    session.onNoServer();
  }

  void disconnect() {
    replace(None.FOR_NOW);
  }

  void end() {
    replace(None.FOR_GOOD);
  }

  private void replace(State next) {
    State last = state;
    state = last == None.FOR_GOOD ? last : next;
    if (last instanceof ServerConnection connection) {
      connection.close(next == None.FOR_GOOD);
    }
  }
}
