package io.sentinelha.server.warmup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A fake replica for the warm-up: receives the server's RDB and replication stream, and
 * acknowledges offsets.
 */
final class WarmUpReplica implements AutoCloseable {

  private static final long ACK_NANOS = 20_000_000;

  record Position(String replicationId, long offset) {
    static final Position NONE = new Position("?", -2);
  }

  private final WarmUpConnection master;
  private final WarmUpRequests requests = new WarmUpRequests();
  private final Thread reader = new Thread(this::replicate, "following replica");
  private final CompletableFuture<byte[]> dump = new CompletableFuture<>();
  private Position position;

  private WarmUpReplica(WarmUpConnection master, Position from) {
    this.master = master;
    this.position = from;
    reader.setDaemon(true);
  }

  /** Requests a partial sync, or a full one from {@link Position#NONE}. */
  static WarmUpReplica connect(String socket, Position from) throws IOException {
    WarmUpReplica replica = new WarmUpReplica(WarmUpConnection.to(socket), from);
    replica.reader.start();
    return replica;
  }

  /**
   * Returns the received RDB without its EOF mark; empty after a partial sync.
   *
   * @throws IOException if it does not arrive in time
   */
  byte[] awaitDump(int seconds) throws IOException {
    try {
      return dump.get(seconds, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the server sent no RDB", e);
    }
  }

  private void replicate() {
    try {
      requests.add("REPLCONF", "listening-port", "1");
      requests.add("REPLCONF", "capa", "eof", "capa", "psync2");
      master.out().write(requests.take());
      master.line();
      master.line();
      requests.add("PSYNC", position.replicationId, position.offset + 1);
      master.out().write(requests.take());
      String[] answer = master.line().split(" ");
      if (answer[0].equals("+FULLRESYNC")) {
        position = new Position(answer[1], Long.parseLong(answer[2]));
        dump.complete(master.upTo(master.line().substring("$EOF:".length())).getBytes(ISO_8859_1));
      } else if (answer[0].equals("+CONTINUE")) {
        dump.complete(new byte[0]);
      } else {
        throw new IOException("unexpected: " + answer[0]);
      }
      stream();
    } catch (IOException e) {
      dump.completeExceptionally(e); // No effect once the RDB has arrived.
    }
  }

  private void stream() throws IOException {
    byte[] bytes = new byte[64 << 10];
    long acknowledged = System.nanoTime() - ACK_NANOS;
    int got = 0;
    while (got >= 0) {
      position = new Position(position.replicationId, position.offset + got);
      if (System.nanoTime() - acknowledged >= ACK_NANOS) {
        acknowledged = System.nanoTime();
        requests.add("REPLCONF", "ACK", position.offset);
        master.out().write(requests.take());
      }
      got = master.in().read(bytes);
    }
  }

  /** Disconnects, and returns the position from which to resume. */
  Position disconnect() throws IOException {
    close();
    try {
      reader.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return position;
  }

  @Override
  public void close() throws IOException {
    master.close();
  }
}
