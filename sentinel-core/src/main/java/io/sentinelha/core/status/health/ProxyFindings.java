package io.sentinelha.core.status.health;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Finding.Impact;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.ProxyHealth;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns the problems that proxies report into findings. */
public final class ProxyFindings {

  private static final String CORRECT_LOGIN =
      "correct masteruser and masterauth in the proxy's file, and reload it";

  private ProxyFindings() {}

  /** The reports are by the proxy's id. */
  public static List<Finding> of(
      PrimaryView master, Map<String, ProxyHealth> reports, RemedyCommands commands) {
    if (master.node().isDown() || !master.node().link().connected() || master.isFailingOver()) {
      return List.of(); // The proxies' problems are then only consequences.
    }
    List<Finding> found = new ArrayList<>();
    for (ProxyState.Registration registration : master.proxies().registered()) {
      ProxyState.Status proxy = registration.status();
      ProxyHealth health = reports.get(proxy.id());
      if (health != null) {
        String who = "the proxy " + proxy.address();
        unreachable(who, health)
            .or(() -> refused(who, health, commands))
            .or(() -> unconfirmed(who, health, master))
            .or(() -> ClientLimits.ofProxy(who, health))
            .ifPresent(finding -> found.add(finding.about(proxy.address())));
      }
    }
    return List.copyOf(found);
  }

  private static Optional<Finding> unreachable(String who, ProxyHealth health) {
    return health
        .unreachable()
        .map(reason ->
            FindingCode.PROXY_UNREACHABLE_MASTER
                .critical(
                    who + " cannot reach the master, so its clients get errors: " + reason,
                    "check the network from its machine, and its tls- directives")
                .causing(Impact.WRITES));
  }

  private static Optional<Finding> refused(
      String who, ProxyHealth health, RemedyCommands commands) {
    return health
        .loginRefused()
        .or(health::confirmationRefused)
        .map(reason -> {
          String cause = ": its user " + health.user() + " gets " + reason;
          Remedy remedy = remedy(reason, health.user(), commands);
          if (health.confirmationRefused().isPresent()) {
            return FindingCode.PROXY_REFUSED
                .critical(who + " can confirm no write" + cause, remedy)
                .causing(Impact.WRITES);
          }
          String text = "the master refuses " + who + cause;
          // A proxy needs no login of its own to forward requests.
          return reason.startsWith("NOAUTH")
              ? FindingCode.PROXY_REFUSED.note(text, remedy)
              : FindingCode.PROXY_REFUSED.warning(text, remedy);
        });
  }

  /** A reason begins with the server's error code. */
  private static Remedy remedy(String reason, String user, RemedyCommands commands) {
    String code = reason.split(" ", -1)[0];
    if (code.equals("ERR")) {
      return Remedy.of("remove the rename-command lines for PUBLISH and WAIT from the servers");
    }
    if (code.equals("WRONGPASS")) {
      return Remedy.of(
              CORRECT_LOGIN
                  + ". If the file is right, as after a failover, copy the users from a NODE that accepts it: ")
          .then(commands.sentinel("copy-config", "--only", "users", "--from", "NODE"));
    }
    // Any client may be the default user, so that one is given no further rights.
    if (!code.equals("NOPERM") || user.equals("default")) {
      return Remedy.of(CORRECT_LOGIN);
    }
    Stream<String> rules =
        Stream.of(StandardUser.PROXY.rulesOnDataNodes(false).split(" "))
            // A server rejects a channel for a user that has all of them.
            .filter(rule -> !rule.startsWith("&") || reason.endsWith("PUBLISH"));
    return Remedy.of("")
        .withCommand(
            commands.sentinel(
                "set-user", Stream.concat(Stream.of(user), rules).toArray(String[]::new)));
  }

  private static Optional<Finding> unconfirmed(String who, ProxyHealth health, PrimaryView master) {
    int replicas = master.replicas().size();
    String remedy =
        health.waitReplicas() > replicas
            ? "it has wait-replicas %s, and the group has %s: add a replica, or lower that number and reload the proxy"
                .formatted(health.waitReplicas(), replicas)
            : health.unconfirmed().orElse("").startsWith("no majority")
                ? "start the supervisors that are down, and check the network from the proxy to them"
                : "start or repair the replicas that are down or slow";
    return health
        .unconfirmed()
        .map(reason ->
            FindingCode.PROXY_UNCONFIRMED
                .critical(who + " answers writes with UNCONFIRMED: " + reason, remedy)
                .causing(Impact.WRITES));
  }
}
