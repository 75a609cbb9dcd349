package io.sentinelha.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may change a supervisor that asks for no password. */
final class OutsiderGuardTest {

  private static final String OUTSIDER = "192.0.2.7:50000";
  private static final String CHANGE = "ACL SETUSER guest off";

  private static SupervisorUnderTest start(Credentials login) {
    SimulationRun world = SimulationRun.of(1, 3, 2, PrimarySettings.defaults(2).withAuth(login));
    world.run(5_000);
    SupervisorUnderTest supervisor =
        new SupervisorUnderTest(world, (SimulatedSupervisor) world.members().get(0));
    supervisor.server.distrustNetwork();
    return supervisor;
  }

  private final SupervisorUnderTest supervisor = start(Credentials.NONE.withPassword("secret"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        CHANGE,
        "SENTINEL FAILOVER p",
        "SENTINEL REMOVE p",
        "SENTINEL SET p quorum 1",
        "PUBLISH __sentinel__:hello x",
        "SHUTDOWN"
      })
  void anOutsiderChangesNothing(String command) {
    assertThat(supervisor.connectFrom(OUTSIDER).send(command).take())
        .startsWith("-NOPERM")
        .contains("protected-mode no")
        .doesNotContain("secret");
  }

  @Test
  void anOutsiderLooksTheMasterUp() {
    assertThat(supervisor.connectFrom(OUTSIDER).send("SENTINEL GET-MASTER-ADDR-BY-NAME p").take())
        .contains("10.0.0.1 6379");
    assertThat(supervisor.connectFrom(OUTSIDER).send("SENTINEL CLUSTER STATUS").take())
        .doesNotContain("NOPERM");
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:50000", "[::1]:50000", "10.0.0.2:50000", "10.0.1.3:50000"})
  void loopbackAndTheMachinesOfServersAndPeersMay(String address) {
    assertThat(supervisor.connectFrom(address).send(CHANGE).take()).startsWith("+OK");
  }

  @Test
  void anOutsiderWithALoginMay() {
    supervisor.server.acl().set("admin", List.of("on", ">pw", "+@all"));

    assertThat(supervisor.connectFrom(OUTSIDER).send("AUTH admin pw").send(CHANGE).take())
        .isEqualTo("+OK +OK ");
  }

  @Test
  void aSupervisorWithoutTheServersPasswordLendsNone() {
    assertThat(start(Credentials.NONE).connectFrom(OUTSIDER).send(CHANGE).take()).startsWith("+OK");
  }
}
