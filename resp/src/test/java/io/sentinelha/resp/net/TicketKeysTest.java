package io.sentinelha.resp.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.OpenSslSessionTicketKey;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TicketKeysTest {

  private List<OpenSslSessionTicketKey> installed = List.of();
  private final TicketKeys keys =
      new TicketKeys(Duration.ofNanos(100), all -> installed = List.of(all));

  @Test
  void aKeyEncryptsForHalfTheTimeoutAndDecryptsForAllOfIt() {
    keys.rotate(0);
    OpenSslSessionTicketKey first = installed.get(0);
    keys.rotate(49);
    assertThat(installed).containsExactly(first);

    keys.rotate(99);
    assertThat(installed).hasSize(2).endsWith(first);

    keys.rotate(100);
    assertThat(installed).hasSize(1).doesNotContain(first);
  }

  @Test
  void noKeyOutlastsAnIdlePeriod() {
    keys.rotate(0);
    List<OpenSslSessionTicketKey> before = installed;

    keys.rotate(1_000);

    assertThat(installed).hasSize(1).doesNotContainAnyElementsOf(before);
  }
}
