package io.sentinelha.core.engine.machine;

import static io.sentinelha.core.engine.machine.EngineFixture.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.ProxyState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ProxyCountingTest {
  private final EngineFixture engine = EngineFixture.fresh();

  @Test
  void aProxyThatSaysNothingMayCountAnyReplicaUntilItLeaves() {
    engine.feed(new Event.ProxyCounts(NAME, "new", Optional.empty(), Optional.empty()));
    register("new");
    assertThat(obstacle()).isEmpty();

    register("old");
    assertThat(obstacle())
        .contains(
            "the proxy old:6379 counts every replica: it has not said which replicas it counts");

    engine.feed(new Event.ProxyLeft(NAME, "old"));
    assertThat(obstacle()).isEmpty();
  }

  @Test
  void aRegisteredProxyThatFallsBackGivesItsReason() {
    engine.feed(
        new Event.ProxyCounts(NAME, "new", Optional.of("NOPERM for INFO"), Optional.empty()));
    assertThat(obstacle()).isEmpty();

    register("new");
    assertThat(obstacle()).contains("the proxy new:6379 counts every replica: NOPERM for INFO");

    engine.feed(new Event.ProxyCounts(NAME, "new", Optional.empty(), Optional.empty()));
    assertThat(obstacle()).isEmpty();
  }

  private void register(String id) {
    engine.feed(
        new Event.ProxyReported(NAME, new ProxyState.Status(id, id + ":6379", "", 0, 0, 0)));
  }

  private Optional<String> obstacle() {
    return engine.master().proxies().whyNotAllCountMembers();
  }
}
