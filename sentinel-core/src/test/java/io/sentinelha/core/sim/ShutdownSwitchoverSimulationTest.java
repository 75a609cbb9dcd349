package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.HandoverRequest;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a master that asks a supervisor for a switchover before it shuts down. */
final class ShutdownSwitchoverSimulationTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);

  private final SimulationRun world = SimulationRun.of(1, 3, 2, SETTINGS);

  private void awaitDiscovery() {
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
  }

  private List<String> events(int supervisor) {
    return world.supervisor(supervisor).notices.stream().map(Notice::event).toList();
  }

  private void assertNoSwitchover() {
    assertThat(world.data(1).isMaster()).isTrue();
    assertThat(IntStream.rangeClosed(1, 3).boxed().flatMap(i -> events(i).stream()))
        .doesNotContain("+switchover", "+try-failover");
  }

  @Test
  void onlyTheAddressedSupervisorStartsTheSwitchover() {
    awaitDiscovery();
    world.data(1).requestHandover(new HandoverRequest(world.supervisor(2).runId(), MASTER));
    world.runUntil("it is demoted", () -> !world.data(1).isMaster(), 2_000);
    world.run(3_000);

    assertThat(events(2)).contains("+switchover", "+elected-leader", "+switch-master");
    assertThat(events(1)).doesNotContain("+switchover", "+try-failover");
    assertThat(events(3)).doesNotContain("+switchover", "+try-failover");
  }

  /** The master asks the next supervisor if the first is slow, so several may act at once. */
  @ParameterizedTest
  @ValueSource(ints = {20, 50, 100, 200, 500, 1_000})
  void concurrentRequestsLoseNoWrite(int between) {
    for (int i = 0; i < 3; i++) {
      world.addClient(MASTER, true, 5);
    }
    List<Integer> acknowledged = new ArrayList<>();
    awaitDiscovery();
    world.observe(
        new SimulationObserver() {
          @Override
          public void acknowledged(int write) {
            acknowledged.add(write);
          }
        });
    for (int i = 1; i <= 3; i++) {
      world.data(1).requestHandover(new HandoverRequest(world.supervisor(i).runId(), MASTER));
      world.run(between);
    }
    world.run(10_000);

    List<SimulatedDataServer> masters =
        world.dataOf(MASTER).stream().filter(SimulatedDataServer::isMaster).toList();
    assertThat(masters).hasSize(1).doesNotContain(world.data(1));
    BitSet kept = new BitSet();
    masters.get(0).data().mark(kept);
    assertThat(acknowledged).hasSizeGreaterThan(2_000).allMatch(kept::get);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void theSupervisorsPreferredReplicaTakesOver(int preferred) {
    awaitDiscovery();

    world
        .data(1)
        .requestHandover(
            new HandoverRequest(world.supervisor(2).runId(), MASTER)
                .withTarget(Optional.of(world.data(preferred).address)));

    world.runUntil("it is promoted", world.data(preferred)::isMaster, 2_000);
  }

  @Test
  void requestFromAReplicaIsIgnored() {
    awaitDiscovery();
    world.data(2).requestHandover(new HandoverRequest(world.supervisor(2).runId(), MASTER));
    world.run(3_000);
    assertNoSwitchover();
  }

  @Test
  void requestForAnotherNameOrSupervisorIsIgnored() {
    awaitDiscovery();
    world.data(1).requestHandover(new HandoverRequest(world.supervisor(2).runId(), "other"));
    world.data(1).requestHandover(new HandoverRequest("f".repeat(40), MASTER));
    world.run(3_000);
    assertNoSwitchover();
  }

  @Test
  void impossibleSwitchoverIsLoggedWithTheReason() {
    awaitDiscovery();
    world.data(2).setPriority(0);
    world.data(3).setPriority(0);
    world.run(11_000); // Wait for the next INFO.
    world.data(1).requestHandover(new HandoverRequest(world.supervisor(2).runId(), MASTER));
    world.run(3_000);
    assertNoSwitchover();
    assertThat(world.supervisor(2).notices)
        .filteredOn(notice -> notice.event().equals("-switchover-abort"))
        .singleElement()
        .asString()
        .contains("NOGOODSLAVE");
  }
}
