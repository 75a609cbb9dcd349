package io.sentinelha.cli.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The commands' advice fits what the link sees at the other site. */
final class WritableSourceTest {

  /** By default, the other site is a primary of generation 2. */
  private static ModeStatus status(String role, int generation, Map<String, String> changes) {
    Map<String, String> fields = new HashMap<>();
    fields.put("role", role);
    fields.put("role-epoch", "5");
    fields.put("marks", "generation_own:" + generation);
    fields.put("link-state", "idle");
    fields.put("source-address", "b1:6379");
    fields.put("source-run-id", "abc");
    fields.put("source-generation", "2");
    fields.put("source-surveyed-in-epoch", "5");
    fields.putAll(changes);
    return ModeStatus.of(fields);
  }

  @Test
  void theOlderOfTwoPrimariesKeepsItsLink() {
    assertThatThrownBy(() -> CleanupCommand.check(status("primary", 1, Map.of())))
        .hasMessageContaining("became the primary later");
  }

  @Test
  void anyOtherCleanupWarnsOfAWritableSource() {
    for (int generation : new int[] {0, 3}) {
      assertThat(CleanupCommand.check(status("primary", generation, Map.of())).orElseThrow())
          .contains("b1:6379 takes writes");
    }
  }

  @Test
  void aSourceThatIsStoppedOrDownOrWasSeenEarlierIsNoObstacle() {
    Map.of("source-stopped", "1", "source-run-id", "", "source-surveyed-in-epoch", "4")
        .forEach((name, value) ->
            assertThat(CleanupCommand.check(status("primary", 1, Map.of(name, value)))).isEmpty());
  }

  @Test
  void promotingAStoppedSourceNamesTheSiteThatHasTakenOver() {
    assertThat(PromoteCommand.risk(status("stopped", 1, Map.of())))
        .contains("b1:6379 is a primary now", "follow --discard");
    assertThat(PromoteCommand.risk(status("stopped", 1, Map.of("source-replica", "1"))))
        .doesNotContain("--discard");
  }

  @Test
  void aSwitchoverPointsToTheOtherSiteOnlyIfThatCanBeAStandby() {
    assertThat(TakeOverCommand.notAStandby("m", status("primary", 1, Map.of())))
        .hasMessageContaining("standby follow");
    assertThat(
            TakeOverCommand.notAStandby("m", status("primary", 1, Map.of("source-replica", "1"))))
        .hasMessageContaining("the standby's profile");
  }
}
