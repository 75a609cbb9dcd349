package io.sentinelha.it.checker;

import static io.sentinelha.it.checker.ConsistencyLevel.LINEARIZABLE;
import static io.sentinelha.it.checker.ConsistencyLevel.LOSSLESS;
import static io.sentinelha.it.checker.OperationHistory.AppendOutcome.ACKNOWLEDGED;
import static io.sentinelha.it.checker.OperationHistory.AppendOutcome.INDETERMINATE;
import static io.sentinelha.it.checker.OperationHistory.AppendOutcome.READONLY;
import static io.sentinelha.it.checker.OperationHistory.AppendOutcome.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.checker.OperationHistory.Append;
import io.sentinelha.it.checker.OperationHistory.AppendOutcome;
import io.sentinelha.it.checker.OperationHistory.ListRead;
import io.sentinelha.testkit.FirstTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Small histories of one key. Times are seconds, and every operation takes one second. */
@FirstTier
final class HistoryAnalyzerTest {

  private static final String KEY = "k";
  private static final Duration LIMIT = Duration.ofSeconds(4);

  private final List<Append> appends = new ArrayList<>();
  private final List<ListRead> reads = new ArrayList<>();
  private final List<Long> heals = new ArrayList<>();

  @Test
  void aLinearizableHistoryHasNoViolation() {
    acknowledged(0, 1L, 1);
    read(2, 1L);
    acknowledged(4, 2L, 2);
    read(6, 1L, 2L);

    assertThat(analyze(1L, 2L).violations(LINEARIZABLE, LIMIT)).isEmpty();
  }

  @Test
  void anAcknowledgedValueThatIsMissingIsLost() {
    acknowledged(0, 1L, 1);
    read(2, 1L);
    acknowledged(4, 2L, 2);

    assertThat(anomalies(2L)).containsExactly(Anomaly.Type.LOST);
    assertThat(analyze(2L).violations(LOSSLESS, LIMIT))
        .containsExactly("lost: 0.000 s to 1.000 s: RPUSH k 1 on a, ACKNOWLEDGED");
  }

  @Test
  void onlyTheRecentWritesThatDiedWithAllTheirServersAreExempt() {
    OperationLog log = new OperationLog();
    log.add(new Append("a", KEY, 1, -1, 0, ACKNOWLEDGED, 1));
    log.add(new Append("a", KEY, 2, 0, 0, ACKNOWLEDGED, 2));
    log.add(new Append("b", KEY, 3, 0, 0, ACKNOWLEDGED, 3));
    log.exempt("a", 0, Set.of(2L));
    log.add(new Append("a", KEY, 4, 0, 0, ACKNOWLEDGED, 4)); // Logged late, but sent in time.
    log.add(new Append("a", KEY, 5, nanos(3_600), nanos(3_601), ACKNOWLEDGED, 5));

    assertThat(log.toHistory(Map.of()).appends())
        .filteredOn(Append::isAcknowledged)
        .map(Append::value)
        .containsExactly(1L, 2L, 3L, 5L);
  }

  @Test
  void aMissingKeyLosesAllItsValues() {
    acknowledged(0, 1L, 1);
    acknowledged(2, 2L, 2);

    OperationHistory history = new OperationHistory(appends, reads, heals, Map.of());

    assertThat(HistoryAnalyzer.analyze(history).count(Anomaly.Type.LOST)).isEqualTo(2);
  }

  @Test
  void anIndeterminateAppendMayTakeEffectLateOrNever() {
    unacknowledged(0, 1L, INDETERMINATE);
    acknowledged(2, 2L, 1);
    read(4, 2L);

    assertThat(anomalies(2L)).isEmpty();
    assertThat(anomalies(2L, 1L)).isEmpty();
  }

  @Test
  void aValueTwiceInTheFinalListOrInAReadIsDuplicated() {
    acknowledged(0, 1L, 1);
    assertThat(anomalies(1L, 1L)).containsExactly(Anomaly.Type.DUPLICATED);

    read(2, 1L, 1L);
    assertThat(anomalies(1L)).containsExactly(Anomaly.Type.DUPLICATED);
  }

  @Test
  void aRefusedOrUnknownValueInTheFinalListIsAPhantom() {
    unacknowledged(0, 1L, REFUSED);
    unacknowledged(2, 2L, READONLY);

    assertThat(anomalies(1L, 2L, 3L))
        .containsExactly(Anomaly.Type.PHANTOM, Anomaly.Type.PHANTOM, Anomaly.Type.PHANTOM);
  }

  @Test
  void aValueAtAnotherPositionThanItsReplyIsReordered() {
    acknowledged(0, 1L, 1);
    acknowledged(0, 2L, 1);

    assertThat(anomalies(1L, 2L)).containsExactly(Anomaly.Type.REORDERED);
  }

  @Test
  void aValueBeforeOneThatWasAcknowledgedEarlierIsReordered() {
    acknowledged(0, 1L, 2);
    unacknowledged(2, 2L, INDETERMINATE);

    assertThat(anomalies(2L, 1L)).containsExactly(Anomaly.Type.REORDERED);
  }

  @Test
  void aReadMayMissAConcurrentAppendButNotAnEarlierOne() {
    acknowledged(0, 1L, 1);
    read(1);
    assertThat(anomalies(1L)).isEmpty();

    read(2);
    assertThat(anomalies(1L)).containsExactly(Anomaly.Type.STALE);
  }

  @Test
  void aReadThatMissesWhatAnEarlierReadReturnedIsStale() {
    unacknowledged(0, 1L, INDETERMINATE);
    read(2, 1L);
    read(4);

    assertThat(anomalies(1L)).containsExactly(Anomaly.Type.STALE);
  }

  @Test
  void aReadOfAValueThatWasRolledBackIsDirty() {
    unacknowledged(0, 1L, INDETERMINATE);
    read(2, 1L);
    read(4);

    assertThat(anomalies()).containsExactly(Anomaly.Type.DIRTY);
  }

  @Test
  void aDirtyReadIsAlsoFoundOnAKeyWithALoss() {
    acknowledged(0, 1L, 1);
    unacknowledged(2, 2L, INDETERMINATE);
    read(4, 1L, 2L);

    assertThat(anomalies()).containsExactly(Anomaly.Type.LOST, Anomaly.Type.DIRTY);
  }

  @Test
  void aReadOfAValueThatWasNotYetSentIsDirty() {
    read(0, 1L);
    acknowledged(2, 1L, 1);

    assertThat(anomalies(1L)).containsExactly(Anomaly.Type.DIRTY);
  }

  @Test
  void aReadInAnotherOrderThanTheFinalListIsDirty() {
    unacknowledged(0, 1L, INDETERMINATE);
    unacknowledged(0, 2L, INDETERMINATE);
    read(2, 2L, 1L);

    assertThat(anomalies(1L, 2L)).containsExactly(Anomaly.Type.DIRTY);
  }

  @Test
  void staleAndDirtyReadsViolateOnlyLinearizable() {
    acknowledged(0, 1L, 1);
    unacknowledged(2, 2L, INDETERMINATE);
    read(4);
    read(4, 1L, 2L);

    assertThat(analyze(1L).violations(LOSSLESS, LIMIT)).isEmpty();
    assertThat(analyze(1L).violations(LINEARIZABLE, LIMIT))
        .map(line -> line.substring(0, line.indexOf(':')))
        .containsExactly("stale", "dirty");
  }

  @Test
  void anEmptyHistoryDoesNotPass() {
    assertThat(analyze().violations(LINEARIZABLE, LIMIT))
        .containsExactly(
            "no write was acknowledged, so nothing was checked",
            "no read was answered, so reads were not checked");
  }

  @Test
  void recoveryEndsWithTheFirstAcknowledgedWriteThatBeganAfterTheHeal() {
    heals.addAll(List.of(nanos(1), nanos(10), nanos(20)));
    acknowledged(0, 1L, 1);
    acknowledged(4, 2L, 2);
    unacknowledged(11, 3L, REFUSED);
    acknowledged(14, 4L, 3);

    HistoryReport report = analyze(1L, 2L, 4L);

    assertThat(report.violations(LOSSLESS, LIMIT))
        .containsExactly(
            "slow recovery: first write acknowledged 5.000 s after the heal at 10.000 s",
            "unavailable: no write was acknowledged after the heal at 20.000 s");
    assertThat(report.summary(LIMIT))
        .endsWith("writable within 4.000 s after 1 of 3 heals (median 5.000 s, max 5.000 s)");
  }

  @Test
  void aPromotionIsAFormerReplicaThatAcknowledges() {
    reply(0, "a", ACKNOWLEDGED);
    reply(2, "b", READONLY);
    reply(4, "b", ACKNOWLEDGED);
    reply(6, "a", ACKNOWLEDGED); // Split brain: a was never a replica.
    reply(8, "b", ACKNOWLEDGED);
    reply(10, "b", READONLY);
    reply(12, "b", ACKNOWLEDGED); // The same master again.
    assertThat(analyze().promotions()).isEqualTo(1);

    reply(14, "a", READONLY);
    reply(16, "a", ACKNOWLEDGED);
    assertThat(analyze().promotions()).isEqualTo(2);
  }

  private void acknowledged(int start, long value, int length) {
    appends.add(new Append("a", KEY, value, nanos(start), nanos(start + 1), ACKNOWLEDGED, length));
  }

  private void unacknowledged(int start, long value, AppendOutcome outcome) {
    appends.add(new Append("a", KEY, value, nanos(start), nanos(start + 1), outcome, 0));
  }

  private void reply(int start, String server, AppendOutcome outcome) {
    appends.add(
        new Append(server, KEY, appends.size(), nanos(start), nanos(start + 1), outcome, 0));
  }

  private void read(int start, Long... values) {
    reads.add(new ListRead("a", KEY, nanos(start), nanos(start + 1), List.of(values)));
  }

  private HistoryReport analyze(Long... finalList) {
    return HistoryAnalyzer.analyze(
        new OperationHistory(appends, reads, heals, Map.of(KEY, List.of(finalList))));
  }

  private List<Anomaly.Type> anomalies(Long... finalList) {
    return analyze(finalList).anomalies().stream().map(Anomaly::type).toList();
  }

  private static long nanos(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }
}
