package io.sentinelha.resp.server.loop;

import java.time.Instant;

/** The server's source of wall-clock and monotonic time, which tests can replace. */
public interface ServerClock {

  /** Unix time in milliseconds. */
  long millis();

  /** Unix time in microseconds. */
  default long micros() {
    return 1000 * millis();
  }

  /** Monotonic time; only differences are meaningful. */
  long nanos();

  ServerClock SYSTEM =
      new ServerClock() {
        @Override
        public long millis() {
          return System.currentTimeMillis();
        }

        @Override
        public long micros() {
          Instant now = Instant.now();
          return 1_000_000 * now.getEpochSecond() + now.getNano() / 1000;
        }

        @Override
        public long nanos() {
          return System.nanoTime();
        }
      };
}
