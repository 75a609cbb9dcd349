package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A master that restarts from a snapshot is replaced if a replica is ahead of that snapshot. */
final class RestartFromSnapshotTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final String KEYS = "\r\n# Keyspace\r\ndb0:keys=%d,expires=0";

  private final EngineFixture subject = new EngineFixture(EngineFixture.state(60_000));

  private void masterReports(String lines) {
    subject.answerInfo(
        EngineFixture.MASTER,
        "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online\r\n"
            + lines
            + KEYS.formatted(50));
  }

  private void replicaReports(String link, long offset, int changes, int keys) {
    subject.answerInfo(
        REPLICA,
        String.join(
                "\r\n",
                "run_id:r",
                "role:slave",
                "master_host:10.0.0.1",
                "master_port:6379",
                "master_link_status:" + link,
                "master_replid:a",
                "master_repl_offset:" + offset,
                "slave_repl_offset:" + offset,
                "rdb_changes_since_last_save:" + changes)
            + KEYS.formatted(keys));
  }

  @ParameterizedTest
  @CsvSource({"5000, false", "5014, true"})
  void theOffsetsDecide(long replicaOffset, boolean isDown) {
    subject.connect(EngineFixture.MASTER);
    masterReports("run_id:1\r\nmaster_replid:a\r\nmaster_repl_offset:800");
    subject.connect(REPLICA);
    replicaReports("up", 800, 7, 50);
    subject.advance(100);

    masterReports(
        "run_id:2\r\nmaster_replid:b\r\nmaster_replid2:a\r\nmaster_repl_offset:5000\r\nsecond_repl_offset:5001");
    replicaReports("down", replicaOffset, 7, 50);

    assertThat(subject.master().node().isDown()).isEqualTo(isDown);
  }

  /** A peer's promotion of that replica disconnects its clients, this supervisor among them. */
  @Test
  void theMasterStaysDownWhileTheReplicaWithTheProofIsReconnected() {
    subject.connect(EngineFixture.MASTER);
    masterReports(
        "run_id:1\r\nmaster_replid:a\r\nmaster_repl_offset:800\r\nrdb_changes_since_last_save:1");
    subject.connect(REPLICA);
    Effect.Open open = subject.channel(REPLICA);
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG));
    masterReports(
        "run_id:2\r\nmaster_replid:b\r\nmaster_replid2:a\r\nmaster_repl_offset:500\r\nsecond_repl_offset:501");
    replicaReports("down", 900, 0, 50);

    subject.closed(open, Event.Cause.RESET);
    assertThat(subject.master().node().isDown()).as("while reconnecting").isTrue();

    subject.advance(1_100);
    assertThat(subject.master().node().isDown()).as("once the replica is lost").isFalse();
  }

  @Test
  void aLossIsForgottenOnceTheMasterHasCopiedAnotherNode() {
    subject.connect(EngineFixture.MASTER);
    masterReports(
        "run_id:1\r\nmaster_replid:a\r\nmaster_repl_offset:800\r\nrdb_changes_since_last_save:1");
    subject.connect(REPLICA);
    masterReports(
        "run_id:2\r\nmaster_replid:b\r\nmaster_replid2:a\r\nmaster_repl_offset:500\r\nsecond_repl_offset:501");
    replicaReports("down", 900, 0, 50);
    assertThat(subject.master().node().isDown()).isTrue();

    subject.answerInfo(
        EngineFixture.MASTER,
        "run_id:2 role:slave master_host:10.0.0.3 master_port:6379 master_link_status:up master_replid:c master_repl_offset:950"
            .replace(" ", "\r\n"));
    masterReports(
        "run_id:2\r\nmaster_replid:d\r\nmaster_replid2:c\r\nmaster_repl_offset:950\r\nsecond_repl_offset:951");
    replicaReports("down", 900, 0, 50);

    assertThat(subject.master().node().isDown()).isFalse();
  }
}
