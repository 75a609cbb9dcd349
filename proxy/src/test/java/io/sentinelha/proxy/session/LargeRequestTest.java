package io.sentinelha.proxy.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request that exceeds maxmemory-clients is told to retry only if that can help. */
final class LargeRequestTest {

  @ParameterizedTest
  @CsvSource({"100000, 1000000, try again later", "900000, 0, too large for the proxy"})
  void theErrorSaysWhatWouldHelp(int size, long usedByOthers, String advice) {
    SessionHarness proxy = new SessionHarness();
    proxy.budget.setLimit(1 << 20);
    proxy.budget.charge(usedByOthers);
    String request = SessionHarness.encode("SET a " + "x".repeat(size));
    proxy.sendRaw(request.substring(0, size / 2));
    proxy.sendRaw(request.substring(size / 2));

    assertThat(proxy.run()).startsWith("-OOM").contains(advice);
  }
}
