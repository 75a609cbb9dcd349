package io.sentinelha.core.acl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what SECURITY.md says about the users that cannot attract a password. */
final class StandardUserTest {

  private static AclRules rules(String text) {
    return AclRules.of(List.of(text.split(" ")));
  }

  @ParameterizedTest
  @EnumSource(names = {"APP", "DEFAULT", "MONITOR", "NODE", "PROXY"})
  void aLesserUserCanNeitherAnnounceAnAddressNorReadAPassword(StandardUser user) {
    AclRules onNodes = rules(user.rulesOnDataNodes(true));
    AclRules onSupervisors = rules(user.rulesOnSupervisors());

    assertThat(
            "psync sync replconf replicaof slaveof failover config|get config|set acl|setuser monitor"
                .split(" "))
        .noneMatch(command -> onNodes.mayRun(command, NodePermission.Categories.ADMIN::contains));
    assertThat("publish sentinel|monitor sentinel|set sentinel|config".split(" "))
        .noneMatch(command -> onSupervisors.mayRun(command, any -> true));
  }
}
