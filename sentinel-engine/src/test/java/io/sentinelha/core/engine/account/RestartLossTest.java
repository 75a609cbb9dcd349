package io.sentinelha.core.engine.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Loss.Certainty;
import io.sentinelha.core.engine.Account.Outcome;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.machine.EngineFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Data that a master loses in a restart without a failover is recorded and published. */
final class RestartLossTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final String OLD = "a".repeat(40);
  private static final String NEW = "b".repeat(40);
  private static final String NO_PREVIOUS = "0".repeat(40);

  private final EngineFixture subject =
      new EngineFixture(EngineFixture.state(60_000)); // No node answers pings.

  private void report(String life, String previous, long offset, long second, String keyspace) {
    subject.answerInfo(
        EngineFixture.MASTER,
        String.join(
            "\r\n",
            "run_id:" + life,
            "role:master",
            "master_replid:" + life,
            "master_replid2:" + previous,
            "master_repl_offset:" + offset,
            "second_repl_offset:" + second,
            "# Keyspace",
            keyspace));
  }

  private void hadData() {
    subject.connect(EngineFixture.MASTER);
    report(OLD, NO_PREVIOUS, 5_000, -1, "db0:keys=200,expires=0");
  }

  /** Sends the INFO of a replica of the master with this replication ID. */
  private void replicaReports(String stream, String more) {
    subject.answerInfo(
        REPLICA,
        "run_id:r\r\nrole:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379"
            + "\r\nmaster_replid:"
            + stream
            + more);
  }

  private void followedByOne() {
    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(
        EngineFixture.MASTER, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");
    subject.connect(REPLICA);
    hadDataAgain();
    replicaReports(OLD, "\r\nmaster_link_status:up\r\nmaster_repl_offset:5000");
  }

  private void hadDataAgain() {
    report(OLD, NO_PREVIOUS, 5_000, -1, "db0:keys=200,expires=0");
  }

  private List<Account> accounts() {
    return subject.effects.stream()
        .filter(Effect.RecordFailover.class::isInstance)
        .map(e -> ((Effect.RecordFailover) e).account())
        .toList();
  }

  private List<String> losses() {
    return subject.announced().stream().filter(a -> a.startsWith("+loss ")).toList();
  }

  @Test
  void withoutAnyDataEverythingIsLost() {
    hadData();
    subject.advance(700);
    report(NEW, NO_PREVIOUS, 0, -1, "");

    assertThat(losses()).containsExactly("+loss p 10.0.0.1 6379 10.0.0.1 6379 at-least 5000 ?");
    assertThat(accounts())
        .singleElement()
        .satisfies(told -> {
          assertThat(told.outcome()).isEqualTo(Outcome.STAYED);
          assertThat(told.id()).isEqualTo("p:restart-bbbbbbbb");
          assertThat(told.timeline().get(0).details()).isEqualTo("200 keys before, 0 keys now");
        });
    assertThat(subject.master().lastLoss()).isPresent();
  }

  @Test
  void newWritesDoNotHideTheLoss() {
    hadData();
    report(NEW, NO_PREVIOUS, 0, -1, "db0:keys=99,expires=0");

    assertThat(losses()).singleElement().asString().contains(" at-least 5000 ");
  }

  @Test
  void withAnOlderFileTheLaterWritesAreLost() {
    hadData();
    report(NEW, OLD, 4_000, 4_001, "db0:keys=180,expires=0");

    assertThat(losses()).singleElement().asString().contains(" at-least 1000 ");
  }

  @Test
  void aRestartWithAllKnownDataIsNotReported() {
    hadData();
    report(NEW, OLD, 5_300, 5_301, "db0:keys=201,expires=0");

    assertThat(accounts()).isEmpty();
    assertThat(losses()).isEmpty();
  }

  @Test
  void dataOfNoKnownStreamCannotBeCompared() {
    hadData(); // An AOF has no replication ID.
    report(NEW, NO_PREVIOUS, 0, -1, "db0:keys=200,expires=0");

    assertThat(losses()).singleElement().asString().contains(" unknown ? ");
    assertThat(accounts().get(0).loss().orElseThrow().certainty()).isEqualTo(Certainty.UNKNOWN);
  }

  @Test
  void aLoadingMasterIsNotAssessed() {
    hadData();
    subject.answerInfo(
        EngineFixture.MASTER,
        "run_id:"
            + NEW
            + "\r\nrole:master\r\nloading:1\r\nmaster_replid:"
            + NEW
            + "\r\n# Keyspace");
    assertThat(losses()).isEmpty();

    report(NEW, OLD, 5_000, 5_001, "db0:keys=200,expires=0");
    assertThat(losses()).isEmpty();
  }

  @Test
  void dataIsLostOnceAReplicaSyncsFromTheEmptyMaster() {
    followedByOne();
    report(NEW, NO_PREVIOUS, 0, -1, "");
    assertThat(losses()).as("the replica still has everything").isEmpty();

    replicaReports(NEW, "\r\nmaster_link_status:up");
    assertThat(losses()).singleElement().asString().contains(" at-least 5000 ");
  }

  @Test
  void aReplicaThatKeepsItsDataMayYetBePromoted() {
    followedByOne();
    report(NEW, NO_PREVIOUS, 0, -1, "");
    for (int i = 0; i < 20; i++) {
      subject.advance(500);
      replicaReports(OLD, "\r\nmaster_link_status:down\r\nmaster_refused_empty:1");
    }

    assertThat(losses()).isEmpty();
  }

  @Test
  void aVoteDoesNotHideTheLoss() {
    followedByOne();
    report(NEW, NO_PREVIOUS, 0, -1, "");
    subject.askVote(7, "c".repeat(40)); // A peer still sees it as down.
    replicaReports(NEW, "\r\nmaster_link_status:up");

    assertThat(losses()).singleElement().asString().contains(" at-least 5000 ");
  }

  @Test
  void keysWrittenAfterTheMastersLastInfoCountToo() {
    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(
        EngineFixture.MASTER, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");
    subject.connect(REPLICA);
    report(OLD, NO_PREVIOUS, 100, -1, "");
    replicaReports(OLD, "\r\nmaster_link_status:up\r\nslave_repl_offset:100");
    report(NEW, NO_PREVIOUS, 0, -1, "");
    assertThat(subject.master().node().isDown()).isFalse();

    replicaReports(
        OLD,
        "\r\nmaster_link_status:down\r\nslave_repl_offset:5000\r\nmaster_repl_offset:5000\r\n# Keyspace\r\ndb0:keys=200,expires=0");

    assertThat(subject.master().node().isDown()).isTrue();
  }
}
