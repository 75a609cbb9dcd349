package io.sentinelha.quorum.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.stock.WitnessRule.Link;
import io.sentinelha.quorum.stock.WitnessRule.Observation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WitnessRuleTest {

  /** The last two columns: if it may have restarted as a master, and if it cannot have. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # link,       append-only, forked
          LINKED,       true,        true,  true,  true
          LINKED,       true,        false, true,  true
          LINKED,       false,       true,  false, false
          LINKED,       false,       false, false, false
          NEVER_LINKED, true,        true,  true,  true
          NEVER_LINKED, true,        false, false, true
          NEVER_LINKED, false,       true,  false, true
          NEVER_LINKED, false,       false, false, false
          MASTER,       true,        true,  true,  true
          MASTER,       true,        false, false, true
          MASTER,       false,       true,  false, true
          MASTER,       false,       false, false, true
          """)
  void infoDecidesOnlyWithoutAnObservation(
      Link link, boolean isAppendOnly, boolean hasForked, boolean ifRestarted, boolean otherwise) {
    for (boolean mayHaveRestarted : new boolean[] {true, false}) {
      for (Observation seen : Observation.values()) {
        boolean expected =
            switch (seen) {
              case LACKS_DATA -> false;
              case CAUGHT_UP -> true;
              case NOTHING -> mayHaveRestarted ? ifRestarted : otherwise;
            };
        WitnessRule rule = new WitnessRule(seen, link, isAppendOnly, hasForked, mayHaveRestarted);
        assertThat(rule.isWitness()).as("%s", rule).isEqualTo(expected);
      }
    }
  }
}
