package io.sentinelha.it.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;

/** A redis-sentinel and a Sentinel HA supervisor, each monitoring its own, identical group. */
final class Pair implements AutoCloseable {

  private static final int PATIENCE_MILLIS = 30_000;

  final Solo real;
  final Solo ours;

  private Pair(Solo real, Solo ours) {
    this.real = real;
    this.ours = ours;
  }

  static Pair start(Path folder) throws IOException {
    Solo real = Solo.start("redis", Side.REDIS, folder);
    try {
      return new Pair(real, Solo.start("ours", Side.OURS, folder));
    } catch (IOException | RuntimeException e) {
      real.close();
      throw e;
    }
  }

  /** Asserts that a request gets the same reply and publishes the same events on both sides. */
  void assertSame(String step) throws IOException {
    Solo.Outcome expected = real.take(step);
    assertThat(ours.take(step)).as(step).isEqualTo(expected);
  }

  /** Asserts that the replies become equal; they can differ while links are reconnecting. */
  void assertSoonSame(String step) {
    AtomicReference<String> difference = new AtomicReference<>("");
    try {
      Await.until(
          step,
          PATIENCE_MILLIS,
          () -> {
            String their = real.take(step).reply();
            String our = ours.take(step).reply();
            difference.set(their + "\n" + our);
            return our.equals(their);
          });
    } catch (IllegalStateException e) {
      throw new AssertionError(step + " never got equal replies:\n" + difference, e);
    }
  }

  /** Asserts that Sentinel HA has the given outcome and redis-sentinel a different one. */
  void assertDiffers(String step, Solo.Outcome our) throws IOException {
    Solo.Outcome their = real.take(step);
    assertThat(ours.take(step)).as(step).isEqualTo(our).isNotEqualTo(their);
  }

  @Override
  public void close() throws IOException {
    real.close();
    ours.close();
  }
}
