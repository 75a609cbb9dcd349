package io.sentinelha.bench.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.sentinelha.bench.support.RealTimePriority;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * An open-loop client that overwrites random keys at a fixed rate. Latency runs from when a request
 * was due, which avoids coordinated omission.
 */
final class SteadyWriter implements AutoCloseable {

  private static final long TICK_NANOS = 500_000;

  /** Digits of a key. */
  private static final int KEY = 10;

  private static final int KEY_AT = "*3\r\n$3\r\nSET\r\n$10\r\n".length();

  /** Bytes after a value. Its last digits are a counter, so every write changes the data. */
  private static final int VALUE_END = 2;

  private static final int LONGEST_RUN_SECONDS = 600;
  private static final int LONGEST_DRAIN_MILLIS = 60_000;

  private final Socket socket;
  private final int keys;
  private final int perTick;
  private final int valueBytes;
  private final SplittableRandom random = new SplittableRandom(1);
  private final LinkedBlockingQueue<Long> due = new LinkedBlockingQueue<>();
  private final long[] times;
  private final Thread sender = new Thread(this::send, "writer");
  private final Thread receiver = new Thread(this::receive, "reader");
  private volatile int count;
  private volatile boolean paused;

  /** True once the sender has seen the pause request and stopped sending. */
  private volatile boolean resting;

  private volatile boolean closed;

  /** False if the sender or the receiver was denied real-time priority. */
  private volatile boolean realTime = true;

  /** Starts writing immediately. Values must have at least 10 bytes. */
  SteadyWriter(int port, int keys, int perSecond, int valueBytes) throws IOException {
    long ticks = 1_000_000_000L / TICK_NANOS;
    if (perSecond < ticks || perSecond % ticks != 0) {
      throw new IOException("--rate must be a multiple of " + ticks + ": got " + perSecond);
    }
    this.valueBytes = valueBytes;
    this.socket = new Socket(InetAddress.getLoopbackAddress(), port);
    this.keys = keys;
    this.perTick = (int) (perSecond / ticks);
    this.times = new long[perSecond * LONGEST_RUN_SECONDS];
    socket.setTcpNoDelay(true);
    sender.setDaemon(true);
    receiver.setDaemon(true);
    sender.start();
    receiver.start();
  }

  /** Describes how reliable the latencies are. */
  String note() {
    return realTime
        ? "the client runs in real time, as if it had a machine of its own"
        : "the client may not run in real time (that needs chrt and root): where it waits for a"
            + " processor, its times are too long";
  }

  private void askForRealTime() {
    if (!RealTimePriority.request()) {
      realTime = false;
    }
  }

  /** Pauses and waits for all replies, or resumes. Throws IllegalStateException on timeout. */
  void pause(boolean on) {
    resting = false;
    paused = on;
    if (on) {
      Await.until("every write is answered", LONGEST_DRAIN_MILLIS, () -> resting && due.isEmpty());
    }
  }

  /** Returns the number of replies so far. */
  int answered() {
    return count;
  }

  /** Returns a latency percentile, in milliseconds, of the requests in an index range. */
  double percentile(int from, int to, double share) {
    long[] sorted = Arrays.copyOfRange(times, from, to);
    Arrays.sort(sorted);
    return SummaryStatistics.percentile(sorted, share);
  }

  /** Returns the index of the slowest request in a range, or {@code from} if it is empty. */
  int longest(int from, int to) {
    int longest = from;
    for (int i = from; i < to; i++) {
      if (times[i] > times[longest]) {
        longest = i;
      }
    }
    return longest;
  }

  private void send() {
    // Build the requests once, to avoid CPU use and GC pauses during the measurement.
    byte[] one =
        String.format(
                Locale.ROOT,
                "*3\r\n$3\r\nSET\r\n$10\r\n%s\r\n$%d\r\n%s\r\n",
                "0".repeat(KEY),
                valueBytes,
                "w".repeat(valueBytes))
            .getBytes(US_ASCII);
    byte[] requests = new byte[perTick * one.length];
    for (int i = 0; i < perTick; i++) {
      System.arraycopy(one, 0, requests, i * one.length, one.length);
    }
    int turn = 0;
    askForRealTime();
    try {
      OutputStream to = socket.getOutputStream();
      long next = System.nanoTime();
      while (!closed) {
        next += TICK_NANOS;
        LockSupport.parkNanos(next - System.nanoTime());
        if (paused) {
          resting = true;
          next = System.nanoTime();
          continue;
        }
        for (int i = 0; i < perTick; i++) {
          number(random.nextInt(keys), requests, i * one.length + KEY_AT);
          number(turn++, requests, (i + 1) * one.length - VALUE_END - KEY);
          due.add(next);
        }
        to.write(requests);
      }
    } catch (IOException e) {
      closed = true;
    }
  }

  private static void number(int value, byte[] into, int from) {
    int left = value;
    for (int at = from + KEY - 1; at >= from; at--) {
      into[at] = (byte) ('0' + left % 10);
      left /= 10;
    }
  }

  private void receive() {
    askForRealTime();
    byte[] chunk = new byte[64 << 10];
    int rest = 0;
    try {
      InputStream from = socket.getInputStream();
      while (!closed) {
        int got = from.read(chunk);
        if (got < 0) {
          return;
        }
        long now = System.nanoTime();
        rest += got;
        for (; rest >= 5 && count < times.length; rest -= 5) { // +OK and the end of the line.
          int at = count; // Written by this thread alone.
          Long since = due.poll();
          times[at] = since == null ? 0 : now - since;
          count = at + 1;
        }
      }
    } catch (IOException e) {
      closed = true;
    }
  }

  @Override
  public void close() throws IOException {
    closed = true;
    socket.close();
  }
}
