package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.World.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Farewell;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a master that asks a supervisor for a switchover before it shuts down. */
final class LeavingPrimaryTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);

  private final World world = World.of(1, 3, 2, SETTINGS);

  private void acquaint() {
    world.until("all supervisors know the group", world::isAcquainted, 15_000);
    world.run(3_000);
  }

  private List<String> events(int supervisor) {
    return world.supervisor(supervisor).notices.stream().map(Notice::event).toList();
  }

  private void nobodyActs() {
    assertThat(world.data(1).isPrimary()).isTrue();
    assertThat(IntStream.rangeClosed(1, 3).boxed().flatMap(i -> events(i).stream()))
        .doesNotContain("+switchover", "+try-failover");
  }

  @Test
  void onlyTheAddressedSupervisorStartsTheSwitchover() {
    acquaint();
    world.data(1).askToLeave(new Farewell(world.supervisor(2).runId(), PRIMARY));
    world.until("it is demoted", () -> !world.data(1).isPrimary(), 2_000);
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
      world.addClient(PRIMARY, true, 5);
    }
    List<Integer> acknowledged = new ArrayList<>();
    acquaint();
    world.observe(
        new Observer() {
          @Override
          public void acknowledged(int write) {
            acknowledged.add(write);
          }
        });
    for (int i = 1; i <= 3; i++) {
      world.data(1).askToLeave(new Farewell(world.supervisor(i).runId(), PRIMARY));
      world.run(between);
    }
    world.run(10_000);

    List<DataServer> primaries =
        world.dataOf(PRIMARY).stream().filter(DataServer::isPrimary).toList();
    assertThat(primaries).hasSize(1).doesNotContain(world.data(1));
    BitSet kept = new BitSet();
    primaries.get(0).data().mark(kept);
    assertThat(acknowledged).hasSizeGreaterThan(2_000).allMatch(kept::get);
  }

  @Test
  void requestFromAReplicaIsIgnored() {
    acquaint();
    world.data(2).askToLeave(new Farewell(world.supervisor(2).runId(), PRIMARY));
    world.run(3_000);
    nobodyActs();
  }

  @Test
  void requestForAnotherNameOrSupervisorIsIgnored() {
    acquaint();
    world.data(1).askToLeave(new Farewell(world.supervisor(2).runId(), "other"));
    world.data(1).askToLeave(new Farewell("f".repeat(40), PRIMARY));
    world.run(3_000);
    nobodyActs();
  }

  @Test
  void impossibleSwitchoverIsLoggedWithTheReason() {
    acquaint();
    world.data(2).setPriority(0);
    world.data(3).setPriority(0);
    world.run(11_000); // Wait for the next INFO.
    world.data(1).askToLeave(new Farewell(world.supervisor(2).runId(), PRIMARY));
    world.run(3_000);
    nobodyActs();
    assertThat(world.supervisor(2).notices)
        .filteredOn(notice -> notice.event().equals("-switchover-abort"))
        .singleElement()
        .asString()
        .contains("NOGOODSLAVE");
  }
}
