package io.sentinelha.it.checker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;

/** The program that appends with Lettuce. {@link LibraryClient} describes its input and output. */
public final class LettuceAppender {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final RedisClient client = RedisClient.create();
  private final Map<String, StatefulRedisConnection<String, String>> connections = new HashMap<>();
  private final RedisURI sentinelUri;

  private LettuceAppender(File authority, String master, List<String> supervisors) {
    client.setOptions(
        ClientOptions.builder()
            // Lettuce's own reconnection sends unanswered commands again, which duplicates appends.
            .autoReconnect(false)
            .socketOptions(SocketOptions.builder().connectTimeout(TIMEOUT).build())
            .sslOptions(SslOptions.builder().trustManager(authority).build())
            .build());
    RedisURI.Builder builder = secured().withSentinelMasterId(master);
    supervisors.forEach(address -> builder.withSentinel(uri(address)));
    sentinelUri = builder.build();
  }

  public static void main(String[] args) throws IOException {
    PrintStream replies = System.out;
    System.setOut(System.err); // Keeps log lines out of the replies.
    var appender = new LettuceAppender(new File(args[0]), args[1], List.of(args[2].split(",")));
    var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      String[] fields = line.split(" ");
      replies.println(appender.append(fields[0], fields[1], fields[2]));
    }
  }

  private String append(String route, String key, String value) {
    try {
      return connections.computeIfAbsent(route, this::connect).sync().rpush(key, value).toString();
    } catch (RedisException | CancellationException e) {
      System.err.println(route + " " + value + ": " + e);
      boolean isReply = e instanceof RedisCommandExecutionException;
      if (connections.containsKey(route) && (!isReply || route.equals(LibraryClient.SENTINEL))) {
        connections.remove(route).close();
      }
      return isReply ? String.valueOf(e.getMessage()) : e.getClass().getSimpleName();
    }
  }

  private StatefulRedisConnection<String, String> connect(String route) {
    return client.connect(route.equals(LibraryClient.SENTINEL) ? sentinelUri : uri(route));
  }

  private static RedisURI uri(String address) {
    String[] parts = address.split(":");
    return secured().withHost(parts[0]).withPort(Integer.parseInt(parts[1])).build();
  }

  private static RedisURI.Builder secured() {
    return RedisURI.builder()
        .withSsl(true)
        .withAuthentication("app", "APP_PASSWORD")
        .withTimeout(TIMEOUT);
  }
}
