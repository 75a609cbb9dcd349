package io.sentinelha.it.standby;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.group.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The way to a group from another site. It delays both directions, and replaces the ports in the
 * supervisors' replies with its own, so that a client stays on this way.
 */
public final class SiteRelay implements AutoCloseable {

  private static final int CHUNK_BYTES = 64 << 10;
  private static final int CHUNKS_IN_FLIGHT = 256;

  @SuppressWarnings("ArrayRecordComponent") // Chunks are never compared.
  private record Chunk(byte[] bytes, long dueNanos) {}

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  /** Sees each request, and drops it by returning false. */
  volatile Predicate<String> filter = request -> true;

  private final Map<Integer, Integer> ports = new HashMap<>();
  private final List<Integer> supervisors;
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final long delayNanos;
  private boolean isSilent;

  public SiteRelay(List<Integer> supervisors, List<Integer> nodes, int delayMillis)
      throws IOException {
    delayNanos = TimeUnit.MILLISECONDS.toNanos(delayMillis);
    this.supervisors = supervisors;
    List<Integer> targets = new ArrayList<>(supervisors);
    targets.addAll(nodes);
    targets.forEach(target -> ports.put(target, Ports.free(1).get(0)));
    for (Map.Entry<Integer, Integer> pair : ports.entrySet()) {
      ServerSocket listener =
          new ServerSocket(pair.getValue(), 50, InetAddress.getLoopbackAddress());
      listeners.add(listener);
      spawn(() -> accept(listener, pair.getKey()), listener);
    }
  }

  /** The relay's port that leads to this one. */
  public int portFor(int target) {
    return Objects.requireNonNull(ports.get(target));
  }

  /** A silent relay keeps its connections open, and delivers their data afterwards. */
  public synchronized void setSilent(boolean isSilent) {
    this.isSilent = isSilent;
    notifyAll();
  }

  private synchronized void awaitEndOfSilence() throws InterruptedException {
    while (isSilent) {
      wait();
    }
  }

  List<Integer> supervisorPorts() {
    return supervisors.stream().map(ports::get).toList();
  }

  private void accept(ServerSocket listener, int target) throws IOException {
    while (!listener.isClosed()) {
      Socket client = listener.accept();
      try {
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        client.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        pipe(client, server, true, false);
        pipe(server, client, false, supervisors.contains(target));
      } catch (IOException down) {
        client.close();
      }
    }
  }

  private void pipe(Socket from, Socket to, boolean filters, boolean translates) {
    BlockingQueue<Chunk> queue = new ArrayBlockingQueue<>(CHUNKS_IN_FLIGHT);
    spawn(
        () -> {
          byte[] buffer = new byte[CHUNK_BYTES];
          for (int count = read(from, buffer); count > 0; count = read(from, buffer)) {
            byte[] bytes = Arrays.copyOf(buffer, count);
            if (!filters || filter.test(new String(bytes, ISO_8859_1))) {
              queue.put(
                  new Chunk(translates ? translate(bytes) : bytes, System.nanoTime() + delayNanos));
            }
          }
          queue.put(new Chunk(new byte[0], 0));
        },
        () -> {});
    spawn(
        () -> {
          for (Chunk chunk = queue.take(); chunk.bytes.length > 0; chunk = queue.take()) {
            TimeUnit.NANOSECONDS.sleep(chunk.dueNanos - System.nanoTime());
            awaitEndOfSilence();
            to.getOutputStream().write(chunk.bytes);
          }
        },
        to);
  }

  private static int read(Socket from, byte[] buffer) {
    try {
      return from.getInputStream().read(buffer);
    } catch (IOException closed) {
      return -1;
    }
  }

  /** All ports have five digits, and a supervisor's short replies arrive whole on loopback. */
  private byte[] translate(byte[] reply) {
    String text = new String(reply, ISO_8859_1);
    for (Map.Entry<Integer, Integer> pair : ports.entrySet()) {
      text = text.replace("$5\r\n" + pair.getKey(), "$5\r\n" + pair.getValue());
    }
    return text.getBytes(ISO_8859_1);
  }

  private void spawn(Task task, Closeable atEnd) {
    try {
      threads.execute(() -> {
        try (atEnd) {
          task.run();
        } catch (IOException | InterruptedException ended) {
          // One side has closed the connection, or the test is over.
        }
      });
    } catch (RejectedExecutionException closed) {
      // The test is over.
    }
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
    threads.shutdownNow();
  }
}
