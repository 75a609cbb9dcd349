package io.sentinelha.server.warmup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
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

  /** A replication ID and offset. */
  record Position(String replicationId, long offset) {}

  private final SocketChannel channel;
  private final InputStream in;
  private final Thread reader = new Thread(this::replicate, "following replica");
  private final CompletableFuture<byte[]> dump = new CompletableFuture<>();
  private Position position;

  private WarmUpReplica(SocketChannel channel, Position from) {
    this.channel = channel;
    this.in = new BufferedInputStream(Channels.newInputStream(channel));
    this.position = from;
    reader.setDaemon(true);
  }

  /** Connects and requests a full sync. */
  static WarmUpReplica fresh(String socket) throws IOException {
    return resuming(socket, new Position("?", -2));
  }

  /** Connects and requests a partial sync from the given position. */
  static WarmUpReplica resuming(String socket, Position from) throws IOException {
    SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
    WarmUpReplica replica = new WarmUpReplica(channel, from);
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
      WarmUpRequests requests = new WarmUpRequests();
      requests.add("REPLCONF", "listening-port", "1");
      requests.add("REPLCONF", "capa", "eof", "capa", "psync2");
      send(requests);
      line();
      line();
      requests.add("PSYNC", position.replicationId, Long.toString(position.offset + 1));
      send(requests);
      String[] answer = line().split(" ");
      if (answer[0].equals("+FULLRESYNC")) {
        position = new Position(answer[1], Long.parseLong(answer[2]));
        dump.complete(upTo(line().substring("$EOF:".length())));
      } else if (answer[0].equals("+CONTINUE")) {
        dump.complete(new byte[0]);
      } else {
        throw new IOException("unexpected: " + answer[0]);
      }
      stream(requests);
    } catch (IOException e) {
      dump.completeExceptionally(e); // No effect once the RDB has arrived.
    }
  }

  private void stream(WarmUpRequests requests) throws IOException {
    byte[] bytes = new byte[64 << 10];
    long acknowledged = System.nanoTime() - ACK_NANOS;
    int got = 0;
    while (got >= 0) {
      position = new Position(position.replicationId, position.offset + got);
      if (System.nanoTime() - acknowledged >= ACK_NANOS) {
        acknowledged = System.nanoTime();
        requests.add("REPLCONF", "ACK", Long.toString(position.offset));
        send(requests);
      }
      got = in.read(bytes);
    }
  }

  private void send(WarmUpRequests requests) throws IOException {
    Channels.newOutputStream(channel).write(requests.take());
  }

  /** Reads the next line, skipping the empty keep-alive lines. */
  private String line() throws IOException {
    String line = WarmUpMaster.line(in);
    return line.isEmpty() ? line() : line;
  }

  private byte[] upTo(String end) throws IOException {
    StringBuilder all = new StringBuilder();
    while (all.indexOf(end, all.length() - end.length()) < 0) {
      all.append(WarmUpMaster.next(in));
    }
    return all.substring(0, all.length() - end.length()).getBytes(ISO_8859_1);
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
    channel.close();
  }
}
