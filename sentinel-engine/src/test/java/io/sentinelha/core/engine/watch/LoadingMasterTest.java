package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** While a restarted master loads its file, replicas are compared with what it had before. */
final class LoadingMasterTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);

  private static String history(String letter, long offset) {
    return "\r\nmaster_replid:"
        + letter.repeat(40)
        + "\r\nmaster_replid2:"
        + "0".repeat(40)
        + "\r\nmaster_repl_offset:"
        + offset
        + "\r\nsecond_repl_offset:-1";
  }

  /**
   * With offset 120 the replica is empty because the master deleted its keys; with 1 it flushed.
   */
  @ParameterizedTest
  @CsvSource({"120, 1", "1, 0"})
  void anEmptyReplicaIsPromotedAtOnceOnlyIfItFollowedTheStream(long offset, int eligible) {
    EngineFixture subject = EngineFixture.fresh();
    String master = "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online";
    String keys = "\r\n# Keyspace\r\ndb0:keys=5,expires=0";
    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(
        EngineFixture.MASTER, master + "\r\nrun_id:" + "1".repeat(40) + history("a", 100) + keys);
    subject.connect(REPLICA);
    subject.answerInfo(
        REPLICA,
        "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379\r\nmaster_link_status:down"
            + "\r\nmaster_link_down_since_seconds:1\r\nslave_repl_offset:"
            + offset
            + history("a", 120)
            + "\r\n# Keyspace");

    subject.answerInfo(
        EngineFixture.MASTER,
        "role:master\r\nloading:1\r\nrun_id:" + "2".repeat(40) + history("b", 0) + keys);

    assertThat(subject.master().promotable()).isEqualTo(eligible);
  }
}
