package io.sentinelha.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.SlowWrite;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class StateSaverTest {

  private static final long PATIENCE_SECONDS = 30;

  private final DurableState state =
      new DurableState("a".repeat(40), Epoch.ZERO, DurableState.Identity.DEFAULT, List.of());
  private final BlockingQueue<Event> outcomes = new LinkedBlockingQueue<>();

  @Test
  void anUnexpectedFailureIsReportedAndTheNextSaveRuns() throws Exception {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    StateStore store =
        (any, isRequested) -> {
          if (isFirst.getAndSet(false)) {
            throw new IllegalArgumentException("no path");
          }
        };

    try (StateSaver saver = new StateSaver(store, outcomes::add, (ok, nanos) -> {})) {
      saver.start();
      saver.save(new Effect.Save(1, state, false));
      assertThat(outcomes.poll(PATIENCE_SECONDS, TimeUnit.SECONDS))
          .isEqualTo(new Event.SaveFailed(1, "no path"));
      saver.save(new Effect.Save(2, state, false));
      assertThat(outcomes.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo(new Event.Saved(2));
    }
  }

  @Test
  void aWaitForTheCompactionCoversASaveThatIsStillPending() {
    List<String> calls = new CopyOnWriteArrayList<>();
    StateStore store =
        new StateStore() {
          @Override
          public void save(DurableState any, boolean isRequested) {
            calls.add("save");
          }

          @Override
          public boolean needsCompaction() {
            return calls.equals(List.of("save"));
          }

          @Override
          public void compact() {
            calls.add("compact");
          }
        };

    try (StateSaver saver = new StateSaver(store, outcomes::add, StateSaver.Observer.NONE)) {
      saver.start();
      saver.save(new Effect.Save(1, state, false));
      saver.awaitCompaction(TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS));

      assertThat(calls).containsExactly("save", "compact");
    }
  }

  @Test
  void closeWaitsForASlowSave() throws Exception {
    SlowWrite write = new SlowWrite();
    StateSaver saver =
        new StateSaver(
            (any, isRequested) -> write.block(), outcomes::add, StateSaver.Observer.NONE);
    saver.start();
    saver.save(new Effect.Save(1, state, false));

    write.assertAwaitedBy(saver::close);

    assertThat(outcomes).containsExactly(new Event.Saved(1));
  }
}
