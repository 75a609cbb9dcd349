package io.sentinelha.core.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Worlds of a fixed set of seeds; {@code bin/sim} runs more of them. */
final class SimulationTest {

  private static final long SEEDS = 400;

  @Test
  void noRuleIsBrokenInAnyWorld() {
    List<String> broken =
        LongStream.rangeClosed(1, SEEDS)
            .parallel()
            .mapToObj(SeedRun::of)
            .filter(outcome -> !outcome.isSound())
            .map(Outcome::message)
            .toList();

    assertThat(broken).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void theSameSeedGivesTheSameHistoryWithAndWithoutATranscript(long seed) {
    Outcome first = SeedRun.of(seed);
    Outcome second = SeedRun.withTranscript(seed);

    assertThat(second.hash()).isEqualTo(first.hash());
    assertThat(second.acknowledged()).isEqualTo(first.acknowledged());
    assertThat(second.lines()).isNotEmpty();
  }

  /** A client writes to a former primary that somebody makes a primary again. */
  @ParameterizedTest
  @ValueSource(longs = {551_419, 756_669})
  void whatAStrayPrimaryTakesIsLostToASplitBrain(long seed) {
    assertThat(SeedRun.of(seed).rule()).isEmpty();
  }

  /** A report that arrives behind the end of its connection is not the leader's knowledge. */
  @Test
  void aChoiceIsJudgedByWhatTheLeaderCouldKnow() {
    assertThat(SeedRun.of(259_717).rule()).isEmpty();
  }

  /** In these, somebody's answer about the former primary came after the switch. */
  @ParameterizedTest
  @ValueSource(longs = {966, 2284, 2594, 3120})
  void aWordAboutTheFormerPrimaryIsNoneAboutThePresentOne(long seed) {
    assertThat(SeedRun.of(seed).rule()).isEmpty();
  }

  /** A lossless switchover is given up after the promotion; later the primary dies. */
  @Test
  void aReplicaThatWasPromotedInVainDoesNotOutrankOneWithLaterWrites() {
    assertThat(SeedRun.of(60_532).rule()).isEmpty();
  }

  /**
   * Two restarts that the leader missed; two switchovers at once; a primary that follows its
   * replica; an older primary that cannot be fenced; a late answer to an earlier fence; a replica
   * that restarts and copies just before its fence.
   */
  @ParameterizedTest
  @ValueSource(longs = {76_377, 98_352, 94_852, 119_077, 147_767, 222_077})
  void aLosslessGroupKeepsItsWritesAndRecovers(long seed) {
    assertThat(SeedRun.of(seed).rule()).isEmpty();
  }

  /**
   * A leader that has missed a failover; a supervisor that has, and is cut off with both primaries;
   * supervisors that never saw the primary; a second death before any replica has caught up; a
   * leader that knows the primary only as the replica that it was; a restarted replica that alone
   * followed a restarted primary.
   */
  @ParameterizedTest
  @ValueSource(longs = {317_302, 431_632, 443_487, 468_617, 625_612, 656_806, 1_027_867, 1_049_411})
  void whoKnowsTooLittleLosesNoWriteOfALosslessGroup(long seed) {
    assertThat(SeedRun.of(seed).rule()).isEmpty();
  }

  /**
   * A restart that is seen only after the promotion; two orders that cross; equal data under
   * different orders; a stream that only replicas tell of; a stray primary that has it all; a
   * former primary that only a replica of priority 0 is ahead of.
   */
  @ParameterizedTest
  @ValueSource(longs = {177_812, 305_719, 333_011, 251_200, 575_913, 785_958})
  void aGroupEndsWithTheRightPrimaryAfterConfusion(long seed) {
    assertThat(SeedRun.of(seed).rule()).isEmpty();
  }

  /**
   * The replica that has more is promoted before it could refuse; the empty one then looks well.
   */
  @Test
  void aPrimaryThatIsBeingReplacedIsNotAffirmed() {
    assertThat(SeedRun.of(6_064_672).rule()).isEmpty();
  }

  /** It was promoted by a leader that nobody has heard yet, and both have been restarted since. */
  @Test
  void aSuccessorIsNotTakenForAFormerPrimary() {
    assertThat(SeedRun.of(6_143_352).rule()).isEmpty();
  }

  /** The order to follow the successor was on its way while the next leader demoted it. */
  @Test
  void aFormerPrimaryThatWasCutOffConfirmsNoWrite() {
    assertThat(SeedRun.of(7_240_927).rule()).isEmpty();
  }

  @Test
  void aRefusalCountsAlthoughAnotherReplicaHasCopiedThePrimary() {
    assertThat(SeedRun.of(7_078_097).rule()).isEmpty();
  }

  @Test
  void aRefusalOfLongAgoDoesNotCountAgainstAPrimaryThatIsPromotedAgain() {
    assertThat(SeedRun.of(100_007_722).rule()).isEmpty();
  }

  /**
   * A leader that has missed two failovers and still knows of a refusal; a primary whose file is
   * complete, but has no rank; a late order that makes the primary follow its predecessor.
   */
  @ParameterizedTest
  @ValueSource(longs = {40_043_147, 40_050_872, 40_143_542})
  void ranksDecideWhereARefusalMisleads(long seed) {
    assertThat(SeedRun.of(seed).rule()).isEmpty();
  }

  /** Its successor, the only one that has the rest, dies before anybody has followed it. */
  @Test
  void aFormerPrimaryWithAnOldFileDoesNotStandForItsLastWrites() {
    assertThat(SeedRun.of(110_245_322).rule()).isEmpty();
  }

  /** The numbers are the same on every JDK; a change of the rules or of the models changes them. */
  @ParameterizedTest
  @CsvSource({
    "1, f088f60f022e99db",
    "2, d64a0a6c14f95858",
    "3, a24df15c4dbda3d7",
    "4, 88fede7e5d44fa91",
    "5, 14ed3efc130e215e",
    "6, 6d044b71f2ccbb7c"
  })
  void aSeedHasOneHistoryOnEveryMachine(long seed, String hash) {
    assertThat(String.format("%016x", SeedRun.of(seed).hash())).isEqualTo(hash);
  }

  @Test
  void differentSeedsGiveDifferentHistories() {
    assertThat(LongStream.rangeClosed(1, 50).map(seed -> SeedRun.of(seed).hash()).distinct())
        .hasSize(50);
  }
}
