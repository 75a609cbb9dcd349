package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A master that lost data is down only while a replica that has this data could take over. */
final class ProofOfLossTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final String OLD_SNAPSHOT =
      "run_id:2 master_replid:b master_replid2:a master_repl_offset:500 second_repl_offset:501";
  private static final String UNLINKED = "master_link_status:down";

  private final EngineFixture subject = new EngineFixture(EngineFixture.state(60_000));

  @BeforeEach
  void theMasterRestartsFromAnOldSnapshot() {
    subject.connect(EngineFixture.MASTER);
    masterReports("run_id:1 master_replid:a master_repl_offset:800");
    subject.connect(REPLICA);
    Effect.Open open = subject.channel(REPLICA);
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG));
    replicaReports("master_link_status:up");
    subject.advance(100);
    masterReports(OLD_SNAPSHOT);
  }

  @Test
  void anInfoFromBeforeTheRestartProvesNothing() {
    assertThat(isMasterDown()).isFalse();

    replicaReports(UNLINKED);
    assertThat(isMasterDown()).isTrue();
  }

  @Test
  void theMastersNextInfoDoesNotVoidTheProof() {
    replicaReports(UNLINKED);
    subject.advance(100);
    masterReports(OLD_SNAPSHOT);

    assertThat(isMasterDown()).isTrue();
  }

  @Test
  void aReplicaOfPriorityZeroCannotTakeOver() {
    replicaReports(UNLINKED + " slave_priority:0");

    assertThat(isMasterDown()).isFalse();
  }

  @Test
  void aReplicaThatIsLoadingMayHaveDroppedTheData() {
    replicaReports(UNLINKED + " loading:1");

    assertThat(isMasterDown()).isFalse();
  }

  @Test
  void aMasterThatIsLoadingMayHaveFoundTheData() {
    masterReports("run_id:3 loading:1");
    replicaReports(UNLINKED);

    assertThat(isMasterDown()).isFalse();
  }

  private boolean isMasterDown() {
    return subject.master().node().isDown();
  }

  private void masterReports(String fields) {
    reports(EngineFixture.MASTER, "role:master slave0:ip=10.0.0.2,port=6379 " + fields);
  }

  private void replicaReports(String fields) {
    reports(
        REPLICA,
        "run_id:r role:slave master_host:10.0.0.1 master_port:6379 master_replid:a"
            + " master_repl_offset:900 slave_repl_offset:900 "
            + fields);
  }

  private void reports(Endpoint node, String fields) {
    subject.answerInfo(
        node, fields.replace(" ", "\r\n") + "\r\n# Keyspace\r\ndb0:keys=50,expires=0");
  }
}
