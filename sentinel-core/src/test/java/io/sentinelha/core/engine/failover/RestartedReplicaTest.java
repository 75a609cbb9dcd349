package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Until a restarted replica has caught up, the master may hold the only copy of some writes, so
 * that replica must not replace a master that only hangs.
 */
final class RestartedReplicaTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final String STREAM = "b".repeat(40);

  private final EngineFixture subject = EngineFixture.fresh();

  @BeforeEach
  void bothAreConnectedAndUpToDate() {
    subject.connect(EngineFixture.MASTER);
    reportMaster(1_000);
    subject.connect(REPLICA);
    reportReplica("1", 1_000);
  }

  @Test
  void eligibleWithoutARestart() {
    reportMaster(5_000);

    assertThat(judgement()).isEqualTo(Judgement.CHOSEN);
  }

  @Test
  void ineligibleUntilItHasCaughtUp() {
    reportReplica("2", 10);
    assertThat(judgement()).isEqualTo(Judgement.EXCLUDED);

    subject.advance(1);
    reportMaster(5_000);
    reportReplica("2", 4_999);
    assertThat(judgement()).isEqualTo(Judgement.EXCLUDED);

    reportMaster(6_000); // Writes after its return do not matter.
    reportReplica("2", 5_000);
    assertThat(judgement()).isEqualTo(Judgement.CHOSEN);
  }

  @Test
  void itMayReplaceAMasterThatIsGone() {
    reportReplica("2", 10);
    Effect.Open open = subject.channel(EngineFixture.MASTER);
    subject.feed(
        new Event.ChannelClosed(open.link(), open.kind(), open.attempt(), Event.Cause.REFUSED));

    assertThat(judgement()).isEqualTo(Judgement.CHOSEN);
  }

  @Test
  void eligibleIfNoOtherReplicaHasMore() {
    Endpoint other = new Endpoint("10.0.0.3", 6379);
    reportMaster(1_000, "\r\nslave1:ip=10.0.0.3,port=6379,state=online,offset=1,lag=0");
    subject.connect(other);
    reportReplica(other, "3", 1_000);
    reportReplica("2", 999);
    assertThat(subject.verdicts())
        .filteredOn(v -> v.replica().equals(REPLICA))
        .extracting(Account.Verdict::judgement)
        .containsExactly(Judgement.EXCLUDED);

    reportReplica("2", 1_000);
    assertThat(subject.verdicts())
        .extracting(Account.Verdict::judgement)
        .doesNotContain(Judgement.EXCLUDED);
  }

  private Judgement judgement() {
    return subject.verdicts().get(0).judgement();
  }

  private void reportMaster(long offset) {
    reportMaster(offset, "");
  }

  private void reportMaster(long offset, String moreReplicas) {
    subject.answerInfo(
        EngineFixture.MASTER,
        "run_id:"
            + "a".repeat(40)
            + "\r\nrole:master\r\nslave0:ip=10.0.0.2,port=6379,state=online,offset=1,lag=0"
            + moreReplicas
            + stream(offset));
  }

  private void reportReplica(String life, long offset) {
    reportReplica(REPLICA, life, offset);
  }

  private void reportReplica(Endpoint replica, String life, long offset) {
    subject.answerInfo(
        replica,
        "run_id:"
            + life.repeat(40)
            + "\r\nrole:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379"
            + "\r\nmaster_link_status:up\r\nslave_repl_offset:"
            + offset
            + stream(offset));
  }

  private static String stream(long offset) {
    return "\r\nmaster_replid:" + STREAM + "\r\nmaster_repl_offset:" + offset;
  }
}
