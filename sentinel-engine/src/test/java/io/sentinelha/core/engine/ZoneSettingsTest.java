package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ZoneSettingsTest {

  private static ZoneSettings set(String option, String value) throws SettingOptions.BadOption {
    return SettingOptions.apply(PrimarySettings.defaults(2), List.of(option, value), 0)
        .settings()
        .zones();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "zone-policy | Prefer | prefer",
        "node-zones | [0::1]:1=a,db:2=b=c | [::1]:1=a,db:2=b=c",
        "node-zones | '' | ''",
        "failback-node | 10.0.0.1:6379 | 10.0.0.1:6379",
        "failback-node | '' | ''",
        "failback-zone | eu-west-1a | eu-west-1a",
        "failback-after | 1000 | 1000",
      })
  void valuesAreKeptInTheirCanonicalForm(String option, String value, String kept)
      throws Exception {
    assertThat(set(option, value).options()).containsEntry(option, kept);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "zone-policy | yes | none, prefer or require",
        "node-zones | 10.0.0.1=a | HOST:PORT",
        "node-zones | db:1= | HOST:PORT=ZONE",
        "node-zones | db:1=a, | HOST:PORT=ZONE",
        "node-zones | db:1=a,db:1=b | only once",
        "failback-node | db:0 | HOST:PORT",
        "failback-zone | a b | without spaces",
        "failback-after | 60 | 1000 to",
        "failback-after | 9999999999 | 1000 to",
      })
  void aBadValueIsRefusedWithTheRule(String option, String value, String rule) {
    assertThatThrownBy(() -> set(option, value))
        .hasMessageContaining(option)
        .hasMessageContaining(rule);
  }
}
