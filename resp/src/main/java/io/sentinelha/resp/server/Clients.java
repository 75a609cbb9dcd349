package io.sentinelha.resp.server;

import io.sentinelha.resp.Buffers;
import io.sentinelha.resp.server.loop.Transport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** All clients, in the order in which they came. */
public final class Clients {

  private final CommandServer server;
  private final Map<Long, Client> all = new LinkedHashMap<>();
  private final List<Consumer<Client>> onClose = new ArrayList<>();
  private final Buffers buffers = new Buffers();
  private @Nullable Consumer<Client> onGrowth;
  private long lastId;

  Clients(CommandServer server) {
    this.server = server;
  }

  /** A client has connected. */
  public Client open(Transport transport) {
    Client client = new Client(++lastId, transport, server.now(), buffers);
    client.session(server.newSession());
    client.authenticate(server.access().isOpen(), "default");
    all.put(client.id(), client);
    server.stats().connections++;
    return client;
  }

  /** One that runs commands for a user, and is no connection. */
  public Client unlisted(Transport transport, String user) {
    Client client = new Client(0, transport, server.now(), buffers);
    client.session(server.newSession());
    client.authenticate(true, user);
    return client;
  }

  /** What their requests and replies are put into. */
  public Buffers buffers() {
    return buffers;
  }

  /** A client is gone: nothing remembers it any more. */
  public void close(Client client) {
    if (all.remove(client.id()) == null) {
      return;
    }
    client.closed();
    client.reply().release();
    server.pubSub().forget(client);
    onClose.forEach(listener -> listener.accept(client));
  }

  /** Runs this whenever a client is gone. */
  public void onClose(Consumer<Client> listener) {
    onClose.add(listener);
  }

  /** Runs this whenever a client may hold more memory than before; null for nothing. */
  public void onGrowth(@Nullable Consumer<Client> listener) {
    onGrowth = listener;
  }

  /** See {@link #onGrowth}. The client may have been disconnected afterwards. */
  public void mayHaveGrown(Client client) {
    if (onGrowth != null) {
      onGrowth.accept(client);
    }
  }

  public Collection<Client> all() {
    return Collections.unmodifiableCollection(new ArrayList<>(all.values()));
  }

  /** Bytes of requests and replies that wait, but for those of replicas. */
  public long pendingBytes() {
    long bytes = 0;
    for (Client client : all.values()) {
      if (client.feed() != null) {
        continue; // What replicas wait for must not make their master evict even more.
      }
      Transport transport = client.transport();
      bytes += transport.outputBytes() + transport.queryBytes() + transport.queryFree();
    }
    return bytes;
  }

  /** Bytes that replicas are yet to be sent. */
  public long feedBytes() {
    long bytes = 0;
    for (Client client : all.values()) {
      bytes += client.feed() == null ? 0 : client.feed().pending();
    }
    return bytes;
  }

  public int count() {
    return all.size();
  }

  public @Nullable Client find(long id) {
    return all.get(id);
  }

  /** Of the client that came last. */
  public long lastId() {
    return lastId;
  }
}
