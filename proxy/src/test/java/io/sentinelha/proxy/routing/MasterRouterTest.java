package io.sentinelha.proxy.routing;

import static io.sentinelha.proxy.routing.SessionRoute.Use.KEEP;
import static io.sentinelha.proxy.routing.SessionRoute.Use.LEAVE;
import static io.sentinelha.proxy.routing.SessionRoute.Use.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MasterRouterTest {
  private static final HostPort A = HostPort.parse("a:1");
  private static final HostPort B = HostPort.parse("b:1");
  private static final HostPort C = HostPort.parse("c:1");
  private static final HostPort S1 = HostPort.parse("s1:1");
  private static final HostPort S2 = HostPort.parse("s2:1");

  private final MasterRouter router =
      new MasterRouter(new MasterRouter.Policy(10_000, 5_000, 2_000, "east", 3), 0);
  private long now;

  private static Backend backend(HostPort server) {
    return new Backend(InetSocketAddress.createUnresolved(server.host(), server.port()), "run");
  }

  private void announce(HostPort supervisor, HostPort master, long epoch, long hold) {
    router.onSupervisor(
        supervisor, new SupervisorReport(master, epoch, hold, 2_000, Map.of(B, "west", C, "east")));
  }

  private void probe(HostPort server, boolean isReplica, long offset) {
    router.onServer(
        server, new ServerReport(backend(server), true, isReplica, "history", offset, false));
  }

  private void pass(long millis, Runnable eachStep) {
    for (long end = now + millis; now < end; ) {
      now += 100;
      router.tick(now);
      eachStep.run();
    }
  }

  @BeforeEach
  void masterIsA() {
    announce(S1, A, 5, 0);
    probe(A, false, 100);
  }

  @Test
  void onlyANewerEpochMovesTheMaster() {
    announce(S2, B, 4, 0);
    announce(S1, B, 5, 0);
    assertThat(router.master()).contains(A);
    announce(S2, B, 6, 0);
    assertThat(router.master()).contains(B);
  }

  @Test
  void olderEpochOfAUnanimousMajorityReplacesAMasterThatIsGone() {
    announce(S1, B, 0, 0);
    announce(S2, B, 0, 0);
    assertThat(router.master()).contains(A);
    pass(5_100, () -> announce(S2, B, 0, 0));
    assertThat(router.master()).contains(B);
  }

  @Test
  void unplannedSwitchDropsTheFormerMasterAtOnce() {
    announce(S1, B, 6, 0);
    assertThat(router.masterRoute().backends()).isEmpty();
  }

  @Test
  void plannedSwitchLetsSessionsLeaveForAWhile() {
    announce(S1, A, 5, 9);
    announce(S1, B, 6, 0);
    probe(B, false, 100);
    assertThat(router.masterRoute().backends())
        .isEqualTo(Map.of(backend(A), LEAVE, backend(B), OPEN));
    pass(MasterRouter.LEAVE_MILLIS, () -> {});
    assertThat(router.masterRoute().backends()).containsOnlyKeys(backend(B));
  }

  @Test
  void holdOfADeadLeaderEndsWithItsLease() {
    announce(S1, A, 5, 9);
    router.onSupervisorLost(S1);
    pass(1_900, () -> announce(S2, A, 5, 0));
    assertThat(router.isHeld()).isTrue();
    pass(100, () -> {});
    assertThat(router.isHeld()).isFalse();
    assertThat(router.masterRoute().open()).containsExactly(backend(A));
  }

  @Test
  void holdThatIsRenewedForEverEndsWithTheHoldTimeout() {
    announce(S1, A, 5, 9);
    pass(9_900, () -> announce(S1, A, 5, 9));
    assertThat(router.holdOf(S1)).isEqualTo(9);
    pass(500, () -> announce(S1, A, 5, 9));
    assertThat(router.isHeld()).isFalse();
  }

  @Test
  void silentMasterLosesItsSessionsButAStallOfTheProxyDoesNot() {
    now = 60_000;
    router.tick(now);
    router.onServerDisconnected(A);
    assertThat(router.masterRoute().backends()).isEqualTo(Map.of(backend(A), KEEP));
    pass(5_100, () -> {});
    assertThat(router.masterRoute().backends()).isEmpty();
  }

  @Test
  void replicaPortPrefersItsZoneThenAnyFreshReplicaThenTheMaster() {
    probe(B, true, 100);
    probe(C, true, 100);
    assertThat(router.replicaRoute().open()).containsExactly(backend(C));

    pass(
        2_100,
        () -> {
          probe(A, false, 200);
          probe(B, true, 200);
          probe(C, true, 100);
        });
    assertThat(router.replicaRoute().open()).containsExactly(backend(B));

    pass(
        2_100,
        () -> {
          probe(A, false, 300);
          router.onServer(B, new ServerReport(backend(B), true, true, "other history", 900, false));
        });
    assertThat(router.replicaRoute().open()).containsExactly(backend(A));
    assertThat(router.replicaRoute().toMaster()).isTrue();
  }

  @Test
  void newMasterGetsOnlySubscribersForAWhileIfItWouldRefuseWrites() {
    announce(S1, B, 6, 0);
    router.onServer(B, new ServerReport(backend(B), true, false, "history", 100, true));
    assertThat(router.masterRoute().backends())
        .isEqualTo(Map.of(backend(B), SessionRoute.Use.SUBSCRIBERS_ONLY));

    pass(MasterRouter.REPLICAS_MILLIS, () -> {});
    assertThat(router.masterRoute().open()).containsExactly(backend(B));
  }

  @Test
  void aSupervisorWithTwoAddressesIsNoMajority() {
    router.onSupervisorIdentified(S1, "same");
    router.onSupervisorIdentified(S2, "same");
    announce(S1, B, 4, 0);
    pass(6_000, () -> announce(S2, B, 4, 0));

    assertThat(router.master()).contains(A);
    assertThat(router.reachableSupervisors()).isEqualTo(1);
  }

  @Test
  void olderEpochNeedsAMajorityOfTheDiscoveredSupervisorsToo() {
    router.onSupervisorsKnown(5);
    announce(S1, B, 4, 0);
    pass(6_000, () -> announce(S2, B, 4, 0));

    assertThat(router.master()).contains(A);
  }

  @Test
  void frozenReplicaLosesItsReadersWithinTwoSeconds() {
    probe(B, true, 100);
    probe(C, true, 100);
    pass(
        1_600,
        () -> {
          probe(A, false, 100);
          probe(B, true, 100);
        });

    assertThat(router.replicaRoute().backends())
        .containsEntry(backend(B), OPEN)
        .containsEntry(backend(C), SessionRoute.Use.STALLED);
  }

  @Test
  void readersOfAPromotedReplicaGetTheirOutstandingReplies() {
    probe(B, true, 100);
    announce(S1, B, 6, 0);

    assertThat(router.replicaRoute().backends()).containsEntry(backend(B), LEAVE);
  }

  @Test
  void unsetHoldTimeoutOutlastsTheSlowestSupervisorsDownAfter() {
    var unset = new MasterRouter(new MasterRouter.Policy(0, 5_000, 0, "", 3), 0);
    unset.onDownAfter(S1, 30_000);
    unset.onDownAfter(S2, 5_000);
    unset.onSupervisorLost(S1);
    unset.tick(39_999);
    assertThat(unset.masterRoute().overdue()).isFalse();
    unset.tick(40_000);
    assertThat(unset.masterRoute().overdue()).isTrue();

    unset.onDownAfter(S2, 5_000);
    assertThat(unset.holdMillis()).isEqualTo(15_000);
  }

  @ParameterizedTest
  @CsvSource({"0, 1000, 10000", "0, 30000, 35000", "10000, 30000, 10000"})
  void unsetServerTimeoutOutlastsDownAfter(long configured, long downAfter, long expected) {
    var following = new MasterRouter(new MasterRouter.Policy(0, configured, 0, "", 3), 0);
    following.onDownAfter(S1, downAfter);

    assertThat(following.serverTimeoutMillis()).isEqualTo(expected);
  }

  @Test
  void configuredHoldTimeoutIgnoresDownAfter() {
    router.onDownAfter(S1, 30_000);

    assertThat(router.holdMillis()).isEqualTo(10_000);
  }

  @Test
  void requestsStopWaitingAfterOneHoldTimeoutWithoutAMaster() {
    router.onServerDisconnected(A);
    pass(9_900, () -> {});
    assertThat(router.masterRoute().overdue()).isFalse();
    pass(100, () -> {});
    assertThat(router.masterRoute().overdue()).isTrue();
    probe(A, false, 100);
    assertThat(router.masterRoute().overdue()).isFalse();
  }
}
