package io.sentinelha.server.diff;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The three connections that a comparison uses to one server: admin, main and blocking client. */
final class ServerConnections implements AutoCloseable {

  private static final long POLL_NANOS = 200_000;

  final DiffConnection admin;
  private final DiffConnection main;
  private final DiffConnection waiter;
  private final String waiterId;
  private boolean pending;

  ServerConnections(int port, boolean resp3) throws IOException {
    admin = new DiffConnection(port);
    main = new DiffConnection(port);
    waiter = new DiffConnection(port);
    waiterId = new String(waiter.call("CLIENT", "ID"), ISO_8859_1).substring(1).trim();
    if (resp3) {
      main.call("HELLO", "3");
      waiter.call("HELLO", "3");
    }
  }

  void send(List<Step> steps) throws IOException {
    main.send(steps);
  }

  List<byte[]> receive(int count) throws IOException {
    List<byte[]> replies = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      replies.add(main.receive());
    }
    return replies;
  }

  /** Sends a command on the blocking client; returns once it has replied or is blocked. */
  void sendToWait(Step step) throws IOException {
    waiter.send(List.of(step));
    pending = true;
    while (!waiter.hasReply() && !isWaiting()) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private boolean isWaiting() throws IOException {
    String clients = new String(admin.call("INFO", "clients"), ISO_8859_1);
    return clients.contains("blocked_clients:1");
  }

  /** Unblocks the blocking client if necessary and returns its reply. */
  byte[] endWait() throws IOException {
    if (!pending) {
      return new byte[] {'+', '\r', '\n'};
    }
    pending = false;
    admin.call("CLIENT", "UNBLOCK", waiterId);
    return waiter.receive();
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
