package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.command.PendingScript;
import io.sentinelha.core.engine.Effect;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scripts run in order, with limited concurrency and with retries. */
final class ScriptQueueTest {

  private static final int KILLED = 137;

  private final ScriptQueue queue = new ScriptQueue();

  private void add(String name) {
    queue.add(new Effect.RunScript(List.of(name, "+sdown"), 60_000, 30_000), 0);
  }

  private ScriptQueue.Job start(long now) {
    ScriptQueue.Job job = queue.due(now).get(0);
    queue.started(job, 7, now);
    return job;
  }

  @Test
  void oneThatSucceedsIsForgotten() {
    add("/a");
    assertThat(queue.ended(start(0), 0, 10)).isEmpty();
    assertThat(queue.pending(10)).isEmpty();
  }

  @Test
  void aFailedScriptIsReportedAndNotRetried() {
    add("/a");
    assertThat(queue.ended(start(0), 3, 10)).hasValue("/a 0 3");
    assertThat(queue.pending(10)).isEmpty();
  }

  @Test
  void status1AndSignalsAreRetriedWithBackoff() {
    add("/a");
    assertThat(queue.ended(start(0), 1, 1_000)).isEmpty();
    assertThat(queue.nextTry(1_000)).isEqualTo(30_000);
    assertThat(queue.due(30_999)).isEmpty();
    assertThat(queue.ended(start(31_000), KILLED, 32_000)).isEmpty();
    assertThat(queue.pending(32_000))
        .containsExactly(new PendingScript(List.of("/a", "+sdown"), false, 0, 60_000, 2));
  }

  @Test
  void theTenthRunIsTheLast() {
    add("/a");
    long now = 0;
    for (int run = 1; run < ScriptQueue.MAX_RUNS; run++) {
      assertThat(queue.ended(start(now), 1, now)).isEmpty();
      now += queue.nextTry(now);
    }
    assertThat(queue.ended(start(now), KILLED, now)).hasValue("/a 9 0");
  }

  @Test
  void someRunAtOnceAndTheOthersWait() {
    for (int i = 0; i < 20; i++) {
      add("/" + i);
    }
    List<ScriptQueue.Job> first = queue.due(0);
    assertThat(first).hasSize(ScriptQueue.MAX_RUNNING);
    first.forEach(job -> queue.started(job, 7, 0));
    assertThat(queue.due(0)).isEmpty();
    queue.ended(first.get(0), 0, 0);
    assertThat(queue.due(0))
        .extracting(job -> job.script().command().get(0))
        .containsExactly("/16");
    assertThat(queue.waiting()).isEqualTo(4);
  }

  @Test
  void whenThereAreTooManyTheOldestThatWaitsIsForgotten() {
    add("/runs");
    start(0);
    for (int i = 0; i < ScriptQueue.MAX_QUEUED; i++) {
      add("/" + i);
    }
    assertThat(queue.pending(0))
        .hasSize(ScriptQueue.MAX_QUEUED)
        .extracting(script -> script.argv().get(0))
        .startsWith("/runs", "/1");
  }
}
