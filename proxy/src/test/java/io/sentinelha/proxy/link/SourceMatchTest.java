package io.sentinelha.proxy.link;

import static io.sentinelha.proxy.link.Surveys.at;
import static io.sentinelha.proxy.link.Surveys.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.LinkPermit;
import io.sentinelha.quorum.standby.StandbyData;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class SourceMatchTest {

  private static final SourceSurvey UNRELATED = Surveys.of(master("master_replid:other"));

  private final SourceMatch match = new SourceMatch();
  private long epoch = 1;

  private boolean isWrong(SourceSurvey survey, String... followed) {
    StandbyData data = new StandbyData(List.of(at(1000)), 0, OptionalLong.empty());
    LinkPermit permit =
        new LinkPermit(new GroupRole(epoch, GroupRole.Kind.STANDBY), List.of(data), List.of());
    match.update(permit, List.of(followed), survey);
    return match.isWrong();
  }

  @Test
  void otherNameWithOtherDataIsWrongUntilTheNextRole() {
    assertThat(isWrong(UNRELATED, "orders@s:1")).isTrue();
    assertThat(isWrong(Surveys.of())).isTrue();
    epoch++;
    assertThat(isWrong(UNRELATED)).isFalse();
  }

  @Test
  void sourceThatHasRestartedKeepsItsClients() {
    assertThat(isWrong(UNRELATED, "old@s:3,old@s:2")).isFalse();
  }

  @Test
  void sourceUnderAnotherNameKeepsItsClients() {
    assertThat(isWrong(Surveys.of(), "alias:1")).isFalse();
    assertThat(isWrong(Surveys.of(master("")), "alias:1")).isFalse();
    assertThat(isWrong(UNRELATED, "alias:1")).isFalse();
  }
}
