package io.sentinelha.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.resp.client.RespClient;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GroupProxiesTest {

  @Test
  void aProxyLogsInFollowsTheMasterAndStopsWithItsGroup() throws Exception {
    GroupSettings settings =
        new GroupSettings(
            30_000,
            60_000,
            List.of("sentinel auth-pass mymaster data"),
            List.of(),
            Optional.of(new GroupSettings.Secrets("control", "data")));
    Node proxy;
    try (JvmGroup group = JvmGroup.start(settings)) {
      assertThatThrownBy(() -> group.startProxy("--no-such", "1")).hasMessageContaining("no-such");
      proxy = group.startProxy("--hold-timeout", "60000");
      try (RespClient client = group.connect(proxy)) {
        String port = Integer.toString(group.switchover().port());

        Await.until(
            "the same connection leads to the new master",
            LocalGroup.TIMEOUT_MILLIS,
            () -> port.equals(RespClient.info(client.call("INFO", "server")).get("tcp_port")));
      }
    }
    assertThat(proxy.isAlive()).isFalse();
  }
}
