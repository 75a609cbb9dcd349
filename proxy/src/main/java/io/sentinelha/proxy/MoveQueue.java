package io.sentinelha.proxy;

import io.netty.channel.Channel;
import io.sentinelha.proxy.net.Channels;
import io.sentinelha.proxy.routing.Backend;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Moves the subscribed, blocked and idle clients of one I/O thread to a new master, a few at a
 * time. All at once, their connections would keep the proxy and the server from the clients that
 * have a request. A queued client stays held and ignores new routes; a request of its own ends its
 * wait.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Timers end with their event loop.
final class MoveQueue {
  /** So many clients of one kind are moved at once. */
  static final int FEW = 32;

  /** A pause between two batches lets the event loop read its sockets. */
  private static final long PAUSE_MICROS = 50;

  /** Where a client stands with the queue. */
  enum Place {
    OUTSIDE,
    QUEUED,
    MOVING
  }

  /** In the order in which they move. */
  private enum Kind {
    PREPARED,
    SUBSCRIBED,
    BLOCKED,
    IDLE
  }

  final ConnectTurns<ProxiedClient> turns = new ConnectTurns<>(ProxiedClient::flushLater);
  private final SessionGroup group;
  private final Map<Kind, Queue<ProxiedClient>> queues = new EnumMap<>(Kind.class);
  private final ConnectWindow<ProxiedClient> window = new ConnectWindow<>();

  /** Those for which the publishers wait, whether queued or moving. */
  private final AtomicInteger subscribers = new AtomicInteger();

  /** They move in the next batch, by which the former master's close has usually been read. */
  private final Queue<ProxiedClient> reading = new ArrayDeque<>();

  private final Queue<Channel> toClose = new ArrayDeque<>();
  private final Runnable batch = this::runBatch;

  private boolean scheduled;

  MoveQueue(SessionGroup group) {
    this.group = group;
  }

  /** Queues those that can wait, if there are many of their kind. */
  void offer(Collection<ProxiedClient> clients, Backend former) {
    Map<Kind, List<ProxiedClient>> byKind = new EnumMap<>(Kind.class);
    for (ProxiedClient client : clients) {
      if (client.canMoveLater(former)) {
        byKind.computeIfAbsent(kindOf(client), kind -> new ArrayList<>()).add(client);
      }
    }
    byKind.forEach(this::enqueue);
  }

  private void enqueue(Kind kind, List<ProxiedClient> clients) {
    boolean areSubscribers = kind == Kind.PREPARED || kind == Kind.SUBSCRIBED;
    if (clients.size() <= FEW && !(areSubscribers && hasSubscribers())) {
      return;
    }
    window.reset();
    queues.computeIfAbsent(kind, first -> new ArrayDeque<>()).addAll(clients);
    for (ProxiedClient client : clients) {
      client.holdsPublishers = areSubscribers;
      client.awaitTurn();
    }
    subscribers.addAndGet(areSubscribers ? clients.size() : 0);
  }

  private Kind kindOf(ProxiedClient client) {
    if (client.session.isSubscribed()) {
      return group.spares.has(client) ? Kind.PREPARED : Kind.SUBSCRIBED;
    }
    return client.session.expectsNothing() ? Kind.IDLE : Kind.BLOCKED;
  }

  /** May be called on any thread. */
  boolean hasSubscribers() {
    return subscribers.get() > 0;
  }

  /** Disconnects the subscribers that have not moved, because the publishers cannot wait longer. */
  void giveUp(Collection<ProxiedClient> clients) {
    if (!hasSubscribers()) {
      return;
    }
    for (ProxiedClient client : clients.stream().filter(any -> any.holdsPublishers).toList()) {
      client.session.abandon();
      remove(client);
      client.settle();
    }
  }

  /** The client has moved or left. */
  void remove(ProxiedClient client) {
    client.place = Place.OUTSIDE;
    if (client.upstream.connection() == null) {
      window.cancel(client);
    } else {
      window.onEnded(client, client.nowMillis());
    }
    if (client.holdsPublishers) {
      client.holdsPublishers = false;
      group.service.subscribers.onStep();
      if (subscribers.decrementAndGet() == 0) {
        group.reportProgress();
        turns.reset();
      }
    }
    wake();
  }

  /** Closes a connection to the former master when no client waits for the proxy any more. */
  void closeLater(Channel channel) {
    toClose.add(channel);
  }

  void tick(long now) {
    window.tick(now);
    turns.tick(now);
    wake();
  }

  void wake() {
    if (!scheduled && !(queues.isEmpty() && toClose.isEmpty()) && !group.loop.isShuttingDown()) {
      scheduled = true;
      group.loop.schedule(batch, PAUSE_MICROS, TimeUnit.MICROSECONDS);
    }
  }

  private void runBatch() {
    scheduled = false;
    while (!reading.isEmpty()) {
      ProxiedClient client = reading.remove();
      if (client.place == Place.QUEUED) {
        client.move();
      }
    }
    if (group.mayMoveQueued()) {
      for (int i = 0; i < FEW; i++) {
        if (!step()) {
          return;
        }
      }
      wake();
    }
  }

  /** Returns false if nothing can be done now. */
  private boolean step() {
    if (queues.isEmpty()) {
      return closeNext();
    }
    var first = queues.entrySet().iterator().next();
    Kind kind = first.getKey();
    boolean isDue =
        switch (kind) {
          case PREPARED, SUBSCRIBED -> window.hasRoom();
          case BLOCKED -> window.hasRoom() && !group.holdsAll(false);
          case IDLE -> !group.route(false).held();
        };
    if (isDue) {
      ProxiedClient client = first.getValue().poll();
      if (client == null) {
        queues.remove(kind);
      } else if (client.place == Place.QUEUED) {
        if (kindOf(client) != Kind.PREPARED) {
          window.onStarted(client, client.nowMillis());
        }
        client.readLastMessages();
        reading.add(client);
        wake();
      }
    }
    return isDue;
  }

  private boolean closeNext() {
    boolean isDue = !toClose.isEmpty() && !group.route(false).held();
    if (isDue) {
      Channels.close(toClose.remove());
    }
    return isDue;
  }

  void close() {
    toClose.forEach(Channels::close);
    toClose.clear();
  }
}
