package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class CopyReportTest {

  private static final Endpoint MASTER = new Endpoint("redis-1", 6379);

  @Test
  void isReadAsItWasWritten() {
    CopyReport report =
        new CopyReport(
            MASTER,
            7,
            Map.of(MASTER, CopyState.CURRENT, new Endpoint("::1", 1), CopyState.GIVEN_UP));

    assertThat(CopyReport.parse(report.toString())).contains(report);
  }

  @Test
  void aStateOfALaterReleaseCountsAsUnknown() {
    assertThat(CopyReport.parse("redis-1:6379 7 redis-2:6379 later"))
        .contains(new CopyReport(MASTER, 7, Map.of()));
    assertThat(CopyReport.parse("OK")).isEmpty();
  }
}
