package io.sentinelha.core.runtime;

import static io.sentinelha.core.engine.machine.EngineFixture.MASTER;
import static io.sentinelha.core.engine.machine.EngineFixture.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.LosslessState;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.ProxyHealth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The verdict on a lossless group of stock servers. Each test changes one fact of a right setup.
 */
final class WritePathProbeTest {

  private static final String WITHOUT_PROXY = "without-proxy";
  private static final String NO_ROLE = "role:slave master_host:127.0.0.1 master_port:0";

  private final EngineFixture engine = EngineFixture.fresh();
  private final Map<String, String> replies =
      new HashMap<>(
          Map.of(
              "INFO", "", "ACL", "set", "CLIENT", "id=1 addr=10.0.0.9:1 age=9 idle=0 cmd=set\n"));
  private final WritePathProbe probe =
      new WritePathProbe(
          engine::view,
          (node, command) ->
              CompletableFuture.completedFuture(
                  Optional.ofNullable(replies.get(command.get(0))).map(List::of)),
          engine::now);

  @BeforeEach
  void formGroup(TestInfo test) {
    engine.ask(id -> new Event.Set(id, NAME, List.of("write-safety", "lossless")));
    engine.connect(MASTER);
    engine.answerInfo(
        MASTER,
        "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online,offset=1,lag=0\r\nslave1:ip=10.0.0.3,port=6379,state=online,offset=1,lag=0");
    engine.master().nodes().forEach(node -> start(node.address(), "a", NO_ROLE));
    if (!test.getTags().contains(WITHOUT_PROXY)) {
      register("one");
      report(Map.of("wait-replicas", "1", "host", "10.0.0.9"));
    }
  }

  private void register(String id) {
    engine.feed(
        new Event.ProxyReported(NAME, new ProxyState.Status(id, id + ":7379", "", 1, 0, 0)));
  }

  private void report(Map<String, String> fields) {
    probe.onReport(NAME, "one", ProxyHealth.of(fields).orElseThrow());
  }

  private void start(Endpoint node, String run, String role) {
    replies.put("INFO", ("run_id:" + run.repeat(40) + " " + role).replace(" ", "\r\n"));
    probe.onConnected(node);
  }

  private HealthVerdict verdict() {
    probe.refresh(List.of(engine.master()), 0).join();
    return new HealthVerdict(
        engine.master(), probe.findings(engine.master(), Observations.NONE), Optional.empty());
  }

  @Test
  void aRightSetupHasNoFinding() {
    assertThat(verdict().findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    NO_ROLE + ", '', IN_EFFECT",
    "role:master, '', NOT_IN_EFFECT",
    "role:slave master_host:10.0.0.2 master_port:6379, '', NOT_IN_EFFECT",
    NO_ROLE + ", 'cmdstat_slaveof:calls=3,failed_calls=3', IN_EFFECT",
    "role:master, 'cmdstat_slaveof:calls=3,failed_calls=3', NOT_IN_EFFECT",
    "role:master, cmdstat_slaveof:calls=1, UNVERIFIED",
    NO_ROLE + ", cmdstat_replicaof:calls=1, UNVERIFIED"
  })
  void theFirstInfoAfterARestartCountsUnlessACommandHasSetTheRole(
      String role, String calls, LosslessState expected) {
    start(MASTER, "b", role + " " + calls);
    start(MASTER, "b", "role:master cmdstat_slaveof:calls=2");

    assertThat(LosslessState.of(verdict())).contains(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "addr=10.0.0.7:2 age=9 idle=0 cmd=set, NOT_IN_EFFECT",
    "addr=[::1]:2 age=9 idle=0 cmd=evalsha, NOT_IN_EFFECT",
    "addr=10.0.0.9:2 age=9 idle=0 cmd=set, NOT_IN_EFFECT",
    "addr=10.0.0.9:2 age=0 idle=0 cmd=set, IN_EFFECT",
    "addr=10.0.0.7:2 age=9 idle=0 cmd=get, IN_EFFECT",
    "addr=10.0.0.7:2 age=900 idle=800 cmd=set, IN_EFFECT",
    "addr=10.0.0.7:2 name=sentinel-1-cmd age=9 idle=0 cmd=exec, IN_EFFECT"
  })
  void aWriterThatNoProxyAccountsForBypassesThem(String client, LosslessState expected) {
    replies.merge("CLIENT", "id=2 " + client, String::concat);

    assertThat(LosslessState.of(verdict())).contains(expected);
  }

  @Test
  @Tag(WITHOUT_PROXY)
  void aGroupThatNeverHadAProxyIsOnlyANoteWhileItsClientsSendWait() {
    replies.put("CLIENT", "id=1 addr=10.0.0.7:1 age=9 idle=0 cmd=wait\n");
    assertThat(verdict().findings()).singleElement().matches(Finding::isNote);
    assertThat(LosslessState.of(verdict())).contains(LosslessState.UNVERIFIED);
  }

  @Test
  @Tag(WITHOUT_PROXY)
  void aWriterWithoutWaitIsAWarningThereToo() {
    assertThat(verdict().has("lossless-bypassed")).isTrue();
  }

  @Test
  @Tag(WITHOUT_PROXY)
  void theLossOfTheLastProxyEndsTheGuarantee() {
    replies.put("CLIENT", "");
    report(Map.of("wait-replicas", "1"));

    assertThat(LosslessState.of(verdict())).contains(LosslessState.NOT_IN_EFFECT);
  }

  @Test
  void aTranslatedAddressIsNotTakenForADirectClient() {
    report(Map.of("wait-replicas", "1", "host", "172.17.0.2"));

    assertThat(LosslessState.of(verdict())).contains(LosslessState.UNVERIFIED);
  }

  @Test
  void aRefusedClientListIsUnverified() {
    replies.remove("CLIENT");

    assertThat(LosslessState.of(verdict())).contains(LosslessState.UNVERIFIED);
  }

  @Test
  void aProxyWithoutAReportIsUnverified() {
    register("old");

    assertThat(verdict().findings())
        .extracting(Finding::subject)
        .contains("wait-replicas of old:7379");
  }

  @Test
  void eachMissingReplicaIsNamedWithItsOwnFault() {
    Endpoint restarted = new Endpoint("10.0.0.2", 6379);
    engine.connect(new Endpoint("10.0.0.3", 6379));
    engine.advance(5_000);
    engine.connect(restarted);
    engine.answerInfo(restarted, NO_ROLE.replace(" ", "\r\n"));

    assertThat(verdict().findings())
        .extracting(Finding::text)
        .contains(
            "replica 10.0.0.2:6379 has no role and replica 10.0.0.3:6379 is down, so a failover would wait");
  }

  @Test
  void aHigherGuardNeedsMoreReplicasAndALongerWait() {
    engine.ask(id -> new Event.Set(id, NAME, List.of("min-replicas-to-write", "2")));

    assertThat(verdict().findings())
        .extracting(Finding::code)
        .containsExactly("lossless-no-wait", "lossless-inactive");
  }

  @ParameterizedTest
  @CsvSource({
    "unreachable, proxy-unreachable-master, false",
    "login-refused, proxy-refused, true",
    "confirmation-refused, proxy-refused, false",
    "unconfirmed, proxy-unconfirmed, false"
  })
  void aProxysProblemIsAFindingAtEveryLevel(String field, String code, boolean isWritable) {
    engine.ask(id -> new Event.Set(id, NAME, List.of("write-safety", "guarded")));
    report(Map.of("wait-replicas", "1", field, "NOPERM for WAIT"));

    assertThat(verdict().findings()).extracting(Finding::code).containsExactly(code);
    assertThat(verdict().isWritable()).isEqualTo(isWritable);
  }

  @ParameterizedTest
  @CsvSource({"NOAUTH for INFO, true", "WRONGPASS for AUTH, false"})
  void aProxyWithoutALoginOfItsOwnIsOnlyANote(String reason, boolean isNote) {
    engine.ask(id -> new Event.Set(id, NAME, List.of("write-safety", "guarded")));
    report(Map.of("wait-replicas", "0", "login-refused", reason));

    assertThat(verdict().findings()).extracting(Finding::isNote).containsExactly(isNote);
  }

  @Test
  void aReplicaWithoutARoleIsMissing() {
    Endpoint replica = new Endpoint("10.0.0.2", 6379);
    engine.connect(replica);
    engine.answerInfo(replica, NO_ROLE.replace(" ", "\r\n"));

    assertThat(LosslessState.of(verdict())).contains(LosslessState.NOT_IN_EFFECT);
  }
}
