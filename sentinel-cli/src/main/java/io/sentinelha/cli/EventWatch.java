package io.sentinelha.cli;

import io.lettuce.core.RedisClient;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/** Prints what a supervisor announces about one master, from now on until it is closed. */
final class EventWatch implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final RedisClient client;
  private final long begin = System.nanoTime();

  EventWatch(QueryCommands.Target target, String master, PrintWriter out) {
    client = RedisClient.create(target.uri(PATIENCE));
    StatefulRedisPubSubConnection<String, String> connection = client.connectPubSub();
    connection.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String pattern, String event, String words) {
            if ((" " + words + " ").contains(" " + master + " ")) {
              double seconds = (System.nanoTime() - begin) / 1e9;
              out.println(String.format(Locale.ROOT, "  %6.3f s  %s %s", seconds, event, words));
              out.flush();
            }
          }
        });
    connection.sync().psubscribe("*");
  }

  @Override
  public void close() {
    client.shutdown(Duration.ZERO, Duration.ofMillis(500));
  }
}
