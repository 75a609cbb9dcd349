package io.sentinelha.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.net.TcpListeners;
import java.net.NoRouteToHostException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConnectFailuresTest {

  private long now;
  private final ConnectFailures failures = new ConnectFailures("m", () -> now);

  @ParameterizedTest
  @CsvSource({
    "Cannot assign requested address: /10.0.0.1:6379, NO_LOCAL_PORT",
    "Address not available, NO_LOCAL_PORT",
    "Too many open files, NO_FILE_DESCRIPTOR",
    "connection timed out after 2000 ms: /10.0.0.1:6379, TIMED_OUT",
    "No route to host, UNREACHABLE",
    "the connection was closed, OTHER"
  })
  void aFailureIsCountedAndExplainsErrorsForAFewSeconds(String reason, ConnectFailure expected) {
    assertThat(failures.recentProblem()).isEmpty();

    failures.record("10.0.0.1:6379", reason);

    assertThat(failures.counts()).isEqualTo(Map.of(expected, 1L));
    assertThat(failures.recentProblem()).isEqualTo(expected.summary);
    now += 5_000;
    assertThat(failures.recentProblem()).isEmpty();
  }

  @Test
  void aMissingRouteIsRecognizedWithoutAMessage() {
    String reason = TcpListeners.reason(new NoRouteToHostException());

    assertThat(ConnectFailure.of(reason)).isEqualTo(ConnectFailure.UNREACHABLE);
  }
}
