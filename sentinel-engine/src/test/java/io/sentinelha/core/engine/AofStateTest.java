package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The figures are those of real servers. */
final class AofStateTest {

  private static AofState parse(String fields) {
    return NodeInfo.parse("aof_enabled:1\n" + fields.replace(' ', '\n')).keyStats().aof();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, NO_FILE",
    "89, 89, 0, BASE_ONLY",
    "89, 159, 2, WRITES",
    "70, 70, 2, WRITES"
  })
  void theSizesShowWhatWasLoaded(int base, int size, int changes, AofState.Content content) {
    AofState state =
        parse(
            "aof_base_size:%s aof_current_size:%s rdb_changes_since_last_save:%s"
                .formatted(base, size, changes));

    assertThat(state.content()).isEqualTo(content);
  }

  @ParameterizedTest
  @CsvSource({"0, 1, NO_FILE", "70, 1, WRITES", "70, 70, NO_FILE"})
  void withoutAPreambleOnlyANewReplicaShowsWhatItLoaded(
      int size, int offset, AofState.Content content) {
    AofState state =
        parse(
            "aof_base_size:0 aof_current_size:%s slave_repl_offset:%s master_link_down_since_seconds:-1"
                .formatted(size, offset));

    assertThat(state.content()).isEqualTo(content);
  }

  @Test
  void onlyAFullSyncMovesTheMark() {
    assertThat(replica(2392, 2123).mayHaveSyncedSince(replica(1342, 1073))).isFalse();
    assertThat(replica(2662, 2123).mayHaveSyncedSince(replica(1342, 1073))).isTrue();
  }

  @Test
  void neitherAPromotionNorAFenceLooksLikeAFullSync() {
    AofState master = parse("total_net_repl_input_bytes:42510 second_repl_offset:102974");

    assertThat(master.mayHaveSyncedSince(replica(21960, 82423))).isFalse();
    assertThat(replica(42510, 103023).mayHaveSyncedSince(master)).isFalse();
  }

  @Test
  void aResetOfTheStatisticsDoesNotLookLikeANewProcess() {
    assertThat(replica(0, 1).mayEverHaveSynced()).isFalse();
    assertThat(replica(0, 2123).mayEverHaveSynced()).isTrue();
  }

  @Test
  void redis6CannotRuleOutAFullSync() {
    AofState state = parse("slave_read_repl_offset:5");

    assertThat(state.mayHaveSyncedSince(state)).isTrue();
  }

  private static AofState replica(int received, int offset) {
    return parse("total_net_repl_input_bytes:" + received + " slave_read_repl_offset:" + offset);
  }
}
