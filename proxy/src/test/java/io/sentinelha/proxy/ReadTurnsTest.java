package io.sentinelha.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReadTurnsTest {
  private final List<String> woken = new ArrayList<>();
  private final ReadTurns<String> turns = new ReadTurns<>(woken::add);

  @Test
  void turnPassesWhenTheReaderIsDoneOrStopsSending() {
    assertThat(List.of("a", "b", "c")).filteredOn(c -> turns.request(c, 0)).containsExactly("a");
    turns.withdraw("a", 0);
    turns.renew("b", 50);
    turns.tick(ReadTurns.IDLE_MILLIS);
    assertThat(woken).containsExactly("b");

    turns.tick(50 + ReadTurns.IDLE_MILLIS);
    assertThat(woken).containsExactly("b", "c", "b");
    assertThat(turns.request("b", 200)).isFalse();
  }
}
