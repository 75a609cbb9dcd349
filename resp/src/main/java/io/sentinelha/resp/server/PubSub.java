package io.sentinelha.resp.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.ReplyBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Tracks Pub/Sub subscriptions and delivers messages. */
public final class PubSub {

  /** The kinds of subscription, with the message types that confirm them. */
  public enum Kind {
    CHANNEL("subscribe", "unsubscribe"),
    PATTERN("psubscribe", "punsubscribe"),
    SHARD("ssubscribe", "sunsubscribe");

    private final String subscribed;
    private final String unsubscribed;

    Kind(String subscribed, String unsubscribed) {
      this.subscribed = subscribed;
      this.unsubscribed = unsubscribed;
    }

    Set<Bytes> of(ServerClient client) {
      return switch (this) {
        case CHANNEL -> client.channels;
        case PATTERN -> client.patterns;
        case SHARD -> client.shardChannels;
      };
    }

    /** The subscription count reported in a confirmation. */
    int count(ServerClient client) {
      return this == SHARD
          ? client.shardChannels.size()
          : client.channels.size() + client.patterns.size();
    }
  }

  private record Pattern(Glob glob, Set<ServerClient> clients) {}

  private static final byte[] MESSAGE = "message".getBytes(ISO_8859_1);
  private static final byte[] PMESSAGE = "pmessage".getBytes(ISO_8859_1);
  private static final byte[] SMESSAGE = "smessage".getBytes(ISO_8859_1);

  private final Map<Bytes, Set<ServerClient>> channels = new LinkedHashMap<>();
  private final Map<Bytes, Set<ServerClient>> shards = new LinkedHashMap<>();
  private final Map<Bytes, Pattern> patterns = new LinkedHashMap<>();
  private final Map<Bytes, Consumer<byte[]>> internalListeners = new HashMap<>();

  PubSub() {}

  /** Subscribes a client and sends the confirmation. */
  public void subscribe(ServerClient client, Kind kind, Bytes name) {
    if (kind.of(client).add(name)) {
      clients(kind, name).add(client);
      client.addNameMemory(name.length());
    }
    confirm(client, kind.subscribed, kind, name.toArray());
  }

  private Set<ServerClient> clients(Kind kind, Bytes name) {
    return switch (kind) {
      case CHANNEL -> channels.computeIfAbsent(name, n -> new LinkedHashSet<>());
      case SHARD -> shards.computeIfAbsent(name, n -> new LinkedHashSet<>());
      case PATTERN ->
          patterns
              .computeIfAbsent(name, n -> new Pattern(Glob.of(n), new LinkedHashSet<>()))
              .clients();
    };
  }

  /** Removes a subscription, if it exists, and always sends a confirmation. */
  public void unsubscribe(ServerClient client, Kind kind, Bytes name) {
    removeSubscription(client, kind, name);
    confirm(client, kind.unsubscribed, kind, name.toArray());
  }

  /** Removes all subscriptions of a kind and sends at least one confirmation. */
  public void unsubscribeAll(ServerClient client, Kind kind) {
    List<Bytes> all = List.copyOf(kind.of(client));
    all.forEach(name -> unsubscribe(client, kind, name));
    if (all.isEmpty()) {
      push(client, to -> to.push(3).bulk(kind.unsubscribed).nil().integer(kind.count(client)));
    }
  }

  /** Removes all subscriptions without confirmations. */
  public void removeSubscription(ServerClient client) {
    for (Kind kind : Kind.values()) {
      List.copyOf(kind.of(client)).forEach(name -> removeSubscription(client, kind, name));
    }
  }

  private void removeSubscription(ServerClient client, Kind kind, Bytes name) {
    if (!kind.of(client).remove(name)) {
      return;
    }
    client.releaseNameMemory(name.length());
    Set<ServerClient> clients = clients(kind, name);
    clients.remove(client);
    if (clients.isEmpty()) {
      switch (kind) {
        case CHANNEL -> channels.remove(name);
        case SHARD -> shards.remove(name);
        case PATTERN -> patterns.remove(name);
      }
    }
  }

  private static void confirm(ServerClient client, String word, Kind kind, byte[] name) {
    push(client, to -> to.push(3).bulk(word).bulk(name).integer(kind.count(client)));
  }

  /** Writes a push message, even under CLIENT REPLY OFF. */
  private static void push(ServerClient client, Consumer<ReplyBuffer> message) {
    ReplyBuffer reply = client.reply();
    boolean muted = reply.mute(false);
    message.accept(reply);
    reply.mute(muted);
  }

  /** Sets an internal listener for a channel. It does not count as a subscriber. */
  public void listenInternally(Bytes channel, Consumer<byte[]> listener) {
    internalListeners.put(channel, listener);
  }

  /** Delivers a message and returns the number of deliveries. */
  public int publish(Bytes channel, byte[] message) {
    return publish(channel, message, _ -> true);
  }

  /** The same, but only to some of the subscribers. All are counted. */
  public int publish(Bytes channel, byte[] message, Predicate<ServerClient> isFor) {
    Consumer<byte[]> own = internalListeners.get(channel);
    if (own != null) {
      own.accept(message);
    }
    byte[] name = channel.toArray();
    int receivers = 0;
    Set<ServerClient> direct = channels.get(channel);
    if (direct != null) {
      for (ServerClient client : direct) {
        if (isFor.test(client)) {
          deliver(client, MESSAGE, name, message);
        }
      }
      receivers += direct.size();
    }
    for (Map.Entry<Bytes, Pattern> entry : patterns.entrySet()) {
      Pattern pattern = entry.getValue();
      if (pattern.glob().matches(channel)) {
        byte[] text = entry.getKey().toArray();
        for (ServerClient client : pattern.clients()) {
          if (isFor.test(client)) {
            push(client, to -> to.push(4).bulk(PMESSAGE).bulk(text).bulk(name).bulk(message));
            client.transport().scheduleFlush();
          }
        }
        receivers += pattern.clients().size();
      }
    }
    return receivers;
  }

  public int publishShard(Bytes channel, byte[] message) {
    byte[] name = channel.toArray();
    Set<ServerClient> clients = shards.getOrDefault(channel, Set.of());
    clients.forEach(client -> deliver(client, SMESSAGE, name, message));
    return clients.size();
  }

  private static void deliver(ServerClient client, byte[] word, byte[] name, byte[] message) {
    push(client, to -> to.push(3).bulk(word).bulk(name).bulk(message));
    client.transport().scheduleFlush();
  }

  /** The channels or shard channels with subscribers. */
  public Set<Bytes> channels(Kind kind) {
    return Set.copyOf((kind == Kind.SHARD ? shards : channels).keySet());
  }

  public int channelCount() {
    return channels.size();
  }

  public int shardChannelCount() {
    return shards.size();
  }

  /** The number of distinct subscribed patterns. */
  public int patterns() {
    return patterns.size();
  }

  public int subscribers(Kind kind, Bytes name) {
    return (kind == Kind.SHARD ? shards : channels).getOrDefault(name, Set.of()).size();
  }
}
