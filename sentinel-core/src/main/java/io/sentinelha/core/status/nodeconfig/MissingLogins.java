package io.sentinelha.core.status.nodeconfig;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reports a master that has got its first password while the rest of the group has none. Open
 * connections stay logged in, so nothing else shows it before they break.
 */
final class MissingLogins {

  private MissingLogins() {}

  static Optional<Finding> of(
      RemedyCommands commands, NodeReplies master, List<NodeReplies> replicas) {
    AclRules user =
        AclRules.parse(master.users()).getOrDefault(AclRules.DEFAULT_USER, AclRules.NONE);
    boolean hasCertificateLogins = !master.settings().get("tls-auth-clients-user").matches("off|");
    if (!user.isEnabled()
        || !user.needsPassword()
        || master.settings().settings().isEmpty()
        || hasCertificateLogins) {
      return Optional.empty();
    }
    List<String> without = new ArrayList<>();
    replicas.stream()
        .filter(replica -> replicatesWithoutPassword(replica.settings()))
        .forEach(replica -> without.add(replica.address().toString()));
    if (commands.nodeLogin().password().isEmpty()) {
      without.add("this supervisor");
    }
    if (without.isEmpty()) {
      return Optional.empty();
    }
    String text =
        "the master %s requires a password, but %s would reconnect without one"
            .formatted(master.address(), String.join(" and ", without));
    Remedy remedy =
        Remedy.of("log in with that password, and run: ")
            .then(commands.sentinel("change-password", AclRules.DEFAULT_USER, "--only", "servers"));
    return Optional.of(FindingCode.LOGIN_MISSING.warning(text, remedy));
  }

  private static boolean replicatesWithoutPassword(NodeSettings replica) {
    return "".equals(replica.settings().get("masterauth"))
        && replica.facts().upstream().link().isUp();
  }
}
