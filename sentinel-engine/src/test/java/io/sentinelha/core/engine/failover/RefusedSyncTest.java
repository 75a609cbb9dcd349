package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event.PingReply;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.Test;

/** Redis reports a sync in progress once it has sent SYNC, even if the master then refuses it. */
final class RefusedSyncTest {

  private static final String SYNCING = ThreeNodeFixture.UNLINKED + "\r\nmaster_sync_in_progress:1";

  private static final String SERVED =
      "\r\nslave0:ip=10.0.0.2,port=6379,state=send_bulk,offset=0,lag=0"
          + "\r\nslave1:ip=10.0.0.3,port=6379,state=send_bulk,offset=0,lag=0";

  private final ThreeNodeFixture trio = new ThreeNodeFixture("guarded");

  @Test
  void anIsolatedMasterIsReplacedAlthoughItsReplicasAskedForAFullSync() {
    trio.advance(1_000, ThreeNodeFixture.LINKED, () -> masterReports(2, ""));
    trio.advance(100, SYNCING, () -> masterReports(0, ""));

    trio.advance(20_000, ThreeNodeFixture.UNLINKED, () -> masterReports(0, ""));

    assertThat(trio.events()).contains("+master-isolated", "+selected-slave");
  }

  @Test
  void anIsolatedMasterIsReplacedAlthoughItsReplicasKeepReportingTheSync() {
    trio.advance(1_000, ThreeNodeFixture.LINKED, () -> masterReports(2, ""));
    trio.advance(20_000, SYNCING, () -> masterReports(0, ""));

    assertThat(trio.events()).contains("+master-isolated", "+selected-slave");
  }

  @Test
  void aMasterThatServesAFullSyncStays() {
    trio.advance(1_000, ThreeNodeFixture.LINKED, () -> masterReports(2, ""));

    trio.advance(20_000, SYNCING, () -> masterReports(0, SERVED));

    assertThat(trio.events()).doesNotContain("+master-isolated", "+try-failover");
  }

  @Test
  void replicasWhoseAcceptedSyncBrokeOffAreNotPromoted() {
    trio.advance(1_000, ThreeNodeFixture.LINKED, () -> masterReports(2, ""));
    trio.advance(100, SYNCING, () -> masterReports(0, SERVED));

    trio.advance(20_000, ThreeNodeFixture.UNLINKED, () -> masterReports(0, ""));

    assertThat(trio.events()).contains("+guard-unsatisfied").doesNotContain("+selected-slave");
  }

  private void masterReports(int goodReplicas, String lines) {
    trio.pong(EngineFixture.MASTER, PingReply.PONG);
    trio.subject.answerInfo(
        EngineFixture.MASTER,
        "run_id:"
            + "a".repeat(40)
            + "\r\nrole:master\r\nmin_slaves_good_slaves:"
            + goodReplicas
            + lines
            + ThreeNodeFixture.STREAM);
  }
}
