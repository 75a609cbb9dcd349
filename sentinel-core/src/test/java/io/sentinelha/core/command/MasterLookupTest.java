package io.sentinelha.core.command;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What SENTINEL MASTER replies while the supervisor runs a switchover. */
final class MasterLookupTest {

  private final SimulationRun world =
      SimulationRun.of(1, 3, 2, PrimarySettings.defaults(2).withDownAfterMillis(30_000));
  private final SimulatedSupervisor leader = (SimulatedSupervisor) world.members().get(0);
  private final Endpoint former = world.servers().get(0).address;

  private final SupervisorUnderTest supervisor = new SupervisorUnderTest(world, leader);

  @BeforeEach
  void discoverTheGroup() {
    world.run(15_000);
  }

  @Test
  void lettuceGetsTheNewMaster() {
    beginSwitchover();
    SupervisorUnderTest.Client lookup = lookUp("Lettuce(spring-data-redis_v4.2.1)");
    world.run(PlannedSwitches.WAIT_LIMIT_MILLIS);

    Endpoint promoted = leader.addressOf(MASTER).orElseThrow();
    assertThat(promoted).isNotEqualTo(former);
    assertThat(lookup.take()).contains(fields(promoted));
  }

  @Test
  void lettuceDoesNotWaitOutAStalledSwitchover() {
    world.servers().forEach(node -> node.pause());
    beginSwitchover();
    SupervisorUnderTest.Client lookup = lookUp("Lettuce");
    world.run(PlannedSwitches.WAIT_LIMIT_MILLIS + 1);

    assertThat(lookup.take()).contains(fields(former)).contains("failover_in_progress");
  }

  @Test
  void otherLookupsAreAnsweredAtOnce() {
    assertThat(lookUp("Lettuce").take()).contains(fields(former));
    beginSwitchover();
    assertThat(lookUp("jedis").take()).contains(fields(former));
  }

  private void beginSwitchover() {
    leader.ask(id -> new Event.Switchover(id, MASTER, Optional.empty(), 10_000), reply -> {});
    PlannedSwitches switches = new PlannedSwitches(leader::view);
    for (int millis = 0; millis < 1_000 && !switches.isInProgress(MASTER); millis++) {
      world.run(1);
    }
    assertThat(switches.isInProgress(MASTER)).isTrue();
  }

  private static String fields(Endpoint address) {
    return " ip " + address.host() + " port " + address.port() + " ";
  }

  /** A client that names its library and sends SENTINEL MASTER. */
  private SupervisorUnderTest.Client lookUp(String library) {
    return supervisor
        .connect()
        .send("CLIENT SETINFO lib-name " + library)
        .send("SENTINEL MASTER " + MASTER);
  }
}
