package io.sentinelha.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ConnectTurnsTest {
  private final List<Integer> woken = new ArrayList<>();
  private final ConnectTurns<Integer> turns = new ConnectTurns<>(woken::add);

  @BeforeEach
  void fillAndQueueTwo() {
    for (int i = 0; i < ConnectTurns.FREE + ConnectWindow.SMALLEST; i++) {
      assertThat(turns.request(i, 0)).isTrue();
    }
    assertThat(turns.request(-1, 0)).isFalse();
    assertThat(turns.request(-2, 0)).isFalse();
  }

  @Test
  void eachOpenedConnectionAdmitsTheNextClient() {
    turns.onEnded(ConnectTurns.FREE);
    assertThat(woken).containsExactly(-1);
    assertThat(turns.request(-1, 0)).isTrue();
    assertThat(turns.request(-2, 0)).isFalse();
  }

  @Test
  void stalledConnectionsLoseTheirTurn() {
    turns.tick(ConnectWindow.STALLED_MILLIS);
    assertThat(turns.request(-1, ConnectWindow.STALLED_MILLIS)).isTrue();
  }

  @Test
  void allGoOnOnceTheSubscribersHaveMoved() {
    turns.reset();
    assertThat(woken).containsExactly(-1, -2);
  }
}
