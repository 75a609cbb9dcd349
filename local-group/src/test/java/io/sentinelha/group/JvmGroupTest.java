package io.sentinelha.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.resp.client.RespClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LocalGroupExtension.class)
final class JvmGroupTest {

  @Test
  void aGroupIsSwitchedOverFailedOverAndHealed(JvmGroup group) throws Exception {
    Node first = group.master();
    try (RespClient client = group.connect(first)) {
      client.call("SET", "order", "paid");
    }

    Node second = group.switchover();
    group.awaitHealthy(second);
    Node third = group.awaitFailover(group.killMaster());

    assertThat(second).isNotIn(first, third);
    assertThat(second.isAlive()).isFalse();
    assertThat(group.masterUri()).hasToString("redis://127.0.0.1:" + third.port());
    assertThatThrownBy(() -> group.awaitHealthy(third))
        .hasMessageContaining(second.name() + " has ended");
    group.heal();
    try (RespClient client = group.connect(second)) {
      assertThat(RespClient.text(client.call("GET", "order"))).isEqualTo("paid");
    }
  }
}
