package io.sentinelha.core.status.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What doctor reports about a lossless group, from its servers' INFO. */
final class LosslessFindingsTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final Term TERM = new Term(3, 7);
  private static final ReplicaSet SET =
      new ReplicaSet(
          1,
          List.of(
              new Member("a", EngineFixture.MASTER.toString()),
              new Member("b", REPLICA.toString())));
  private static final String BUNDLED = "\r\natomicvar_api:java";
  private static final String PROMISED =
      BUNDLED
          + "\r\nreplication_promised:"
          + TERM
          + "\r\nreplication_view:"
          + new View(1, TERM, 0, List.of(SET));
  private static final String LEADING = PROMISED + "\r\nreplication_leading:1";

  private static final RemedyCommands COMMANDS =
      new RemedyCommands("p", Credentials.NONE, Observations.NONE);

  private final EngineFixture subject = EngineFixture.fresh();

  private PrimaryView group(String level, String masterInfo, String replicaInfo) {
    List<String> options = List.of("write-safety", level);
    assertThat(subject.ask(id -> new Event.Set(id, EngineFixture.NAME, options)))
        .contains(EngineReply.OK);
    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(
        EngineFixture.MASTER,
        "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online,offset=1,lag=0" + masterInfo);
    subject.connect(REPLICA);
    subject.answerInfo(
        REPLICA, "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379" + replicaInfo);
    return subject.master();
  }

  private static String durability(String value) {
    return "\r\nreplication_durability:" + value;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noRemedyGivesARoleToAStockServerThatAwaitsOne(boolean isMaster) {
    group("lossless", "", "");
    subject.answerInfo(
        isMaster ? EngineFixture.MASTER : REPLICA,
        "role:slave\r\nmaster_host:127.0.0.1\r\nmaster_port:0");

    assertThat(HealthChecks.report(subject.view(), subject.now()).inOrder())
        .flatMap(finding -> Remedy.of(finding).commands())
        .noneMatch(command -> command.toString().contains("REPLICAOF"));
  }

  @Test
  void aHealthyGroupHasNoFindings() {
    PrimaryView group =
        group("lossless", LEADING + durability("reboot"), PROMISED + durability("reboot"));

    assertThat(LosslessFindings.fault(group, COMMANDS)).isEmpty();
    assertThat(LosslessFindings.weakSpots(group)).isEmpty();
  }

  @Test
  void aMasterThatLeadsNoTermIsCritical() {
    Finding found =
        LosslessFindings.fault(group("lossless", PROMISED, PROMISED), COMMANDS).orElseThrow();

    assertThat(found.code()).isEqualTo("no-term");
    assertThat(found.severity()).isEqualTo(Finding.Severity.CRITICAL);
    assertThat(found.remedy()).contains("sentinel failover p", "may lose writes");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutAViewTheGuaranteesAreReportedAsNotInEffect(boolean isBundled) {
    PrimaryView group = group("linearizable", isBundled ? BUNDLED : "", "");

    assertThat(LosslessFindings.fault(group, COMMANDS)).isEmpty();
    assertThat(LosslessFindings.weakSpots(group))
        .singleElement()
        .returns("lossless-inactive", Finding::code)
        .returns(
            "write-safety is linearizable, but the master is no elected bundled server",
            Finding::text);
  }

  @ParameterizedTest
  @CsvSource({
    "none, reboot, 10.0.0.1:6379, restart",
    "process, reboot, 10.0.0.1:6379, reboot",
    "reboot, none, 10.0.0.2:6379, restart",
    "reboot, process, 10.0.0.2:6379, reboot"
  })
  void aServerWithWeakPersistenceIsNamed(String master, String replica, String named, String loss) {
    PrimaryView group =
        group("lossless", LEADING + durability(master), PROMISED + durability(replica));

    assertThat(LosslessFindings.weakSpots(group))
        .singleElement()
        .returns("persistence-weak", Finding::code)
        .returns(named, Finding::subject)
        .returns("a " + loss + " of " + named + " counts as a loss of its data", Finding::text);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplicaOfPriorityZeroIsARiskOnlyWithoutBundledServers(boolean isBundled) {
    PrimaryView group =
        group(
            "lossless",
            isBundled ? LEADING : "",
            (isBundled ? PROMISED : "") + "\r\nslave_priority:0");

    assertThat(SetupFindings.of(group, 3, COMMANDS))
        .filteredOn(finding -> finding.code().equals("priority-0-confirms"))
        .hasSize(isBundled ? 0 : 1);
  }

  @Test
  void aChangeOfTheReplicaSetThatLacksMembersIsCritical() {
    ReplicaSet alone = new ReplicaSet(1, SET.members().subList(0, 1));
    String joint = LEADING.replace(SET.toString(), SET + ";" + alone) + "\r\nreplication_member:a";
    assertThat(LosslessFindings.stalledChange(group("lossless", joint, PROMISED))).isEmpty();

    subject.advance(60_000);

    assertThat(LosslessFindings.stalledChange(subject.master()).orElseThrow())
        .returns("writes-refused", Finding::code)
        .returns(
            "the master confirms no write: a change of its replica set needs 2 of 2 servers",
            Finding::text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "lossless"})
  void aMasterThatAwaitsItsFirstTermIsCritical(String level) {
    PrimaryView group = group(level, BUNDLED + "\r\nreplication_awaits_term:1", "");

    assertThat(LosslessFindings.fault(group, COMMANDS).orElseThrow())
        .returns("no-term", Finding::code)
        .returns(Finding.Severity.CRITICAL, Finding::severity);
  }

  @Test
  void syncReplicasBelowLosslessGetsAdvice() {
    assertThat(
            LosslessFindings.weakSpots(group("guarded", BUNDLED + "\r\nreplication_member:a", "")))
        .singleElement()
        .returns("lossless-off", Finding::code);
  }

  @Test
  void belowLosslessPersistenceIsNotReported() {
    assertThat(LosslessFindings.weakSpots(group("guarded", LEADING + durability("none"), "")))
        .isEmpty();
  }

  @Test
  void nothingIsReportedBeforeTheMastersFirstInfo() {
    subject.ask(id -> new Event.Set(id, EngineFixture.NAME, List.of("write-safety", "lossless")));

    assertThat(LosslessFindings.weakSpots(subject.master())).isEmpty();
  }
}
