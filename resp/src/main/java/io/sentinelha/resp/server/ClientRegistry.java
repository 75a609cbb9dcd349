package io.sentinelha.resp.server;

import io.sentinelha.resp.BufferPool;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.resp.server.loop.ReplicaFeed;
import io.sentinelha.resp.server.loop.Transport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The connected clients, in order of connection. */
public final class ClientRegistry {

  private final CommandServer server;
  private final Map<Long, ServerClient> all = new LinkedHashMap<>();
  private final List<Consumer<ServerClient>> onClose = new ArrayList<>();
  private final Map<ServerClient, ReplicaFeed> replicas = new HashMap<>();
  private final Set<ServerClient> paused = new LinkedHashSet<>();
  private final BufferPool buffers = new BufferPool(MemoryShares.ofProcess().pooledBuffers());
  private @Nullable Consumer<ServerClient> onGrowth;
  private long lastId;

  ClientRegistry(CommandServer server) {
    this.server = server;
  }

  /** Registers a newly connected client. */
  public ServerClient open(Transport transport) {
    ServerClient client =
        new ServerClient(++lastId, transport, server.newSession(), server.now(), buffers);
    client.authenticate(server.access().isOpen(), "default");
    all.put(client.id(), client);
    server.stats().connections++;
    return client;
  }

  /** Creates an internal client that runs commands as a user and is not in CLIENT LIST. */
  public ServerClient createInternal(Transport transport, String user) {
    ServerClient client =
        new ServerClient(0, transport, server.newSession(), server.now(), buffers);
    client.authenticate(true, user);
    return client;
  }

  /** The buffer pool for requests and replies. */
  public BufferPool buffers() {
    return buffers;
  }

  /** Unregisters a client and releases its resources. */
  public void close(ServerClient client) {
    if (all.remove(client.id()) == null) {
      return;
    }
    replicas.remove(client);
    paused.remove(client);
    client.closed();
    client.reply().release();
    server.pubSub().removeSubscription(client);
    onClose.forEach(listener -> listener.accept(client));
  }

  /** Adds a listener for closed clients. */
  public void onClose(Consumer<ServerClient> listener) {
    onClose.add(listener);
  }

  /** Sets the listener that runs when a client's memory use may have grown; null removes it. */
  public void onGrowth(@Nullable Consumer<ServerClient> listener) {
    onGrowth = listener;
  }

  /** Calls the {@link #onGrowth} listener, which may disconnect the client. */
  public void mayHaveGrown(ServerClient client) {
    if (onGrowth != null) {
      onGrowth.accept(client);
    }
  }

  public Collection<ServerClient> all() {
    return Collections.unmodifiableCollection(new ArrayList<>(all.values()));
  }

  /** The size of all query and output buffers, except those of replicas. */
  public long pendingBytes() {
    long bytes = 0;
    for (ServerClient client : all.values()) {
      if (client.replicaFeed() != null) {
        continue; // Counting replica buffers would make eviction trigger more eviction.
      }
      Transport transport = client.transport();
      bytes += transport.outputBytes() + transport.queryBytes() + transport.queryFree();
    }
    return bytes;
  }

  /** The size of all output buffers. */
  public long outputBytes() {
    long bytes = 0;
    for (ServerClient client : all.values()) {
      bytes += client.transport().outputBytes();
    }
    return bytes;
  }

  /** The bytes not yet sent to replicas. */
  public long replicaBytes() {
    long bytes = 0;
    for (ReplicaFeed feed : replicas.values()) {
      bytes += feed.pending();
    }
    return bytes;
  }

  /** Turns a client into a replica that receives this stream. */
  public void addReplica(ServerClient client, ReplicaFeed feed) {
    client.replicaFeed(feed);
    replicas.put(client, feed);
  }

  public int replicaCount() {
    return replicas.size();
  }

  /** Leaves the client's current request in its buffer, to be retried when it is resumed. */
  public void pause(ServerClient client) {
    client.paused = true;
    paused.add(client);
  }

  /** Resumes the paused clients, in the order in which their requests arrived. */
  public void resumePaused() {
    List.copyOf(paused).forEach(this::resume);
  }

  public void resume(ServerClient client) {
    if (paused.remove(client)) {
      client.paused = false;
      client.transport().resume();
    }
  }

  public int pausedCount() {
    return paused.size();
  }

  public int count() {
    return all.size();
  }

  public @Nullable ServerClient find(long id) {
    return all.get(id);
  }
}
