package io.sentinelha.cli.demo;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** Subscribes to all supervisors and records each event with its arrival time. */
final class DemoTimeline implements AutoCloseable {

  /** An event; the text is its name, a space and its details. */
  record ReceivedEvent(long nanos, String text) {}

  private final Queue<ReceivedEvent> moments = new ConcurrentLinkedQueue<>();
  private final List<RedisClient> clients = new ArrayList<>();

  DemoTimeline(List<Integer> supervisorPorts) {
    for (int port : supervisorPorts) {
      RedisClient client = RedisClient.create(RedisURI.create("127.0.0.1", port));
      clients.add(client);
      StatefulRedisPubSubConnection<String, String> connection = client.connectPubSub();
      connection.addListener(
          new RedisPubSubAdapter<>() {
            @Override
            public void message(String pattern, String channel, String message) {
              moments.add(new ReceivedEvent(System.nanoTime(), channel + " " + message));
            }
          });
      // With "*", it would pass for a topology refresh, for which a switchover waits.
      connection.sync().psubscribe("+*");
    }
  }

  List<ReceivedEvent> after(long nanos) {
    return moments.stream().filter(m -> m.nanos() >= nanos).toList();
  }

  /** Returns true if every major failover event arrived after the given time. */
  boolean isComplete(long nanos) {
    List<String> texts = after(nanos).stream().map(ReceivedEvent::text).toList();
    return List.of("+odown", "+elected-leader", "+promoted-slave", "+switch-master").stream()
        .allMatch(event -> texts.stream().anyMatch(text -> text.startsWith(event)));
  }

  @Override
  public void close() {
    for (RedisClient client : clients) {
      var _ = client.shutdownAsync(0, 200, TimeUnit.MILLISECONDS);
    }
  }
}
