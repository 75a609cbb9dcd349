package io.sentinelha.it.checker.compare;

import static io.sentinelha.it.checker.compare.ComparisonVerdict.DEADLINE_MILLIS;
import static io.sentinelha.it.checker.compare.ComparisonVerdict.IN_FLIGHT_WRITES;
import static io.sentinelha.it.checker.compare.ComparisonVerdict.MARGIN_MILLIS;
import static io.sentinelha.it.checker.compare.ComparisonVerdict.WINDOW_WRITES;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.checker.compare.ComparedScenario.Persistence;
import io.sentinelha.it.checker.compare.ComparedScenario.Stage;
import io.sentinelha.it.checker.compare.ComparedScenario.Topology;
import io.sentinelha.it.checker.compare.ComparedScenario.Workload;
import io.sentinelha.it.checker.compare.ComparisonVerdict.Grade;
import io.sentinelha.it.checker.compare.ScenarioResult.Ending;
import io.sentinelha.it.checker.compare.ScenarioResult.MasterChange;
import io.sentinelha.it.checker.compare.ScenarioResult.MasterState;
import io.sentinelha.it.checker.compare.ScenarioResult.Outage;
import io.sentinelha.it.checker.compare.ScenarioResult.Writes;
import io.sentinelha.testkit.FirstTier;
import io.sentinelha.testkit.ServerBinary;
import java.util.List;
import org.junit.jupiter.api.Test;

@FirstTier
final class ComparisonVerdictTest {

  private static final Incident KILL =
      new Incident(Incident.Kind.KILL, Incident.Target.MASTER, Incident.Length.LONG);

  private static final ComparedScenario SCENARIO =
      new ComparedScenario(
          1,
          new Topology(ServerBinary.REDIS, 3, Persistence.AOF, false, false, true),
          Workload.STEADY_WRITES,
          0,
          KILL,
          Stage.ENDED,
          0,
          KILL);

  /** A run in which nothing went wrong, until a test changes it. */
  private static final class Draft {
    List<String> course = List.of();
    List<Writes> writes = List.of(new Writes(100, 0, 0));
    int keys = 50;
    List<MasterChange> failovers = List.of();
    List<Outage> outages = List.of();
    boolean erased;
    boolean isBlocked;
    Ending ending = Ending.WRITABLE;

    ScenarioResult result() {
      return new ScenarioResult(
          course, writes, keys, failovers, outages, erased, isBlocked, ending);
    }
  }

  private final Draft product = new Draft();
  private final Draft reference = new Draft();

  private ComparisonVerdict verdict() {
    return new ComparisonVerdict(SCENARIO, product.result(), reference.result());
  }

  private void assertWorse(String kind) {
    assertThat(verdict().grade()).isEqualTo(Grade.WORSE);
    assertThat(verdict().violations).singleElement().asString().startsWith(kind + ":");
  }

  private void assertIntended(IntendedDifference difference) {
    assertThat(verdict().grade()).isEqualTo(Grade.INTENDED);
    assertThat(verdict().intended).containsExactly(difference);
  }

  @Test
  void theListOfIntendedDifferencesStaysShort() {
    assertThat(IntendedDifference.values()).hasSizeLessThanOrEqualTo(6);
  }

  @Test
  void onlyWritesInFlightMayBeLostWhereRedisSentinelLosesNone() {
    product.writes = List.of(new Writes(100, IN_FLIGHT_WRITES, 0));
    assertThat(verdict().grade()).isEqualTo(Grade.SAME);

    product.writes = List.of(new Writes(100, IN_FLIGHT_WRITES + 1, 0));
    assertWorse("writes");
  }

  @Test
  void whereBothLoseWritesTheWindowMayDifferByTheTimers() {
    reference.writes = List.of(new Writes(100, 30, 0));
    product.writes = List.of(new Writes(100, 30 + WINDOW_WRITES, 0));
    assertThat(verdict().grade()).isEqualTo(Grade.SAME);

    product.writes = List.of(new Writes(100, 31 + WINDOW_WRITES, 0));
    assertWorse("writes");
  }

  @Test
  void acknowledgingMoreWritesBeforeATotalLossIsNotWorse() {
    reference.writes = List.of(new Writes(0, 20, 0));
    product.writes = List.of(new Writes(0, 200, 0));

    assertThat(verdict().grade()).isEqualTo(Grade.SAME);
  }

  @Test
  void writesKeptInOnePhaseDoNotMakeUpForAnother() {
    reference.writes = List.of(new Writes(0, 100, 0), new Writes(100, 0, 0));
    product.writes = List.of(new Writes(100, 0, 0), new Writes(80, 20, 0));
    assertWorse("writes");

    product.writes = List.of(new Writes(100, 0, 0), new Writes(80, 20, 20));
    product.failovers = List.of(new MasterChange(MasterState.RESTARTED_WITHOUT_DATA, false));
    assertIntended(IntendedDifference.EMPTIED_MASTER_REPLACED);
  }

  @Test
  void fewerKeysAreWorseAndMoreAreBetter() {
    product.keys = 49;
    assertWorse("keys");

    reference.keys = 0;
    assertThat(verdict().grade()).isEqualTo(Grade.BETTER);
  }

  @Test
  void aMasterThatAnswersIsReplacedOnlyForAListedReason() {
    product.failovers = List.of(new MasterChange(MasterState.ANSWERING, false));
    assertWorse("failover");

    product.failovers = List.of(new MasterChange(MasterState.REFUSING_WITHOUT_REPLICAS, false));
    assertIntended(IntendedDifference.ISOLATED_MASTER_REPLACED);

    product.failovers = List.of(new MasterChange(MasterState.DEMOTED, false));
    assertThat(verdict().grade())
        .as("adopting a switch by hand costs nothing")
        .isEqualTo(Grade.SAME);
  }

  @Test
  void passingOverThePreferredReplicaIsReported() {
    reference.failovers = List.of(new MasterChange(MasterState.DOWN, true));
    product.failovers = List.of(new MasterChange(MasterState.DOWN, false));

    assertIntended(IntendedDifference.DATA_BEATS_PRIORITY);
  }

  @Test
  void aWaitIsIntendedUpToTheDeadlineAndOnlyWhileDataCanArrive() {
    reference.outages = List.of(new Outage(3_000, 3_000, 0));
    long longest = 3_000 + MARGIN_MILLIS + DEADLINE_MILLIS;

    product.outages = List.of(new Outage(longest, longest, 0));
    assertIntended(IntendedDifference.PROTECTIVE_WAIT);

    product.outages = List.of(new Outage(longest + 1, longest + 1, 0));
    assertWorse("delay");

    product.outages = List.of(new Outage(longest, 0, 0));
    assertWorse("delay");

    product.outages = List.of(new Outage(longest, 0, longest));
    assertIntended(IntendedDifference.PROTECTIVE_WAIT);
  }

  @Test
  void stayingDownIsWorseUnlessOnlyASparedNodeCouldHelp() {
    product.ending = Ending.WRITABLE_ON_REQUEST;
    assertWorse("outage");

    product.isBlocked = true;
    assertIntended(IntendedDifference.NODE_LEFT_ALONE);
  }

  @Test
  void aRequestedFailoverMustWorkWhereItDoesUnderRedisSentinel() {
    reference.ending = Ending.WRITABLE_ON_REQUEST;
    product.ending = Ending.UNWRITABLE;

    assertWorse("override");
  }

  @Test
  void erasingANodeIsWorseEvenIfRedisSentinelErasesItToo() {
    reference.erased = true;
    assertIntended(IntendedDifference.NODE_LEFT_ALONE);

    product.erased = true;
    assertWorse("erased");
  }

  @Test
  void runsThatDivergeAreIncomparableUnlessAnOutageCausedIt() {
    product.keys = 0;
    product.course = List.of("stage missed");
    assertThat(verdict().grade()).isEqualTo(Grade.INCOMPARABLE);

    product.course = List.of(ScenarioRun.STAGE_MISSED_IN_OUTAGE);
    product.outages = List.of(new Outage(35_000, 35_000, 0));
    assertWorse("delay");
  }
}
