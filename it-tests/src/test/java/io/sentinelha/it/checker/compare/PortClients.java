package io.sentinelha.it.checker.compare;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.Map;

/** Keeps one connection to each port of a run, because connecting costs more than polling. */
final class PortClients implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 3_000;

  private final Map<Integer, RespClient> open = new HashMap<>();

  /** Returns the reply, or an error reply if there is none. */
  RespValue call(int port, String... command) {
    return call(port, TIMEOUT_MILLIS, command);
  }

  RespValue call(int port, int timeoutMillis, String... command) {
    boolean isReused = open.containsKey(port);
    try {
      RespClient client = open.get(port);
      if (client == null) {
        client = new RespClient(port, TIMEOUT_MILLIS);
        open.put(port, client);
      }
      client.send(command);
      return client.receive(timeoutMillis);
    } catch (IOException e) {
      RespClient broken = open.remove(port);
      if (broken != null) {
        broken.close();
      }
      // A restart or a supervisor's CLIENT KILL has closed the connection since its last use.
      return isReused && !(e instanceof SocketTimeoutException)
          ? call(port, timeoutMillis, command)
          : new RespValue.ErrorReply("UNREACHABLE " + e.getMessage());
    }
  }

  String text(int port, String... command) {
    return RespClient.text(call(port, command));
  }

  /** Throws if the reply is an error. */
  void require(int port, String... command) throws IOException {
    if (call(port, command) instanceof RespValue.ErrorReply error) {
      throw new IOException(command[0] + " on port " + port + " failed: " + error.message());
    }
  }

  @Override
  public void close() {
    open.values().forEach(RespClient::close);
  }
}
