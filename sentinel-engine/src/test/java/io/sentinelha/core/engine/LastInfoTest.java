package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What a supervisor concludes from two INFO replies of a server in a lossless group. */
final class LastInfoTest {

  private static final Endpoint SERVER = new Endpoint("10.0.0.2", 6379);

  private static LastInfo after(LastInfo before, String fields) {
    NodeInfo reply =
        NodeInfo.parse(("run_id:r " + fields + " ").replace(" ", "\r\n").replace("#", "# "));
    return before.updatedBy(
        reply, SERVER, UnaryOperator.identity(), SERVER, before, true, false, 1);
  }

  @Test
  void aServerThatHasSyncedUnseenKeepsItsAncestry() {
    LastInfo empty =
        after(
            LastInfo.NONE,
            "role:slave master_link_status:down master_link_down_since_seconds:-1 slave_repl_offset:1 master_replid:aaaa master_replid2:0000 master_repl_offset:0 second_repl_offset:-1 #Keyspace");
    assertThat(empty.data().wasEmptied()).isTrue();

    LastInfo promoted =
        after(
            empty,
            "role:master master_replid:cccc master_replid2:bbbb master_repl_offset:900 second_repl_offset:801 #Keyspace db0:keys=5,expires=0");

    assertThat(promoted.data().inheritedOffset()).isEqualTo(800);
  }
}
