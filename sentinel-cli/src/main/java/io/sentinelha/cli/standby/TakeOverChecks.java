package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.status.nodeconfig.SettingDrift;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import io.sentinelha.core.status.nodeconfig.UserDrift;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the users and settings of a standby's head with those of the source's master, because
 * replication carries neither.
 *
 * @param objections what would lock clients out or lose data
 * @param warnings the other differences
 */
record TakeOverChecks(List<String> objections, List<String> warnings) {

  private static final Pattern CLIENT =
      Pattern.compile(
          "(?m)^.* addr=(?<address>\\S+).* name=(?<name>\\S*) .* flags=(?<flags>\\S+) .* cmd=(?<command>\\S+) user=(?<user>\\S+)");

  /** The last commands of connections that only watch a server, as those of a link do. */
  private static final Pattern MONITORING =
      Pattern.compile("(NULL|auth|hello|ping|info|role|acl|client|command|config|script)(\\|.*)?");

  /** They describe how a site is reached, so they differ as a rule. */
  private static final Set<String> OF_THE_SITE =
      Set.of("protected-mode", "tls-auth-clients", "tls-protocols", SettingDrift.MODULES);

  static TakeOverChecks of(NodeConnection source, NodeConnection head) throws IOException {
    TakeOverChecks checks = new TakeOverChecks(new ArrayList<>(), new ArrayList<>());
    checks.compareSettings(settingsOf(source), settingsOf(head));
    if (source.attempt("ACL", "LIST").isEmpty() || source.attempt("CLIENT", "LIST").isEmpty()) {
      checks.warnings.add(
          "the users were not compared: the source refuses ACL LIST or CLIENT LIST");
    } else {
      checks.compareUsers(
          UserDrift.between(
              source.texts("ACL", "LIST"), source.facts(), head.texts("ACL", "LIST"), head.facts()),
          RespClient.text(source.call("CLIENT", "LIST")));
    }
    return checks;
  }

  private static NodeSettings settingsOf(NodeConnection node) throws IOException {
    return new NodeSettings(node.settings("*"), node.facts());
  }

  void compareSettings(NodeSettings source, NodeSettings head) {
    SettingDrift.dataLoss(source, head)
        .ifPresent(
            why -> objections.add("unlike the source, " + why + ": see 'sentinel set-server'"));
    SettingDrift.between(source, head, true).stream()
        .filter(difference -> !OF_THE_SITE.contains(difference.name()))
        .forEach(difference -> warnings.add("here, " + difference + " as at the source"));
  }

  void compareUsers(List<UserDrift.Difference> differences, String clients) {
    Map<String, String> connected = new HashMap<>(); // One client of each user.
    Set<String> working = new HashSet<>();
    Set<String> internal = new HashSet<>();
    for (Matcher client = CLIENT.matcher(clients); client.find(); ) {
      // Each site has its own logins for replicas, Sentinels, links and administrators.
      boolean isInternal =
          client.group("name").startsWith("sentinel-")
              || client.group("flags").contains("S")
              || client.group("command").matches("info|client(\\|list)?|config(\\|get)?");
      String user = client.group("user");
      String example = client.group("address") + " (last command: " + client.group("command") + ")";
      if (isInternal) {
        internal.add(user);
      } else if (MONITORING.matcher(client.group("command")).matches()) {
        connected.putIfAbsent(user, example);
      } else {
        connected.put(user, example);
        working.add(user);
      }
    }
    internal.removeAll(working); // The applications may share such a login.
    for (StandardUser user : StandardUser.values()) {
      if (user != StandardUser.APP) {
        internal.add(user.userName());
      }
    }
    internal.remove(AclRules.DEFAULT_USER);
    for (UserDrift.Difference difference : differences) {
      if (difference.locksOut() && !internal.contains(difference.user())) {
        String what = "on the standby, the source's user " + difference;
        String client = connected.get(difference.user());
        if (client == null) {
          warnings.add(what);
        } else {
          objections.add(what + ", and the client " + client + " uses it: see 'sentinel set-user'");
        }
      }
    }
  }
}
