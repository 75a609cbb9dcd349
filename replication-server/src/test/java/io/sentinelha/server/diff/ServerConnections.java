package io.sentinelha.server.diff;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The three connections that a comparison uses to one server: admin, main and blocking client. */
final class ServerConnections implements AutoCloseable {

  private static final long POLL_NANOS = 200_000;

  final RawClient admin;
  private final RawClient main;
  private final RawClient waiter;
  private final String waiterId;
  private boolean pending;

  ServerConnections(int port, boolean resp3) throws IOException {
    admin = new RawClient(port);
    main = new RawClient(port);
    waiter = new RawClient(port);
    waiterId = waiter.call("CLIENT", "ID").substring(1).trim();
    if (resp3) {
      main.call("HELLO", "3");
      waiter.call("HELLO", "3");
    }
  }

  void send(List<Step> steps) throws IOException {
    Step.sendAll(steps, main);
  }

  List<byte[]> receive(int count) throws IOException {
    List<byte[]> replies = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      replies.add(main.receive().getBytes(ISO_8859_1));
    }
    return replies;
  }

  /** Sends a command on the blocking client; returns once it has replied or is blocked. */
  void sendToWait(Step step) throws IOException {
    Step.sendAll(List.of(step), waiter);
    pending = true;
    while (!waiter.hasReply() && !isWaiting()) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private boolean isWaiting() throws IOException {
    String clients = admin.call("INFO", "clients");
    return clients.contains("blocked_clients:1");
  }

  /** Unblocks the blocking client if necessary and returns its reply. */
  byte[] endWait() throws IOException {
    if (!pending) {
      return new byte[] {'+', '\r', '\n'};
    }
    pending = false;
    admin.call("CLIENT", "UNBLOCK", waiterId);
    return waiter.receive().getBytes(ISO_8859_1);
  }

  boolean isPending() {
    return pending;
  }

  @Override
  public void close() throws IOException {
    admin.close();
    main.close();
    waiter.close();
  }
}
