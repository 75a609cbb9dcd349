package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.supervisor.NamespaceNetwork.Host;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.SentinelWriter.Acknowledged;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A client on one side of a partition. It writes one key at a time at full speed, and waits for a
 * reply as long as its side can reach the server.
 */
final class PartitionWriter implements AutoCloseable {

  /** The network as a client on one side sees it. */
  interface Side {

    /** Returns the master to write to, or empty if none is known. */
    Optional<Host> master();

    boolean reaches(Host host);
  }

  private static final long PAUSE_NANOS = 10_000_000;
  private static final int CONNECT_MILLIS = 500;
  private static final int POLL_MILLIS = 50;

  private final Side side;
  private final String prefix;
  private final List<Acknowledged> acknowledged = new ArrayList<>();
  private final Thread thread = new Thread(this::run, "writer");
  private volatile boolean stopped;
  private long sequence;

  /** Starts writing immediately. */
  PartitionWriter(Side side, String prefix) {
    this.side = side;
    this.prefix = prefix;
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    while (!stopped) {
      Optional<Host> host = side.master().filter(side::reaches);
      if (host.isPresent()) {
        try {
          writeTo(host.get());
        } catch (IOException e) {
          LockSupport.parkNanos(PAUSE_NANOS); // Then look up the master again.
        }
      } else {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  /** Returns when the client should switch servers. */
  private void writeTo(Host host) throws IOException {
    try (RespClient client =
        new RespClient(host.outside(), PartitionedGroup.SERVER_PORT, CONNECT_MILLIS)) {
      while (!stopped && side.reaches(host)) {
        sequence++;
        client.send("SET", prefix + ":" + sequence, Long.toString(sequence));
        String reply = RespClient.text(answer(client, host));
        if (!side.reaches(host)) {
          return; // The partition would have dropped this reply.
        }
        if (reply.equals("OK")) {
          synchronized (acknowledged) {
            acknowledged.add(new Acknowledged(sequence, System.nanoTime(), client.port));
          }
        } else {
          LockSupport.parkNanos(PAUSE_NANOS);
          if (!side.master().equals(Optional.of(host))) {
            return;
          }
        }
      }
    }
  }

  private RespValue answer(RespClient client, Host host) throws IOException {
    while (true) {
      try {
        return client.receive(POLL_MILLIS);
      } catch (SocketTimeoutException e) {
        if (stopped || !side.reaches(host)) {
          throw e;
        }
      }
    }
  }

  List<Acknowledged> acknowledged() {
    synchronized (acknowledged) {
      return List.copyOf(acknowledged);
    }
  }

  int count() {
    synchronized (acknowledged) {
      return acknowledged.size();
    }
  }

  List<Acknowledged> missingOn(RespClient server) throws IOException {
    return SentinelWriter.missing(server, prefix, acknowledged());
  }

  @Override
  public void close() {
    stopped = true;
    try {
      thread.join(5_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The process is ending.
    }
  }
}
