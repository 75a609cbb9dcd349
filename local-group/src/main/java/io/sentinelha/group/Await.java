package io.sentinelha.group;

import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

/** Polls a condition until it holds or a timeout expires. */
public final class Await {

  /** A condition to poll. An IOException counts as false, since a server may be restarting. */
  @FunctionalInterface
  public interface Condition {
    boolean holds() throws IOException;
  }

  private static final long PAUSE_NANOS = 10_000_000;

  /** Long enough for any test server to start and load its data. */
  private static final int START_MILLIS = 120_000;

  private Await() {}

  /** Waits until a server has loaded its data and answers PING. */
  public static void ready(int port) {
    until(
        "port " + port + " answers PING",
        START_MILLIS,
        () -> {
          try (RespClient client = new RespClient(port, 1000)) {
            return RespClient.text(client.call("PING")).equals("PONG");
          }
        });
  }

  /** Waits for a condition; on timeout throws IllegalStateException with its last I/O error. */
  public static void until(String what, int millis, Condition condition) {
    until(what, millis, PAUSE_NANOS, condition);
  }

  static void until(String what, int millis, long pauseNanos, Condition condition) {
    long end = System.nanoTime() + millis * 1_000_000L;
    String reason = "";
    while (System.nanoTime() < end) {
      try {
        if (condition.holds()) {
          return;
        }
        reason = "";
      } catch (IOException e) {
        reason = " (" + e.getMessage() + ")";
      }
      LockSupport.parkNanos(pauseNanos);
    }
    throw new IllegalStateException(
        "timed out after " + millis + " ms waiting until: " + what + reason);
  }
}
