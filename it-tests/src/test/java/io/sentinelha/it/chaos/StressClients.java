package io.sentinelha.it.chaos;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** One thread's connections, which send bursts of mixed requests and read the replies late. */
final class StressClients implements AutoCloseable {

  static final String CHANNEL = "news";

  private static final int PATIENCE_MILLIS = 120_000;
  private static final int[] SIZES = {50, 50, 2_000, 15_000, 40_000, 200_000, 600_000, 2_000_000};
  private static final int LARGEST_ELEMENT = 15_000;
  private static final int ELEMENTS = 20;
  private static final int BURST_BYTES = 12 << 20;

  /** Each size of a string gets one part of the data, and each kind of collection half of one. */
  private static final int PARTS = 12;

  private final LimitedServer server;
  private final Random random;
  private final long dataBytes;
  private final Map<String, Long> outcomes;
  private final List<RespClient> connections = new ArrayList<>();
  private final String noise;

  /**
   * Connects the clients.
   *
   * @param dataBytes roughly the most that all keys add up to
   * @param outcomes counts replies, errors by their code, and disconnections; thread-safe
   */
  StressClients(
      LimitedServer server, int clients, long seed, long dataBytes, Map<String, Long> outcomes)
      throws IOException {
    this.server = server;
    this.random = new Random(seed);
    this.dataBytes = dataBytes;
    this.outcomes = outcomes;
    int[] letters = random.ints(SIZES[SIZES.length - 1], '!', '~').toArray();
    noise = new String(letters, 0, letters.length);
    for (int i = 0; i < clients; i++) {
      connections.add(server.connect());
    }
  }

  /** Sends one request on each of many connections, and only then reads the replies. */
  void burst() throws IOException {
    int size = SIZES[random.nextInt(SIZES.length)];
    Collections.shuffle(connections, random);
    List<Integer> sent = new ArrayList<>();
    for (int i : IntStream.range(0, Math.min(connections.size(), BURST_BYTES / size)).toArray()) {
      try {
        connections.get(i).send(request(size));
        sent.add(i);
      } catch (IOException closed) {
        reconnect(i);
      }
    }
    for (int i : sent) {
      try {
        RespValue reply = connections.get(i).receive(PATIENCE_MILLIS);
        count(reply instanceof RespValue.ErrorReply e ? e.message().split(" ", 2)[0] : "ok");
      } catch (IOException closed) {
        reconnect(i);
      }
    }
  }

  private String[] request(int size) {
    String value = noise.substring(0, size - random.nextInt(10));
    String string = key("string" + size, size);
    String element = value.substring(0, Math.min(value.length(), LARGEST_ELEMENT));
    String field = Integer.toString(random.nextInt(ELEMENTS));
    long collection = 2L * ELEMENTS * LARGEST_ELEMENT;
    return switch (random.nextInt(20)) {
      case 0, 1, 2, 3 -> new String[] {"GET", string};
      case 4 -> new String[] {"DEL", string};
      case 5 -> new String[] {"PUBLISH", CHANNEL, value};
      case 6, 7 -> new String[] {"HSET", key("hash", collection), field, element};
      case 8 -> new String[] {"HGETALL", key("hash", collection)};
      case 9 ->
          new String[] {"XADD", key("stream", collection), "MAXLEN", field, "*", field, element};
      case 10 -> new String[] {"LPUSH", key("list", collection), element};
      case 11 -> new String[] {"LTRIM", key("list", collection), "0", field};
      case 12 -> new String[] {"ZADD", key("zset", 4_000), field, "member" + size + field};
      case 13 -> new String[] {"SADD", key("set", 4_000), "member" + size + field};
      default -> new String[] {"SET", string, value};
    };
  }

  private String key(String kind, long bytesOfEach) {
    return kind + ":" + random.nextLong(Math.max(1, dataBytes / PARTS / (bytesOfEach + 100)));
  }

  private void reconnect(int index) throws IOException {
    count("disconnected");
    connections.get(index).close();
    connections.set(index, server.connect());
  }

  private void count(String outcome) {
    outcomes.merge(outcome, 1L, Long::sum);
  }

  @Override
  public void close() {
    connections.forEach(RespClient::close);
  }
}
