package io.sentinelha.quorum.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.view.Position;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LineageTest {

  private static final ReplicationPosition MASTER =
      ReplicationPosition.fromInfo("d", 900, "c", 301);

  private static SourceLineage published(String... texts) {
    return Lineage.NONE.withPublished(
        Stream.of(texts).map(text -> Map.of(Lineage.PUBLISHED, text)).toList());
  }

  @Test
  void theLowestForkLimitsWhatIsShared() {
    assertThat(published("fork_a_b:200", "fork_b_c:150").shares(MASTER, "a")).isEqualTo(150);
  }

  @Test
  void gapsCyclesAndMalformedTextConnectNothing() {
    assertThat(published("fork_a_b:200", "fork_b_c:x").shares(MASTER, "a")).isNegative();
    assertThat(published("fork_d_c:1").shares(MASTER, "a")).isNegative();
    assertThat(Lineage.NONE.with(new Fork("a", "not an id", 1), false)).isEqualTo(Lineage.NONE);
  }

  @Test
  void oneWitnessOfAHandoverIsEnough() {
    SourceLineage lineage = published("fork_c_d:300", "fork_c_d_handover:300", "fork_b_c:200");

    assertThat(lineage.isHandedOver(MASTER, "c")).isTrue();
    assertThat(lineage.isHandedOver(MASTER, "b")).isFalse();
  }

  @Test
  void theLatestSixteenForksAreSaved() {
    Lineage lineage = Lineage.NONE;
    for (int i = 0; i < 20; i++) {
      lineage = lineage.with(new Fork("h" + i, "h" + (i + 1), i), i % 2 == 0);
    }

    assertThat(StandbyText.format(lineage).split(",", -1))
        .hasSize(16)
        .startsWith("fork_h4_h5_handover:4", "fork_h5_h6:5");
  }

  @Test
  void anOutdatedObserverCrowdsNoForkOut() {
    Lineage outdated = Lineage.NONE;
    for (int i = 0; i < 16; i++) {
      outdated = outdated.with(new Fork("h" + i, "h" + (i + 1), i), false);
    }
    assertThat(published("fork_b_c:200", StandbyText.format(outdated)).shares(MASTER, "b"))
        .isEqualTo(200);
  }

  @Test
  void aConsentCoversTheNewIdOfTheSameMasterButNoOlderSnapshot() {
    DiscardConsent consent = new DiscardConsent(0, "run", new Position("c", 400));
    ReplicationPosition renamed = ReplicationPosition.at("e", 0);

    assertThat(consent.covers(renamed, "run", SourceLineage.NONE)).isTrue();
    assertThat(consent.covers(renamed, "restarted", SourceLineage.NONE)).isFalse();
    assertThat(consent.covers(MASTER, "run", SourceLineage.NONE)).isFalse();
  }

  @Test
  void theLinkDoesNotWaitForSupervisorsThatHaveMissedTheHeadsLastId() {
    StandbyData seen = new StandbyData(List.of(new Position("b", 190)), 0, OptionalLong.of(1));
    LinkPermit permit = new LinkPermit(GroupRole.ASSUMED_STANDBY, List.of(seen), List.of());
    List<SourceServer> servers = List.of(new SourceServer("m", true, true, false, MASTER, 0));
    Function<String, SyncVerdict> verdict =
        forks ->
            new SyncRule(
                    permit,
                    Optional.of(new Position("c", 314)),
                    servers,
                    true,
                    published(forks),
                    "run")
                .decide();

    assertThat(verdict.apply("fork_b_c:200")).isEqualTo(SyncVerdict.Refused.OLDER);
    assertThat(verdict.apply("fork_b_c:200,fork_c_d_handover:300"))
        .isInstanceOf(SyncVerdict.Allowed.class);
  }
}
