package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.NodeInfo;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Surveys a source with an administrator's login, for {@code follow} and {@code switchover}: what
 * could undo its stop, and the users, settings and scripts that replication does not carry.
 *
 * @param objections what would lock clients out or lose data
 * @param warnings the other differences
 * @param copies the users and settings among them that the standby can take from the source
 */
record TakeOverChecks(List<String> objections, List<String> warnings, List<ConfigCopy> copies) {

  TakeOverChecks() {
    this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  /** They describe how a site is reached, so they differ as a rule. */
  private static final Set<String> OF_THE_SITE =
      Set.of("protected-mode", "tls-auth-clients", "tls-protocols", SettingDrift.MODULES);

  static TakeOverChecks of(Source source, NodeConnection head, boolean mayRewrite)
      throws IOException {
    NodeConnection master = source.master();
    TakeOverChecks checks = new TakeOverChecks();
    checks.compareSettings(settingsOf(master), settingsOf(head));
    Optional<String> clients = master.attempt("CLIENT", "LIST").map(RespClient::text);
    if (master.attempt("ACL", "LIST").isEmpty() || clients.isEmpty()) {
      checks.warnings.add(
          "the users were not compared: the source refuses ACL LIST or CLIENT LIST");
    } else {
      List<String> listed = checks.compareUsers(userDifferences(master, head), clients.get());
      AclRules.parse(master.texts("ACL", "LIST")).entrySet().stream()
          .filter(user -> listed.contains(user.getKey()))
          .forEach(user ->
              ConfigCopy.ofUser(user.getKey(), user.getValue()).ifPresent(checks.copies::add));
    }
    if (source.facts().sentinels().isEmpty()) {
      checks.findSentinels(clients.orElse(""));
    }
    checks.checkReplicas(source);
    checks.checkScripts(master.info(), head.info());
    if (mayRewrite) {
      checks.checkFiles(source);
    }
    return checks;
  }

  /** An earlier switchover may have left a {@link ScriptStop}, which is no difference. */
  private static List<UserDrift.Difference> userDifferences(
      NodeConnection source, NodeConnection head) throws IOException {
    List<String> users = source.texts("ACL", "LIST");
    List<String> own = head.texts("ACL", "LIST");
    boolean isStopped =
        Stream.of(users, own)
            .map(AclRules::parse)
            .anyMatch(side -> !ScriptStop.toResume(side).isEmpty());
    // Without a version, the rights to commands are not compared.
    return UserDrift.between(users, isStopped ? NodeInfo.NONE : source.info(), own, head.info());
  }

  void findSentinels(String clients) {
    List<String> hosts =
        ListedClient.parse(clients).stream()
            .filter(ListedClient::isSentinel)
            .map(ListedClient::host)
            .distinct()
            .toList();
    if (!hosts.isEmpty()) {
      objections.add(
          "the proxies name the source as a lone server, but Sentinels on %s watch it. They could undo its stop, or promote a server that was not stopped: give the proxies source-sentinels and source-master instead of source-server"
              .formatted(String.join(", ", hosts)));
    }
  }

  private void checkReplicas(Source source) {
    for (Endpoint down : source.unreachedReplicas()) {
      objections.add(
          "the source's replica %s is down, so it could return, be promoted and take writes. Start it, or send the source's Sentinels 'SENTINEL RESET %s' if it is gone for good"
              .formatted(down, source.facts().name()));
    }
    for (Endpoint missed : source.unstoppableReplicas()) {
      warnings.add(
          "the source's replica %s cannot be stopped from here, and would take writes if it were promoted"
              .formatted(missed));
    }
  }

  void checkScripts(NodeFacts source, NodeFacts head) {
    long scripts = source.memory().cachedScripts();
    if (ScriptStop.isImpossibleOn(source)) {
      (scripts > 0 ? objections : warnings)
          .add(
              "before Redis 6, nothing stops the writes of scripts: move or stop every client that runs scripts at the source");
    }
    if (scripts > head.memory().cachedScripts()) {
      warnings.add(
          "the source has cached scripts (%s), and only those that were loaded through this group's proxies are sure to move. A client that does not load a script again after NOSCRIPT must be restarted on the proxies first"
              .formatted(Amounts.number(scripts)));
    }
  }

  private void checkFiles(Source source) {
    Map<String, List<String>> byDirective = new TreeMap<>();
    for (ServerStop server : source.servers()) {
      server
          .rewriteRisk()
          .ifPresent(directive ->
              byDirective
                  .computeIfAbsent(directive, any -> new ArrayList<>())
                  .add(server.node().address().toString()));
    }
    byDirective.forEach((directive, servers) ->
        warnings.add(
            "once this group is the primary, the switchover saves the stop on %s with CONFIG REWRITE. A server that includes a file with a '%s' line cannot start after that. If yours does, add %s to the switchover"
                .formatted(String.join(", ", servers), directive, SourceFiles.OPTION)));
  }

  private static NodeSettings settingsOf(NodeConnection node) throws IOException {
    return new NodeSettings(node.settings("*"), node.info());
  }

  void compareSettings(NodeSettings source, NodeSettings head) {
    SettingDrift.dataLoss(source, head)
        .ifPresent(
            why -> objections.add("unlike the source, " + why + ": see 'sentinel set-server'"));
    SettingDrift.between(source, head, true).stream()
        .filter(difference -> !OF_THE_SITE.contains(difference.name()))
        .forEach(difference -> {
          warnings.add("here, " + difference + " as at the source");
          ConfigCopy.ofSetting(difference).ifPresent(copies::add);
        });
  }

  /** Returns the users that it has reported. */
  List<String> compareUsers(List<UserDrift.Difference> differences, String clients) {
    Map<String, String> connected = new HashMap<>(); // One client of each user.
    Set<String> working = new HashSet<>();
    Set<String> internal = new HashSet<>();
    for (ListedClient client : ListedClient.parse(clients)) {
      String user = client.user();
      String example = client.address() + " (last command: " + client.command() + ")";
      if (client.isInternal()) {
        internal.add(user); // Each site has its own logins for these.
      } else if (!client.isWorking()) {
        connected.putIfAbsent(user, example);
      } else {
        connected.put(user, example);
        working.add(user);
      }
    }

    for (StandardUser user : StandardUser.values()) {
      if (user != StandardUser.APP) {
        internal.add(user.userName());
      }
    }
    internal.removeAll(working); // The applications may share such a login, or its name.
    internal.remove(AclRules.DEFAULT_USER);
    List<String> reported = new ArrayList<>();
    for (UserDrift.Difference difference : differences) {
      if (difference.locksOut() && !internal.contains(difference.user())) {
        reported.add(difference.user());
        String what = "on the standby, the source's user " + difference;
        String client = connected.get(difference.user());
        if (client == null) {
          warnings.add(what);
        } else {
          objections.add(what + ", and the client " + client + " uses it: see 'sentinel set-user'");
        }
      }
    }
    return reported;
  }
}
