package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.failover.EraseGate.Facts;
import io.sentinelha.core.engine.failover.EraseGate.Membership;
import io.sentinelha.core.engine.failover.EraseGate.Position;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EraseGateTest {

  @ParameterizedTest
  @CsvSource({
    "MEMBER, NO_KEYS, SPARED, false, erased: NO_KEYS",
    "MEMBER, CONTAINED, UNKNOWN, false, erased: CONTAINED",
    "MEMBER, NOT_CONTAINED, CURRENT, true, erased: LAST_WRITES",
    "MEMBER, NOT_CONTAINED, COVERED, true, erased: LAST_WRITES",
    "MEMBER, NOT_CONTAINED, GIVEN_UP, true, erased: OPERATOR",
    "MEMBER, NOT_CONTAINED, COVERED, false, left alone: ONLY_COPY",
    "MEMBER, NOT_CONTAINED, GIVEN_UP, false, left alone: ONLY_COPY",
    "MEMBER, NOT_CONTAINED, SPARED, true, left alone: ONLY_COPY",
    "MEMBER, NOT_CONTAINED, UNKNOWN, true, left alone: ONLY_COPY",
    "UNRELATED, NOT_CONTAINED, GIVEN_UP, true, left alone: UNRELATED",
    "SPLIT_OFF, CONTAINED, CURRENT, true, left alone: SPLIT_OFF",
    "IN_MONITOR_LINE, NOT_CONTAINED, COVERED, true, left alone: IN_MONITOR_LINE",
    "IN_MONITOR_LINE, NOT_CONTAINED, GIVEN_UP, true, erased: OPERATOR"
  })
  void erasingNeedsAReason(
      Membership membership,
      Position position,
      CopyState copy,
      boolean isCurrent,
      String expected) {
    String verdict =
        switch (EraseGate.judge(new Facts(membership, position, copy, isCurrent))) {
          case EraseGate.Permit permit -> "erased: " + permit;
          case EraseGate.Refusal refusal -> "left alone: " + refusal.reason();
        };

    assertThat(verdict).isEqualTo(expected);
  }
}
