package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OnlyCopyTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final String MASTER =
      "role:master slave0:ip=10.0.0.2,port=6379,state=online rdb_last_load_keys_loaded:0 ";
  private static final String LINKED =
      "run_id:r role:slave master_host:10.0.0.1 master_port:6379 master_replid:a"
          + " master_repl_offset:800 slave_repl_offset:800 master_link_status:";

  private final EngineFixture subject = new EngineFixture(EngineFixture.state(60_000));

  private void reports(Endpoint node, String fields, int keys) {
    String keyspace = "\r\n# Keyspace\r\ndb0:keys=" + keys + ",expires=0";
    subject.answerInfo(node, fields.replace(" ", "\r\n") + keyspace);
  }

  @Test
  void aReplicaThatCopiedTheEmptiedMasterBetweenTwoPollsHoldsNoOnlyCopy() {
    subject.connect(EngineFixture.MASTER);
    reports(EngineFixture.MASTER, MASTER + "run_id:1 master_replid:a master_repl_offset:800", 50);
    subject.connect(REPLICA);
    reports(REPLICA, LINKED + "up", 50);
    reports(EngineFixture.MASTER, MASTER + "run_id:2 master_replid:b master_repl_offset:90", 1);
    reports(REPLICA, LINKED + "down", 50);
    assertThat(subject.master().node().isDown()).as("the loss is proved").isTrue();

    reports(
        REPLICA,
        "run_id:r role:master master_replid:c master_replid2:b master_repl_offset:90"
            + " second_repl_offset:91",
        1);

    assertThat(subject.master().node().isDown()).isFalse();
    assertThat(subject.master().leftAlone()).isEmpty();
  }

  /** The empty replica is promoted, and then restarts from a snapshot of the group's data. */
  @ParameterizedTest
  @CsvSource({"true, 400, true", "false, 400, true", "true, 800, false", "false, 800, false"})
  void aFormerMasterHoldsTheOnlyCopyUntilTheMasterHasAllOfIt(
      boolean wasSeen, int snapshot, boolean isLeftAlone) {
    String former = MASTER + "run_id:1 master_replid:a master_repl_offset:800";
    subject.connect(EngineFixture.MASTER);
    if (wasSeen) {
      reports(EngineFixture.MASTER, former, 50);
    } else {
      subject.answerInfo(EngineFixture.MASTER, MASTER.replace(" ", "\r\n") + "loading:1");
    }
    subject.connect(REPLICA);
    reports(
        REPLICA,
        "run_id:r role:slave master_host:10.0.0.1 master_port:6379 master_replid:x"
            + " slave_repl_offset:1 master_link_status:down master_link_down_since_seconds:-1",
        0);
    reports(REPLICA, "run_id:r role:master master_replid:b master_repl_offset:0", 0);
    String hello = "10.0.1.2,26379,%s,1,p,10.0.0.2,6379,1".formatted("b".repeat(40));
    subject.feed(new Event.HelloTold(hello));

    reports(
        REPLICA,
        "run_id:s role:master master_replid:c master_replid2:a"
            + " master_repl_offset:%d second_repl_offset:%d".formatted(snapshot, snapshot + 1),
        30);
    reports(EngineFixture.MASTER, former, 50);

    assertThat(subject.master().leftAlone().containsKey(EngineFixture.MASTER))
        .isEqualTo(isLeftAlone);
  }

  /**
   * The replica is seen empty at offset 500. The master restarts, and the replica is promoted at
   * the given offset. The former master has taken a write since, and no peer has a record of it.
   */
  @ParameterizedTest
  @CsvSource({"true, a, 800", "false, a, 800", "true, a, 500", "false, a, 500"})
  void aReplicaThatWasLastSeenEmptyIsNotTakenForCurrent(
      boolean isHelloFirst, String previousId, int offset) {
    subject.connect(EngineFixture.MASTER);
    reports(EngineFixture.MASTER, MASTER + "run_id:1 master_replid:a master_repl_offset:800", 50);
    subject.connect(REPLICA);
    reports(
        REPLICA,
        "run_id:r role:slave master_host:10.0.0.1 master_port:6379 master_replid:a"
            + " master_repl_offset:500 slave_repl_offset:1 master_link_status:down",
        0);
    String promoted =
        "run_id:r role:master master_replid:c master_replid2:%s".formatted(previousId)
            + " master_repl_offset:900 second_repl_offset:%d".formatted(offset + 1);
    var hello = new Event.HelloTold("10.0.1.2,26379," + "b".repeat(40) + ",1,p,10.0.0.2,6379,1");

    if (!isHelloFirst) {
      reports(REPLICA, promoted, offset < 800 ? 1 : 50);
    }
    subject.feed(hello);
    reports(REPLICA, promoted, 50);
    reports(
        EngineFixture.MASTER,
        "run_id:2 role:master master_replid:b master_replid2:a master_repl_offset:830"
            + " second_repl_offset:801 rdb_last_load_keys_loaded:50",
        51);

    assertThat(subject.master().node().address()).isEqualTo(REPLICA);
    assertThat(subject.master().leftAlone()).containsKey(EngineFixture.MASTER);
  }

  /** The master restarts empty while the other replica, which has the data, is away. */
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, false"})
  void aPromotedCopyOfAnEmptiedMasterDoesNotEraseTheOnlyCopy(
      boolean isRestartSeen, boolean isSyncSeen) {
    Endpoint other = new Endpoint("10.0.0.3", 6379);
    String master = MASTER + "slave1:ip=10.0.0.3,port=6379,state=online ";
    String replica = "run_id:s role:slave master_host:10.0.0.1 master_port:6379 ";
    subject.connect(EngineFixture.MASTER);
    reports(EngineFixture.MASTER, master + "run_id:1 master_replid:a master_repl_offset:800", 50);
    subject.connect(other);
    reports(other, LINKED + "down", 50);
    subject.connect(REPLICA);
    reports(
        REPLICA,
        replica
            + "master_replid:x master_repl_offset:0 slave_repl_offset:1"
            + " master_link_status:down master_link_down_since_seconds:-1",
        0);

    if (isRestartSeen) {
      // It takes another ID, b, when its first replica attaches.
      reports(EngineFixture.MASTER, master + "run_id:2 master_replid:y master_repl_offset:0", 0);
    }
    if (isSyncSeen) {
      reports(
          REPLICA,
          replica
              + "master_replid:b master_repl_offset:52 slave_repl_offset:52 master_link_status:up",
          1);
    }
    reports(
        REPLICA,
        "run_id:s role:master master_replid:c master_replid2:b master_repl_offset:52"
            + " second_repl_offset:53",
        1);
    subject.feed(new Event.HelloTold("10.0.1.2,26379," + "b".repeat(40) + ",1,p,10.0.0.2,6379,1"));
    reports(other, LINKED + "down", 50);

    assertThat(subject.master().node().address()).isEqualTo(REPLICA);
    assertThat(subject.master().leftAlone()).containsKey(other);
  }
}
