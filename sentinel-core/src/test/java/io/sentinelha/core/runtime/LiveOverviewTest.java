package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Forecasts from a view that was published a second ago, while pings were in flight. */
final class LiveOverviewTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);

  private final EngineFixture engine = new EngineFixture(EngineFixture.state(1_000));

  private TimedView viewWithPingsInFlight() {
    engine.feed(new Event.Set(1, EngineFixture.NAME, List.of("quorum", "1")));
    engine.reach(EngineFixture.MASTER);
    engine.answerInfo(
        EngineFixture.MASTER, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");
    engine.reach(REPLICA);
    engine.answerInfo(
        REPLICA, "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379\r\nmaster_link_status:up");
    engine.advance(600); // The next pings go out.
    assertThat(engine.master().replicas().get(0).link().unansweredSince()).isNotNegative();
    return new TimedView(engine.view(), engine.now());
  }

  @Test
  @SuppressWarnings("NullAway") // A forecast without peers uses no history, observer or probe.
  void aPingInFlightDoesNotAgeWithTheView() {
    TimedView old = viewWithPingsInFlight();
    AtomicLong clock = new AtomicLong(old.at() + 1_000);
    AtomicInteger requests = new AtomicInteger();
    Runnable requestView = () -> clock.addAndGet(100L * requests.incrementAndGet());

    try (LiveOverview overview =
        new LiveOverview(() -> old, requestView, clock::get, event -> {}, null, null, null)) {
      Map<String, Object> forecast = overview.forecast(EngineFixture.NAME).join().orElseThrow();

      assertThat(forecast).containsEntry("outcome", "failover");
      assertThat(requests).as("requests for a newer view").hasPositiveValue();
    }
  }
}
