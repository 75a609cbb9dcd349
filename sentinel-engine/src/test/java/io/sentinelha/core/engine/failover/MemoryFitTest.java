package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.NodeInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which nodes lack the memory to be the master. A node is "USED LIMIT POLICY", in megabytes. */
final class MemoryFitTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # case, replica, master, lacks memory, would evict
          a small limit, 50 10 allkeys-lru, 50 100 allkeys-lru, true, true
          a master without a limit, 50 10 allkeys-lru, 50 0 allkeys-lru, true, true
          no room for clients, 49 50 allkeys-lru, 49 100 allkeys-lru, true, true
          a lower limit that suffices, 50 60 allkeys-lru, 50 100 allkeys-lru, false, false
          no limit, 50 0 allkeys-lru, 50 100 noeviction, false, false
          it would refuse writes, 50 10 noeviction, 50 100 noeviction, true, false
          no key expires, 50 10 volatile-lru, 50 100 volatile-lru, true, false
          a full cache, 103 100 allkeys-lru, 100 100 allkeys-lru, false, false
          a full cache with more overhead, 130 100 allkeys-lru, 100 100 allkeys-lfu, false, false
          nearly equal limits, 100 98 allkeys-lru, 100 100 allkeys-lru, false, false
          a master that keeps all keys, 101 100 allkeys-lru, 100 100 noeviction, true, true
          a full cache under a small master, 101 100 allkeys-lru, 101 10 noeviction, false, false
          a standby that is too small, 50 10 allkeys-lru, 50 10 allkeys-lru, true, true
          the standby of a full cache, 103 100 allkeys-lru, 103 100 allkeys-lru, false, false
          an unknown master, 50 10 allkeys-lru, '', true, true
          a full cache with an unknown master, 103 100 allkeys-lru, '', false, false
          """)
  void aReplicaIsMeasuredAgainstItsMaster(
      String name, String replica, String master, boolean lacksMemory, boolean wouldEvict) {
    MemoryUse usual = stats(master).memory();

    assertThat(MemoryFit.lacksMemory(stats(replica).memory(), usual))
        .as(name)
        .isEqualTo(lacksMemory);
    assertThat(MemoryFit.wouldEvict(stats(replica), usual)).as(name).isEqualTo(wouldEvict);
  }

  private static KeyStats stats(String node) {
    String info =
        node.replaceAll(
            "(?<used>.+) (?<limit>.+) (.+)",
            "used_memory:${used}000000\nmaxmemory:${limit}000000\nmaxmemory_policy:$3\n");
    return NodeInfo.parse(info).keyStats();
  }
}
