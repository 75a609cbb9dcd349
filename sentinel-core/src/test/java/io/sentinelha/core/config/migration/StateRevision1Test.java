package io.sentinelha.core.config.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.SkipMemory;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.stock.Succession;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StateRevision1Test {

  @Test
  void aLineageOfRelease140ClosesOnlyTheHistoriesBeforeItsMaster() {
    String marks =
        "stock_vouches:1,stock_witness_r1:1,stock_epoch:4,stock_id_b:60,stock_previous_a:0,"
            + "stock_earlier_c:0,stock_earlier_a:0,stock_followed:1,"
            + "stock_fork_2_b_c:70,stock_fork_1_a_b_followed:60";

    assertThat(StateRevision1.stock(marks, ""))
        .contains(
            new StockMemory(
                true,
                Optional.empty(),
                List.of("r1"),
                List.of(),
                ForkLog.NONE.with(new Fork("a", "b", 60)).with(new Fork("b", "c", 70)),
                Optional.of(new Succession(4, ReplicationPosition.at("b", 60), List.of("a"), true)),
                Optional.empty(),
                SkipMemory.NONE,
                Optional.empty()));
  }
}
