package io.sentinelha.cli.settings;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RuleValidationTest {

  private static final String READER = "role reader ~* -@all +get";

  @Test
  void aUserIsCopiedOnlyToANodeWithEqualRoles() {
    assertThatNoException().isThrownBy(() -> copy("on", READER));
    for (String role : List.of("role reader ~* +@all", "role other ~* -@all +get")) {
      assertThatThrownBy(() -> copy("on", role))
          .hasMessageContainingAll("the role 'reader'", "a.test:6379", "ACL SETROLE");
    }
  }

  @Test
  void aDifferentRoleDoesNotKeepAUserFromBeingTurnedOff() {
    assertThatNoException().isThrownBy(() -> copy("off", "role reader ~* +@all"));
  }

  private static void copy(String state, String roleOfNode) {
    RuleValidation.requireRoles(
        new Endpoint("a.test", 6379),
        user(roleOfNode, "on"),
        "app",
        user(READER, state + " role=reader"));
  }

  private static AclRules user(String role, String rules) {
    return AclRules.parse(List.of(role, "user app " + rules)).getOrDefault("app", AclRules.NONE);
  }
}
