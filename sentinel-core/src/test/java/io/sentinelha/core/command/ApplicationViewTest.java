package io.sentinelha.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.sim.LosslessGroup;
import io.sentinelha.core.sim.SimulatedHost;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What applications, and the other logins, are told about a lossless group of Redis servers. */
final class ApplicationViewTest {

  private static final String ADDRESS = "SENTINEL GET-MASTER-ADDR-BY-NAME p";

  private final LosslessGroup group = LosslessGroup.ofStockServers();
  private final SimulationRun world = group.world;
  private final SimulatedSupervisor asked = world.supervisor(1);
  private final SupervisorUnderTest supervisor = new SupervisorUnderTest(world, asked);

  /** The running proxies' hosts, each with the time of its start. */
  private final Map<String, Long> proxies = new LinkedHashMap<>();

  ApplicationViewTest() {
    for (StandardUser user : StandardUser.values()) {
      if (user != StandardUser.DEFAULT && !user.rulesOnSupervisors().isEmpty()) {
        addUser(user.userName(), user.rulesOnSupervisors());
      }
    }
    addUser("link-1f", "+sentinel|get-master-addr-by-name");
    group.forgetEvents();
    keepReporting();
  }

  private void addUser(String name, String rules) {
    supervisor.server.acl().set(name, List.of(("on >pw " + rules).split(" ", -1)));
  }

  private void keepReporting() {
    proxies.forEach((host, startedAt) -> {
      for (SimulatedSupervisor each : world.supervisors()) {
        ProxyState.Offer offer = new ProxyState.Offer(new Endpoint(host, 7379), startedAt);
        each.feed(new Event.ProxyCounts("p", host, Optional.empty(), Optional.of(offer)));
        each.feed(
            new Event.ProxyReported("p", new ProxyState.Status(host, host + ":7379", "", 0, 0, 0)));
      }
    });
    world.scheduler.in(1_000, this::keepReporting);
  }

  private void startProxy(String host) {
    proxies.put(host, world.scheduler.now());
    run(5_000);
  }

  /** Also publishes the supervisor's events. */
  private void run(long millis) {
    for (long done = 0; done < millis; done += 100) {
      world.run(100);
      asked.notices.forEach(notice -> supervisor.server.publish(notice.event(), notice.details()));
      asked.notices.clear();
    }
  }

  private SupervisorUnderTest.Client login(String user) {
    SupervisorUnderTest.Client client = supervisor.connect().send("AUTH " + user + " pw");
    assertThat(client.take()).isEqualTo("+OK ");
    return client;
  }

  private void assertAllName(String host) {
    assertThat(world.supervisors())
        .allSatisfy(each ->
            assertThat(each.master("p").proxies().announced()).contains(new Endpoint(host, 7379)));
    assertThat(login("app").send(ADDRESS).take()).contains(host + " 7379");
  }

  @ParameterizedTest
  @ValueSource(strings = {ADDRESS, "SENTINEL MASTER p", "SENTINEL MASTERS", "SENTINEL REPLICAS p"})
  void noReplyToAnApplicationNamesTheMaster(String command) {
    startProxy("10.0.2.1");

    assertThat(login("app").send(command).take()).contains("10.0.2.1").doesNotContain("10.0.0.1");
  }

  @Test
  void allOtherLoginsGetTheMaster() {
    startProxy("10.0.2.1");

    for (String user : List.of("admin", "peer", "proxy", "link-1f")) {
      assertThat(login(user).send(ADDRESS).take()).as(user).contains("10.0.0.1 6379");
    }
    assertThat(login("monitor").send("SENTINEL MASTERS").take()).contains("ip 10.0.0.1 port 6379");
  }

  @Test
  void theDefaultUserIsAnApplicationIfItNamesALibrary() {
    startProxy("10.0.2.1");
    SupervisorUnderTest.Client client = supervisor.connect();

    assertThat(client.send(ADDRESS).take()).contains("10.0.0.1 6379");
    assertThat(client.send("CLIENT SETINFO lib-name jedis").send(ADDRESS).take())
        .contains("10.0.2.1 7379");
  }

  @Test
  void aGroupThatHasNeverHadAProxyNamesItsMaster() {
    assertThat(login("app").send(ADDRESS).take()).contains("10.0.0.1 6379");
  }

  @Test
  void onlyTheDeathOfItsProxyMovesAnApplication() {
    startProxy("10.0.2.2");
    SupervisorUnderTest.Client app = login("app").send("PSUBSCRIBE *");
    SupervisorUnderTest.Client admin = login("admin").send("PSUBSCRIBE *");
    startProxy("10.0.2.1");
    group.server(1).kill();
    run(5_000);

    assertThat(admin.take()).contains("+switch-master p 10.0.0.1 6379");
    assertThat(app.take())
        .contains("+sdown master p 10.0.2.2 7379")
        .doesNotContain("+switch-master", "p 10.0.0.");

    proxies.remove("10.0.2.2");
    run(5_000);
    startProxy("10.0.2.2");

    assertThat(app.take())
        .containsOnlyOnce("+switch-master")
        .contains("+switch-master p 10.0.2.2 7379 10.0.2.1 7379");
    assertAllName("10.0.2.1");
  }

  @Test
  void supervisorsThatRestartBeforeTheProxiesDoNotNameTheMaster() {
    startProxy("10.0.2.1");
    proxies.clear();
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    run(100);

    assertAllName("10.0.2.1");
  }

  @Test
  void aLowerLevelSendsApplicationsBackToTheMaster() {
    startProxy("10.0.2.1");
    SupervisorUnderTest.Client app = login("app").send("SUBSCRIBE +switch-master");

    world
        .supervisors()
        .forEach(each ->
            each.ask(id -> new Event.Set(id, "p", List.of("write-safety", "guarded")), _ -> {}));
    run(1_000);

    assertThat(app.take()).contains("p 10.0.2.1 7379 10.0.0.1 6379");
    assertThat(login("app").send(ADDRESS).take()).contains("10.0.0.1 6379");
  }
}
