package io.sentinelha.quorum.stock.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.Computes;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The removals that show within a second or two. {@link LargeStockBounds} has all. */
@Computes
final class StockMutationCheckTest {

  @ParameterizedTest
  @EnumSource(
      names = {
        "ONE_WITNESS_TOO_FEW",
        "POSITIONS_ARE_NOT_COMPARED",
        "ONE_RESTART_SUFFICES_FOR_A_FILE",
        "ABSENT_SERVER_IS_BLANK",
        "PRIORITY_ZERO_IS_NOT_COPIED",
        "FENCES_OUTLAST_A_LATER_LEADER",
        "MEMBER_LEAVES_IN_ONE_STEP",
        "REMOVED_MEMBER_LEAVES_AT_ONCE",
        "ANY_REPLICA_CONFIRMS"
      })
  void theCheckNoticesThatARuleIsMissing(StockMutation mutation, @TempDir Path directory)
      throws Exception {
    assertThat(mutation.check(directory)).containsAnyOf("is lost", "needs an operator");
  }
}
