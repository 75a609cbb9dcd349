package io.sentinelha.core.runtime;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a subscriber learns if it looks up the master because of an event. */
final class ClientEventsTest {

  private record Published(String event, long at, List<Endpoint> named) {}

  private final SimulationRun world =
      SimulationRun.of(1, 3, 2, PrimarySettings.defaults(2).withDownAfterMillis(1_000));
  private final SimulatedSupervisor leader = (SimulatedSupervisor) world.members().get(0);
  private final Endpoint former = world.servers().get(0).address;
  private final List<Published> published = new ArrayList<>();
  private final ClientEvents events =
      new ClientEvents(
          leader::view,
          (event, details) -> published.add(new Published(event, world.scheduler.now(), named())));

  @BeforeEach
  void subscribe() {
    world.run(15_000);
    world.observe(
        new SimulationObserver() {
          @Override
          public void announced(SimulatedSentinel who, Notice notice) {
            if (who == leader) {
              events.publish(notice);
            }
          }
        });
  }

  @Test
  void theElectionOfASwitchoverIsPublishedWhenAllSupervisorsNameTheNewMaster() {
    switchOver(10_000, false);
    world.run(1_000);

    assertThat(first("+elected-leader").named).hasSize(1).doesNotContain(former);
  }

  @Test
  void theElectionOfAnAbortedSwitchoverIsPublishedToo() {
    world.servers().get(0).pause();
    switchOver(10_000, false);
    world.run(900);

    assertThat(first("+elected-leader").at).isEqualTo(first("-switchover-abort").at);
  }

  @Test
  void aSwitchoverEndsJustBeforeLettuceLooksUpTheMaster() {
    switchOver(10_000, true);
    world.run(6_000);

    assertThat(published.get(0).event).isEqualTo("+slave");
    assertThat(first("+convert-to-slave").at - published.get(0).at).isBetween(4_000L, 4_999L);
  }

  @Test
  void aShortTimeoutLeavesNoTimeForTheNotice() {
    switchOver(5_000, true);
    world.run(1_000);

    assertThat(named()).doesNotContain(former);
  }

  private void switchOver(long timeoutMillis, boolean hasLettuce) {
    events.switchOver(
        new Event.Switchover(1, MASTER, Optional.empty(), timeoutMillis),
        (millis, task) -> {
          world.scheduler.in(millis, task);
          return () -> {};
        },
        () -> hasLettuce,
        event -> leader.ask(id -> event, reply -> {}));
  }

  private List<Endpoint> named() {
    return world.members().stream().flatMap(m -> m.addressOf(MASTER).stream()).distinct().toList();
  }

  private Published first(String event) {
    return published.stream().filter(p -> p.event.equals(event)).findFirst().orElseThrow();
  }
}
