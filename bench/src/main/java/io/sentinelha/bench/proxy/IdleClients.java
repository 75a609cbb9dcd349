package io.sentinelha.bench.proxy;

import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Many clients of a proxy that have session state and stay silent until after a switchover. */
final class IdleClients implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String DATABASE = "1";
  private static final String COUNTER = "moved";

  private final List<RespClient> clients = new ArrayList<>();

  void connect(int port, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      RespClient client = new RespClient(port, TIMEOUT_MILLIS);
      clients.add(client);
      client.send("SELECT", DATABASE);
      expectSuccess(client);
    }
  }

  /**
   * Returns the milliseconds from the request for a switchover until every client has written to
   * the new master. The write includes any work that the proxy defers while a client is idle.
   */
  double move(ProcessGroup group) throws IOException {
    long began = System.nanoTime();
    ServerProcess master = group.switchover();
    for (RespClient client : clients) {
      client.send("INCR", COUNTER);
    }
    for (RespClient client : clients) {
      expectSuccess(client);
    }
    double millis = SummaryStatistics.millis(began, System.nanoTime());
    try (RespClient direct = group.connect(master)) {
      direct.call("SELECT", DATABASE);
      String writes = RespClient.text(direct.call("GETSET", COUNTER, "0"));
      if (!writes.equals(Integer.toString(clients.size()))) {
        throw new IOException("the new master has " + writes + " of " + clients.size() + " writes");
      }
    }
    return millis;
  }

  private static void expectSuccess(RespClient client) throws IOException {
    if (client.receive(TIMEOUT_MILLIS) instanceof RespValue.ErrorReply error) {
      throw new IOException("a client of the proxy got an error: " + error.message());
    }
  }

  @Override
  public void close() {
    clients.forEach(RespClient::close);
  }
}
