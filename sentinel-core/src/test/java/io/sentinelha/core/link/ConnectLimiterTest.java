package io.sentinelha.core.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.util.HashedWheelTimer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ConnectLimiterTest {

  private static final int MANY = 1_000;

  private final HashedWheelTimer timer = new HashedWheelTimer();
  private final ConnectLimiter turnstile = new ConnectLimiter(timer, Runnable::run);
  private final List<Runnable> begun = new CopyOnWriteArrayList<>();

  private boolean busy;

  private void enter(boolean wanted) {
    turnstile.submit(new ConnectLimiter.Attempt(() -> wanted, () -> busy, begun::add));
  }

  @AfterEach
  void stop() {
    timer.stop();
  }

  @Test
  void attemptsWaitingForTheRemoteEndFreeTheirSlots() {
    for (int i = 0; i < MANY; i++) {
      enter(true);
    }
    assertThat(begun).as("at first").hasSizeLessThan(MANY);

    await().until(() -> begun.size() == MANY);
  }

  @Test
  void attemptsWithLocalWorkKeepTheirSlots() {
    busy = true;
    for (int i = 0; i < MANY; i++) {
      enter(true);
    }
    for (int ended = 0; ended < MANY; ended++) {
      assertThat(begun).hasSize(Math.min(MANY, 64 + ended));
      begun.get(ended).run();
      begun.get(ended).run();
    }
  }

  @Test
  void cancelledAttemptsAreSkipped() {
    busy = true;
    for (int i = 0; i < 64; i++) {
      enter(true);
    }
    for (int i = 0; i < 100_000; i++) {
      enter(false);
    }
    enter(true);
    begun.get(0).run();

    assertThat(begun).hasSize(65);
  }
}
