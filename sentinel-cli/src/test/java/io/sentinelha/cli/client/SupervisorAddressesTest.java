package io.sentinelha.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how --host, --port and the environment variable combine. */
final class SupervisorAddressesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                     |   |          | [127.0.0.1:26379]
          a:1        |   | x:9      | [a:1]
          a:1, b     | 2 |          | [a:1, b:2]
          ::1        | 2 |          | [[::1]:2]
          [::1]:3    |   |          | [[::1]:3]
          fe80::1%lo |   |          | [[fe80::1%lo]:26379]
                     |   | x:9,y    | [x:9, y:26379]
                     | 2 | x:9      | [x:2]
          """)
  void optionsTakePrecedenceOverTheVariable(
      String host, Integer port, String variable, String expected) {
    assertThat(
            SupervisorAddresses.of(
                Stream.ofNullable(host).toList(),
                Optional.ofNullable(port),
                Map.of("SENTINEL_ADDRESS", Optional.ofNullable(variable).orElse(""))))
        .hasToString(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a:", "a:0", "a:70000", "a,,b", "a b", "redis://:hunter2@a:1"})
  void aMalformedVariableIsNamed(String value) {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            SupervisorAddresses.of(List.of(), Optional.empty(), Map.of("SENTINEL_ADDRESS", value)))
        .withMessageStartingWith("SENTINEL_ADDRESS must be HOST or HOST:PORT")
        .withMessageNotContaining("hunter2");
  }
}
