package io.sentinelha.core.status.health;

import static io.sentinelha.core.status.health.GroupOfThree.FIRST;
import static io.sentinelha.core.status.health.GroupOfThree.MASTER;
import static io.sentinelha.core.status.health.GroupOfThree.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Observations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first finding names the cause, and its remedy does not endanger data. */
final class SafeAdviceTest {

  private static Finding cause(MasterFacts facts) {
    return HealthChecks.of(facts).cause().orElseThrow();
  }

  @Test
  void aMasterThatNeverAnsweredIsNotBlamedOnTheQuorum() {
    EngineFixture engine = EngineFixture.fresh().alone();
    engine.advance(5_000);

    Finding cause =
        cause(new MasterFacts(engine.view(), engine.master(), engine.now(), Observations.NONE));

    assertThat(cause.text()).contains("has not answered this supervisor");
    assertThat(cause.remedy()).contains("sentinel monitor").doesNotContain("quorum");
  }

  @Test
  void aReplicaOnAnotherMachineIsNotPointedAtLoopback() {
    Endpoint master = new Endpoint("127.0.0.1", 6379);
    EngineFixture engine = new EngineFixture(EngineFixture.state(master));
    engine.connect(master);
    engine.answerInfo(master, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");
    engine.connect(FIRST);
    engine.answerInfo(
        FIRST, "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379\r\nmaster_link_status:up");
    MasterFacts facts =
        new MasterFacts(engine.view(), engine.master(), engine.now(), Observations.NONE);

    assertThat(ReplicaFindings.of(facts, engine.master().replicas().get(0)).orElseThrow().remedy())
        .contains("'sentinel monitor' line")
        .doesNotContain("REPLICAOF");
  }

  @Test
  void serversInACircleDoNotReferToEachOther() {
    Finding cause =
        cause(
            new GroupOfThree("none")
                .with(
                    MASTER,
                    "role:slave master_host:10.0.0.9 master_port:6379 master_link_status:down")
                .facts());

    assertThat(cause.remedy())
        .startsWith("send ROLE to 10.0.0.9:6379")
        .contains("circle")
        .endsWith("REPLICAOF NO ONE");
  }

  @Test
  void aGroupWithoutAnyReachableNodeMayHaveMoved() {
    GroupOfThree group =
        new GroupOfThree("none").without(FIRST).without(GroupOfThree.SECOND).without(MASTER);
    group.engine.advance(60_000);

    assertThat(cause(group.facts()).remedy()).contains("new addresses", "'sentinel monitor'");
  }

  @Test
  void aLoneSupervisorIsNotToldToLowerItsQuorum() {
    Finding cause = cause(new GroupOfThree("none").set("quorum", "2").facts());

    assertThat(cause.code()).isEqualTo("no-quorum");
    assertThat(cause.remedy()).startsWith("start the other supervisors");
    assertThat(cause.command()).isEmpty();
  }

  @Test
  void refusedHellosAreNamedAsTheCauseOfAMissingQuorum() {
    MasterFacts group = new GroupOfThree("none").set("quorum", "2").facts();
    Observations observed =
        new Observations(
            "",
            false,
            Map.of(MASTER, "NOPERM no permission for 'publish'"),
            Map.of(),
            name -> Optional.empty(),
            List.of(),
            Observations.NONE.network(),
            Map.of(),
            false);

    Finding cause = cause(new MasterFacts(group.view(), group.master(), group.now(), observed));

    assertThat(cause.text()).contains("NOPERM");
    assertThat(cause.remedy()).contains("ACL SETUSER");
  }

  @Test
  void aLosslessOutageAsksForTheMembersAndNotForANewReplica() {
    GroupOfThree group = new GroupOfThree("lossless");
    assertThat(HealthChecks.of(group.facts()).cause()).isEmpty();
    group.engine.advance(60_000);

    assertThat(LosslessFindings.obstacle(group.engine.master()).orElseThrow().remedy())
        .contains("start " + FIRST, "their data")
        .doesNotContain("add");
  }

  @ParameterizedTest
  @CsvSource({"role:master", "master_link_status:down"})
  void aServerThatARestoreLeftOutIsNotWaitedFor(String role) {
    String earlierGroup = " replication_view:2/1.1.0;1,2@" + FIRST;
    MasterFacts facts = new GroupOfThree("lossless").with(FIRST, role + earlierGroup).facts();

    Finding found = ReplicaFindings.of(facts, replica(facts)).orElseThrow();

    assertThat(found.code()).isEqualTo("left-alone");
    assertThat(found.remedy()).contains("move its data files and replication.view");
  }

  @Test
  void aMemberThatWaitsForAnElectionIsNotSuspectedOfAWrongPassword() {
    MasterFacts facts =
        new GroupOfThree("lossless")
            .with(MASTER, "replication_leading:0")
            .with(FIRST, "master_link_status:down")
            .facts();

    assertThat(ReplicaFindings.of(facts, replica(facts)).orElseThrow().remedy())
        .contains("waits for an elected master");
  }

  /** Members refuse an empty master, so supervisors without state never discover them. */
  @Test
  void supervisorsThatKnowOnlyAnEmptyMasterAreToldToMonitorAMember() {
    EngineFixture engine = EngineFixture.fresh();
    engine.ask(id -> new Event.Set(id, EngineFixture.NAME, List.of("quorum", "1")));
    engine.connect(MASTER);
    engine.answerInfo(MASTER, "role:master\r\natomicvar_api:java\r\nreplication_awaits_term:1");
    MasterFacts facts =
        new MasterFacts(engine.view(), engine.master(), engine.now(), Observations.NONE);

    assertThat(cause(facts).remedy()).contains("monitor one of them");
    assertThat(FailoverObstacles.first(facts).orElseThrow().remedy())
        .contains("monitor one of them");
  }

  private static NodeView replica(MasterFacts facts) {
    return facts.master().replicas().stream()
        .filter(node -> node.address().equals(FIRST))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"role:master, CRITICAL", "role:master min_slaves_good_slaves:0, WARNING"})
  void aSecondMasterIsCriticalIfItTakesWrites(String fields, Finding.Severity severity) {
    MasterFacts facts = new GroupOfThree("none").with(FIRST, fields).facts();

    assertThat(cause(facts))
        .returns("second-master", Finding::code)
        .returns(severity, Finding::severity);
  }

  @Test
  void aLosslessGroupIsNotSaidToGiveUpWritesAfterADelay() {
    String unsynced = "master_link_status:down master_link_down_since_seconds:-1";
    GroupOfThree group = new GroupOfThree("guarded").set("write-safety", "lossless");
    MasterFacts facts = group.with(FIRST, unsynced).with(SECOND, unsynced).facts();

    assertThat(HealthChecks.report(facts.view(), facts.now()).inOrder())
        .extracting(Finding::text)
        .anyMatch(text -> text.startsWith("a failover would wait for a server that has every"));
  }
}
