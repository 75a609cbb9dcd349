package io.sentinelha.it.bundled;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;

/**
 * Pings every server of a group every 50 ms and records when it replied, as an independent measure
 * of availability.
 */
final class AvailabilityProbe implements AutoCloseable {

  private static final int PERIOD_MILLIS = 50;
  private static final int CONNECT_MILLIS = 200;

  private final Map<Integer, NavigableSet<Long>> answers = new ConcurrentHashMap<>();
  private volatile boolean stopped;

  AvailabilityProbe(ProcessGroup group) {
    for (ServerProcess server : group.servers()) {
      new Thread(() -> run(server.port), "pulse of " + server.port).start();
    }
  }

  private void run(int port) {
    while (!stopped) {
      try (RespClient client = new RespClient(port, CONNECT_MILLIS)) {
        while (!stopped) {
          client.send("PING");
          awaitAnswer(client);
          rest();
        }
      } catch (IOException e) {
        rest(); // The server is down; reconnect.
      }
    }
  }

  /** Any reply counts, including an error. */
  private void awaitAnswer(RespClient client) throws IOException {
    while (!stopped) {
      try {
        client.receive(CONNECT_MILLIS);
        answersOf(client.port).add(System.nanoTime());
        return;
      } catch (SocketTimeoutException e) {
        // A paused server may resume; keep waiting.
      }
    }
  }

  private NavigableSet<Long> answersOf(int port) {
    return answers.computeIfAbsent(port, p -> new ConcurrentSkipListSet<>());
  }

  private static void rest() {
    try {
      TimeUnit.MILLISECONDS.sleep(PERIOD_MILLIS); // The sampling interval.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The process is ending.
    }
  }

  /** The longest interval between two times in which a server did not reply. */
  long longestSilenceNanos(int port, long from, long to) {
    long longest = 0;
    long last = from;
    for (long answer : answersOf(port).subSet(from, to)) {
      longest = Math.max(longest, answer - last);
      last = answer;
    }
    return Math.max(longest, to - last);
  }

  @Override
  public void close() {
    stopped = true;
  }
}
