package io.sentinelha.quorum.stock.check;

import static io.sentinelha.quorum.stock.check.Fault.ELECTION;
import static io.sentinelha.quorum.stock.check.Fault.K_CHANGE;
import static io.sentinelha.quorum.stock.check.Fault.REMOVAL;
import static io.sentinelha.quorum.stock.check.Fault.RESTART;
import static io.sentinelha.quorum.stock.check.Fault.SET_CHANGE;
import static io.sentinelha.quorum.stock.check.Fault.WRITE;
import static io.sentinelha.quorum.stock.check.StockBounds.group;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.Computes;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The quick form of the check. */
@Computes
final class StockProtocolCheckTest {

  static List<StockBounds> bounds() {
    StockBounds one = group(3, 1).allow(WRITE).promotions(1);
    return List.of(
        one.allow(RESTART),
        one.withProxy(3).withOneVoter().allow(ELECTION, SET_CHANGE),
        one.withProxy(3).withOneVoter().allow(REMOVAL, K_CHANGE));
  }

  @ParameterizedTest
  @MethodSource("bounds")
  void noInvariantIsBroken(StockBounds bounds) {
    assertThat(StockChecker.check(bounds).violation()).isEmpty();
  }
}
