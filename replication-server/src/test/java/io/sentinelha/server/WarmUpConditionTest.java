package io.sentinelha.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.TestEngine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WarmUpConditionTest {

  /** A heap of 272 MB has room for 204 MB of data. */
  @ParameterizedTest
  @CsvSource({
    "true,  yes, 272, 1, true",
    "false, yes, 272, 1, false",
    "true,  no,  272, 1, false",
    "true,  yes, 272, 5, false",
    "true,  yes, 121, 1, false"
  })
  void onlyAReplicaWithSpareMemoryWarmsUp(
      boolean isReplica, String directive, long heapMb, int dataMb, boolean expected) {
    WarmUpCondition condition = new WarmUpCondition(new MemoryShares(heapMb << 20, 64 << 20));
    List<CommandFamily> families = new ArrayList<>(TestEngine.allFamilies());
    families.add(condition);
    TestEngine server = new TestEngine(families);
    server.client().call("CONFIG", "SET", "replica-warm-up", directive);
    server.client().call("SET", "key", "v".repeat(dataMb << 20));
    server.engine.replica(isReplica);

    server.engine.cron();

    assertThat(condition.getAsBoolean()).isEqualTo(expected);
  }
}
