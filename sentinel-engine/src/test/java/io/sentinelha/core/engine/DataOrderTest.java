package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order on data, with INFO fields as Redis 7.0, Redis 8 and Valkey 9 report them. */
final class DataOrderTest {

  private static final String LOADED_NOTHING = "rdb_last_load_keys_loaded:0";

  private static NodeData data(
      String id, String previous, long offset, long forkedAt, String... more) {
    String info =
        String.join(
            "\r\n",
            "role:master",
            "master_replid:" + id,
            "master_replid2:" + previous,
            "master_repl_offset:" + offset,
            "second_repl_offset:" + forkedAt,
            "# Keyspace",
            String.join("\r\n", more));
    return NodeData.UNKNOWN.updatedBy(NodeInfo.parse(info), false);
  }

  @ParameterizedTest
  @CsvSource({"true, SAME", "false, UNKNOWN"})
  void aReplicaKeepsItsPositionWhenItIsPointedElsewhere(boolean isSameProcess, DataOrder order) {
    NodeData master = data("a", "0", 0, -1, "db0:keys=5,expires=0");
    String info =
        String.join(
            "\r\n",
            "role:slave",
            "master_link_status:down",
            "master_link_down_since_seconds:-1",
            "slave_repl_offset:0",
            "master_replid:a",
            "master_repl_offset:0",
            "# Keyspace",
            "db0:keys=5,expires=0");

    NodeData detached = master.updatedBy(NodeInfo.parse(info), isSameProcess);

    assertThat(DataOrder.of(detached, master)).isEqualTo(order);
  }

  @ParameterizedTest
  @CsvSource({
    "b, a, 900, 501, SAME, SAME",
    "b, a, 800, 501, BEHIND, AHEAD",
    "a, 0, 500, -1, BEHIND, AHEAD",
    "a, 0, 520, -1, DIVERGED, DIVERGED",
    "c, b, 950, 901, AHEAD, BEHIND",
    "c, b, 950, 801, DIVERGED, DIVERGED",
    "c, a, 400, 401, BEHIND, AHEAD",
    "c, a, 600, 401, DIVERGED, DIVERGED",
    "x, y, 600, 401, UNKNOWN, UNKNOWN"
  })
  void historiesAreComparedByTheirCommonPart(
      String id, String previous, long offset, long forkedAt, DataOrder order, DataOrder reverse) {
    NodeData master = data("b", "a", 900, 501, "db0:keys=100,expires=0");
    NodeData other = data(id, previous, offset, forkedAt, "db0:keys=1,expires=0");

    assertThat(DataOrder.of(other, master)).isEqualTo(order);
    assertThat(DataOrder.of(master, other)).isEqualTo(reverse);
  }

  @ParameterizedTest
  @CsvSource({
    "aof_enabled:0, db0:keys=0, EMPTY",
    "aof_base_size:0, db0:keys=3, EMPTY",
    "aof_base_size:89, db0:keys=0, UNKNOWN",
    "aof_base_size:0, db0:keys=100, UNKNOWN",
    "expired_keys:97, db0:keys=3, UNKNOWN",
    "rdb_last_load_keys_expired:100, db0:keys=0, UNKNOWN"
  })
  void onlyAnEmptyStartProvesThatKeysAreMissing(String field, String keys, DataOrder order) {
    NodeData replica = data("b", "a", 900, 501, "db0:keys=100,expires=100");

    assertThat(DataOrder.of(data("c", "0", 0, -1, LOADED_NOTHING, field, keys), replica))
        .isEqualTo(order);
  }

  @ParameterizedTest
  @CsvSource({"0, EMPTY", "100, UNKNOWN"})
  void beforeRedis7OnlyKeysWithoutExpiryCanBeMissed(int expiring, DataOrder order) {
    NodeData replica = data("b", "a", 900, 501, "db0:keys=100,expires=" + expiring);

    assertThat(DataOrder.of(data("c", "0", 0, -1), replica)).isEqualTo(order);
  }
}
