package io.sentinelha.cli.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.core.acl.AclRules;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AffectedClientsTest {

  private final AffectedClients affected =
      new AffectedClients(List.of(new GroupStatus.Proxy("p", "10.0.1.1:6380", "", 1, "proxy", 0)));

  private static ListedClient client(String host, String command) {
    return new ListedClient(host + ":5000", "", "N", command, "shop");
  }

  @Test
  void aSwitchoverNamesOnlyTheClientsThatTheProxiesDoNotExplain() {
    ListedClient forwarded = client("10.0.1.1", "set");

    assertThat(affected.bySwitchover(List.of(forwarded, client("10.0.0.9", "info")))).isEmpty();
    assertThat(affected.bySwitchover(List.of(forwarded, client("10.0.0.7", "get"))))
        .singleElement()
        .asString()
        .contains("1 from 10.0.0.7 as shop", "Their writes will get NOREPLICAS")
        .doesNotContain("10.0.1.1");
    assertThat(affected.bySwitchover(List.of(forwarded, forwarded)))
        .singleElement()
        .asString()
        .contains("2 from 10.0.1.1", "Up to 1 ");
  }

  @Test
  void followingNamesDirectAndProxiedClients() {
    assertThat(String.join("\n", affected.byFollowing(List.of(client("10.0.0.7", "set")))))
        .contains("1 from 10.0.0.7", "READONLY", "1 at 10.0.1.1:6380");
  }

  @Test
  void anApplicationsLoginThatTheSourceLacksIsNamed() {
    Map<String, AclRules> here =
        AclRules.parse(
            List.of("user app on #a", "user admin on #b", "user shop on #c", "user default off"));

    assertThat(AffectedClients.byForwarding(here, AclRules.parse(List.of("user shop on #c"))))
        .get()
        .asString()
        .contains("as 'app' get WRONGPASS");
  }
}
