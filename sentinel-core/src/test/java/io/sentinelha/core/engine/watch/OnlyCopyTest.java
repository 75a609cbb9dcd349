package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.Test;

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
}
