package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class EngineLoopTest {

  @Test
  void aFloodOfHellosIsDroppedButOtherEventsAreNot() throws Exception {
    DurableState state =
        new DurableState("a".repeat(40), Epoch.ZERO, DurableState.Identity.DEFAULT, List.of());
    AtomicInteger hellos = new AtomicInteger();
    CompletableFuture<Integer> hellosBeforeSave = new CompletableFuture<>();
    EngineLoop loop =
        new EngineLoop(
            new SupervisorEngine(state, 26379, new SplittableRandom(1), 1),
            (now, event) -> {
              hellos.addAndGet(event instanceof Event.HelloTold ? 1 : 0);
              if (event instanceof Event.Saved) {
                hellosBeforeSave.complete(hellos.get());
              }
              return List.of();
            },
            () -> 1,
            effect -> {},
            Runnable::run,
            hellosBeforeSave::completeExceptionally,
            SupervisorObserver.NONE);
    for (int i = 0; i < 2 * EngineLoop.MAX_QUEUED_HELLOS; i++) {
      loop.post(new Event.HelloTold("hello"));
    }
    loop.post(new Event.Saved(1));

    loop.start();
    try {
      assertThat(hellosBeforeSave.get(30, TimeUnit.SECONDS))
          .isEqualTo(EngineLoop.MAX_QUEUED_HELLOS);
    } finally {
      loop.stop();
    }
  }
}
