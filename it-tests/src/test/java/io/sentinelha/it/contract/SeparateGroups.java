package io.sentinelha.it.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.it.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** A redis-sentinel and a Sentinel HA supervisor, each monitoring its own, identical group. */
final class SeparateGroups implements AutoCloseable {

  private static final int WAIT_MILLIS = 30_000;

  final LoneSupervisor real;
  final LoneSupervisor ours;

  private SeparateGroups(LoneSupervisor real, LoneSupervisor ours) {
    this.real = real;
    this.ours = ours;
  }

  static SeparateGroups start(Path directory) throws IOException {
    LoneSupervisor real = LoneSupervisor.start("redis", Product.REDIS_SENTINEL, directory);
    try {
      return new SeparateGroups(real, LoneSupervisor.start("ours", Product.SUPERVISOR, directory));
    } catch (IOException | RuntimeException e) {
      real.close();
      throw e;
    }
  }

  /** Asserts that a request gets the same reply and publishes the same events on both sides. */
  void assertSame(String step) throws IOException {
    LoneSupervisor.Outcome expected = real.take(step);
    assertThat(ours.take(step)).as(step).isEqualTo(expected);
  }

  /** The same, apart from an event that Sentinel HA publishes after a time. */
  void assertSameApartFrom(String step, String timedEvent) throws IOException {
    LoneSupervisor.Outcome expected = real.take(step);
    LoneSupervisor.Outcome found = ours.take(step);
    List<String> events = found.events().stream().filter(e -> !e.equals(timedEvent)).toList();
    assertThat(new LoneSupervisor.Outcome(found.reply(), events)).as(step).isEqualTo(expected);
  }

  /** Asserts that the replies become equal; they can differ while links are reconnecting. */
  void assertSoonSame(String step) {
    AtomicReference<String> difference = new AtomicReference<>("");
    try {
      Await.until(
          step,
          WAIT_MILLIS,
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
  void assertDiffers(String step, LoneSupervisor.Outcome our) throws IOException {
    LoneSupervisor.Outcome their = real.take(step);
    assertThat(ours.take(step)).as(step).isEqualTo(our).isNotEqualTo(their);
  }

  @Override
  public void close() throws IOException {
    real.close();
    ours.close();
  }
}
