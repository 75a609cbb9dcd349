package io.sentinelha.quorum.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.view.Position;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class StandbyTextTest {

  /** One entry of each kind that supervisors exchange. */
  private static final String RELEASED =
      "generation_own:2,generation_seen:1,master_c:0,fork_a_b:100,fork_b_c_handover:200,"
          + "copy_skipped:3,copy_seeded:4,copy_seed_s:50,bound_floor:60,bound_successor_r1:0,"
          + "bound_successor_r2:0,consent_3_run_s:40";

  @Test
  void eachKindOfEntryIsReadAndWrittenAlike() {
    StandbyMemory memory =
        new StandbyMemory(
            new Generations.Saved(OptionalLong.of(2), 1),
            Optional.of("c"),
            Lineage.NONE.with(new Fork("a", "b", 100), false).with(new Fork("b", "c", 200), true),
            new CopyRecord(3, 4, new Position("s", 50)),
            new FailoverBound(OptionalLong.of(60), List.of("r1", "r2")),
            Optional.of(new DiscardConsent(3, "run", new Position("s", 40))));

    assertThat(StandbyText.parse(RELEASED + ",stock_fork_1_x_y:5")).contains(memory);
    assertThat(StandbyText.format(memory)).isEqualTo(RELEASED);
    assertThat(StandbyText.format(StandbyMemory.NONE)).isEmpty();
  }

  @Test
  void anIdThatCouldNotBeReadBackIsNotKept() {
    assertThat(StandbyMemory.NONE.withMaster(ReplicationPosition.fromInfo("a,b", 9, "c", 5), true))
        .isEqualTo(StandbyMemory.NONE);
    assertThat(FailoverBound.NONE.seeing(Map.of(FailoverBound.REPORTED, "a:1")))
        .isEqualTo(FailoverBound.NONE);
    assertThat(DiscardConsent.to(Map.of("source-run-id", "a b", DiscardConsent.REPORTED, "s:1"), 0))
        .isEmpty();
  }
}
