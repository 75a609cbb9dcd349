package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GroupSummaryTest {

  @Test
  void aSummaryIsReadAsItWasWritten() {
    Optional<MasterLineage> first =
        MasterLineage.of(0, new History("a", "0", 50, -1), false, Optional.empty());
    GroupSummary summary =
        new GroupSummary(
            new Endpoint("db1", 6379),
            true,
            List.of(new Endpoint("::1", 6380), new Endpoint("10.0.0.3", 6379)),
            List.of(new Removal(Removal.Kind.REPLICA, "10.0.0.3:6379", 7, Removal.State.RETURNED)),
            MasterLineage.of(4, new History("b", "a", 90, 61), true, first),
            ForkLog.NONE
                .withPromotion(new History("b", "a", 90, 61))
                .withPromotion(new History("c", "b", 90, 91))
                .withFollower("b"),
            List.of("r1", "r2"));

    assertThat(summary.lineage().orElseThrow().earlier()).containsExactly("a");
    assertThat(GroupSummary.parse(summary.toString())).contains(summary);
  }

  @Test
  void unknownAndDamagedFieldsAreSkipped() {
    assertThat(
            GroupSummary.parse(
                "master=db1:1 later=1 replica=a\nb:1 replica=db2:0 return=replica,db3:1,7,removed lineage=?"))
        .contains(
            new GroupSummary(
                new Endpoint("db1", 1),
                false,
                List.of(),
                List.of(),
                Optional.empty(),
                ForkLog.NONE,
                List.of()));
    assertThat(GroupSummary.parse("vouches=1")).isEmpty();
  }
}
