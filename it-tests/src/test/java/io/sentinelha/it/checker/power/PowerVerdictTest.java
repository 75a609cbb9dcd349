package io.sentinelha.it.checker.power;

import static io.sentinelha.it.checker.power.PowerVerdict.SHUTDOWN_ALLOWANCE_MILLIS;
import static io.sentinelha.it.checker.power.PowerVerdict.violations;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.checker.power.LedgerWrite.Form;
import io.sentinelha.it.checker.power.PowerOutcome.LedgerState;
import io.sentinelha.testkit.FirstTier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

@FirstTier
final class PowerVerdictTest {

  private static final LedgerWrite OLD = new LedgerWrite("old", Form.COMMAND, 0);
  private static final LedgerWrite NEW = new LedgerWrite("new", Form.SCRIPT, 0);
  private static final LedgerState OUTAGE =
      new LedgerState("end", Set.of(OLD, NEW), Set.of(OLD, NEW), Optional.of("no master"));

  private static LedgerState keeps(LedgerWrite... writes) {
    return new LedgerState("end", Set.of(OLD, NEW), Set.of(writes), Optional.empty());
  }

  private static PowerOutcome outcome(LedgerState... states) {
    return new PowerOutcome(List.of(states), Map.of());
  }

  private static PowerOutcome shutsDownIn(long millis) {
    return new PowerOutcome(List.of(keeps(OLD, NEW)), Map.of("step 1", millis));
  }

  @Test
  void aLossIsExcusedOnlyByTheLossOfTheSameWrite() {
    assertThat(violations(outcome(keeps(OLD)), outcome(keeps(OLD)))).isEmpty();
    assertThat(violations(outcome(keeps(OLD, NEW)), outcome(keeps()))).isEmpty();
    assertThat(violations(outcome(keeps(OLD)), outcome(keeps(NEW))))
        .singleElement()
        .asString()
        .startsWith("loss:")
        .endsWith("{new script=1}");
  }

  @Test
  void aLossIsReportedOnceEvenIfTheReferenceLosesTheWriteLater() {
    assertThat(
            violations(
                outcome(keeps(OLD), keeps(OLD), keeps(OLD)),
                outcome(keeps(OLD, NEW), keeps(OLD, NEW), keeps(OLD))))
        .hasSize(1);
  }

  @Test
  void anOutageOfTheReferenceExcusesNeitherAnOutageNorALaterLoss() {
    assertThat(violations(outcome(OUTAGE), outcome(OUTAGE)))
        .containsExactly("outage: end: no master");
    assertThat(violations(outcome(keeps(OLD, NEW), keeps(OLD)), outcome(OUTAGE))).hasSize(1);
    assertThat(violations(outcome(keeps(OLD, NEW)), outcome(OUTAGE))).isEmpty();
  }

  @Test
  void aShutdownMayExceedThatOfThePlainUnitOnlyByTheAllowance() {
    long limit = 10_000 + SHUTDOWN_ALLOWANCE_MILLIS;

    assertThat(violations(shutsDownIn(limit), shutsDownIn(10_000))).isEmpty();
    assertThat(violations(shutsDownIn(limit + 1), shutsDownIn(10_000)))
        .singleElement()
        .asString()
        .startsWith("slow shutdown: step 1");
  }

  @Test
  void halfOfATransactionCountsAsALostWrite() {
    var write = new LedgerWrite("b", Form.TRANSACTION, 1);
    String value = "b:transaction:1";

    assertThat(write.isIn(Map.of(value + ":a", value, value + ":b", value))).isTrue();
    assertThat(write.isIn(Map.of(value + ":a", value))).isFalse();
  }

  @Test
  void noLossOfTheReferenceExcusesALosslessGroup() {
    assertThat(violations(outcome(keeps(OLD)), outcome(keeps(OLD)).withoutLosses())).hasSize(1);
  }
}
