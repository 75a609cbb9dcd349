package io.sentinelha.bench.tls;

import io.sentinelha.bench.proxy.ProxiedGroup;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Many clients that send nothing during a switchover, and are checked after it. */
final class WaitingClients implements AutoCloseable {
  enum Kind {
    SUBSCRIBED,
    BLOCKED,
    IDLE
  }

  /** With one channel for all, delivering the messages would take more time than the switchover. */
  static final int CHANNELS = 200;

  private static final String END = "end";

  private final Kind kind;
  private final List<RespClient> clients = new ArrayList<>();

  WaitingClients(Kind kind) {
    this.kind = kind;
  }

  static String channel(int number) {
    return "news:" + number % CHANNELS;
  }

  void connect(ProxiedGroup group, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      RespClient client = group.connect(i);
      clients.add(client);
      RespValue reply =
          kind == Kind.SUBSCRIBED ? client.call("SUBSCRIBE", channel(i)) : client.call("PING");
      if (reply instanceof RespValue.ErrorReply error) {
        throw new IOException("client " + i + " was refused: " + error.message());
      }
      if (kind == Kind.BLOCKED) {
        client.send("BLPOP", "jobs:" + i, "0");
      }
    }
  }

  /** Counts those that are disconnected, or did not get each of their messages exactly once. */
  int countHarmed(RespClient sender, int published) throws IOException {
    for (int i = 0; i < CHANNELS; i++) {
      sender.call("PUBLISH", channel(i), END);
    }
    int harmed = 0;
    for (int i = 0; i < clients.size(); i++) {
      try {
        harmed += isIntact(i, sender, published) ? 0 : 1;
      } catch (IOException disconnected) {
        harmed++;
      }
    }
    return harmed;
  }

  private boolean isIntact(int number, RespClient sender, int published) throws IOException {
    RespClient client = clients.get(number);
    return switch (kind) {
      case IDLE -> RespClient.text(client.call("PING")).equals("PONG");
      case BLOCKED -> {
        sender.call("RPUSH", "jobs:" + number, END);
        client.send("BLPOP", "jobs:" + number, "0");
        yield nextPayload(client).equals(END);
      }
      case SUBSCRIBED ->
          messages(client)
              .equals(
                  IntStream.iterate(number % CHANNELS, n -> n < published, n -> n + CHANNELS)
                      .mapToObj(Integer::toString)
                      .toList());
    };
  }

  private static List<String> messages(RespClient client) throws IOException {
    List<String> messages = new ArrayList<>();
    for (String next = nextPayload(client); !next.equals(END); next = nextPayload(client)) {
      messages.add(next);
    }
    return messages;
  }

  private static String nextPayload(RespClient client) throws IOException {
    List<RespValue> parts = RespClient.elements(client.receive(ProxiedGroup.TIMEOUT_MILLIS));
    return parts.isEmpty() ? "" : RespClient.text(parts.getLast());
  }

  @Override
  public void close() {
    clients.forEach(RespClient::close);
    clients.clear();
  }
}
