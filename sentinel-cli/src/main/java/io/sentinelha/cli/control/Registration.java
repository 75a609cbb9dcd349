package io.sentinelha.cli.control;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.lines.ConfigLint;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What {@code monitor} asks of the supervisors. Applying it again changes only the settings, and
 * gives the supervisors no reason to replace the master.
 *
 * @param node any node of the group
 */
record Registration(String name, Endpoint node, long quorum, SettingArguments settings) {

  /** The error replies that end once the rest of a deployment has started. */
  private static final List<String> TEMPORARY =
      List.of(
          "ERR Invalid IP address",
          "WRONGPASS",
          "NOAUTH",
          "NOQUORUM",
          "NOTINCLUSTER",
          "BUSY",
          "UNDECIDED");

  static boolean isTemporary(CommandFailedException e) {
    return e.status() == CommandFailedException.UNREACHABLE
        || TEMPORARY.stream().anyMatch(e.text()::startsWith);
  }

  /**
   * The same with the group's present master, as the supervisors know it or else as its nodes do.
   * After a failover, the given node may be a replica or dead.
   *
   * @param confirm gets a master that only the nodes name, and may throw
   */
  Registration atCurrentMaster(List<SupervisorClient> supervisors, Consumer<Endpoint> confirm) {
    Optional<KnownGroup> newest = Optional.empty();
    for (SupervisorClient supervisor : supervisors) {
      try {
        Optional<KnownGroup> group = KnownGroup.find(supervisor, name).filter(g -> g.has(node));
        if (group.isPresent() && group.get().epoch() > newest.map(KnownGroup::epoch).orElse(-1L)) {
          newest = group;
        }
      } catch (CommandFailedException e) {
        // If it is down, the change itself reports that.
      }
    }
    Endpoint master =
        newest
            .map(group -> group.isMaster(node) ? node : group.master())
            .orElseGet(() -> topOfReplication(supervisors.get(0)));
    if (newest.isEmpty() && !master.equals(node)) {
      confirm.accept(master);
    }
    return new Registration(name, master, quorum, settings);
  }

  /** A replica whose link is down stays as given: the operator may be replacing its dead master. */
  private Endpoint topOfReplication(SupervisorClient supervisor) {
    SupervisorClient client = settings.login().map(supervisor::atDataNodesAs).orElse(supervisor);
    Set<Endpoint> seen = new HashSet<>();
    Endpoint top = node;
    while (seen.add(top)) {
      try (NodeConnection server = client.openDataNode(top)) {
        if (server.info().upstream().link().isUp()
            && !server.isMasterOrHead(settings.standbyLink())) {
          top = server.info().upstream().link().master().orElse(top);
        }
      } catch (IOException e) {
        break; // A new group's nodes may be waiting for their roles.
      }
    }
    return top;
  }

  String applyTo(SupervisorClient supervisor) {
    // MONITOR would refuse the name of a node that is down before it noticed the duplicate.
    Optional<KnownGroup> known = KnownGroup.find(supervisor, name).or(() -> monitor(supervisor));
    if (known.isPresent()) {
      requireSameGroup(known.get());
      settings.login().ifPresent(login -> requireAccepted(login, supervisor, known.get().master()));
    }
    if (!settings.values().isEmpty()) {
      try {
        supervisor.request(SupervisorResults.TIMEOUT, settings.request(name));
      } catch (CommandFailedException e) {
        throw new CommandFailedException(
            e.status(), e.text() + "; the master is monitored, so finish with 'sentinel set'");
      }
    }
    return SupervisorResults.OK;
  }

  /** Returns the group if a cluster member has learned of the name in the meantime. */
  private Optional<KnownGroup> monitor(SupervisorClient supervisor) {
    settings.login().ifPresent(login -> requireNotMistyped(login, supervisor));
    String port = Integer.toString(node.port());
    try {
      supervisor.request(
          SupervisorResults.TIMEOUT,
          List.of("MONITOR", name, node.host(), port, Long.toString(quorum)));
      return Optional.empty();
    } catch (CommandFailedException e) {
      if (e.text().startsWith("ERR Duplicate")) {
        return Optional.of(KnownGroup.read(supervisor, name));
      }
      if (e.text().startsWith("ERR Invalid IP address")) {
        throw new CommandFailedException(
            "%s: %s must resolve at the supervisors, and a name needs 'sentinel resolve-hostnames yes'"
                .formatted(e.text(), TextValidator.visible(node.host())));
      }
      throw e;
    }
  }

  private void requireSameGroup(KnownGroup known) {
    if (!known.has(node)) {
      throw new CommandFailedException(
          TextValidator.visible(
              ("'%s' is already monitored at %s, and %s is not a node of that group; give that"
                      + " address to apply the settings, or another name for another group")
                  .formatted(name, known.master(), node)));
    }
    // A quorum among the settings replaces the first one, and is applied in any case.
    if (known.quorum() != quorum && settings.quorum().isEmpty()) {
      throw new CommandFailedException(
          TextValidator.visible(
              "'%s' is already monitored with quorum %s; give that quorum, or change it with 'sentinel set'"
                  .formatted(name, known.quorum())));
    }
  }

  /** A refusal alone proves no mistake, because a new group may get its users later. */
  private void requireNotMistyped(Credentials login, SupervisorClient supervisor) {
    Optional<String> slip =
        login
            .password()
            .flatMap(ConfigLint::inValue)
            .or(() -> login.user().flatMap(ConfigLint::inValue));
    if (slip.isEmpty()) {
      return;
    }
    try {
      supervisor.atDataNodesAs(login).openDataNode(node).close();
    } catch (IOException e) {
      if (e instanceof ErrorReplyException refusal
          && List.of("WRONGPASS", "NOAUTH").contains(refusal.code())) {
        throw new CommandFailedException(
            "nothing was changed: %s refuses the login, which %s".formatted(node, slip.get()));
      }
    }
  }

  /** A login that works is not replaced by one that does not: the master would count as down. */
  private void requireAccepted(Credentials login, SupervisorClient supervisor, Endpoint master) {
    try {
      supervisor.atDataNodesAs(login).openDataNode(master).close();
    } catch (IOException e) {
      if (e instanceof ErrorReplyException refusal
          && List.of("WRONGPASS", "NOAUTH").contains(refusal.code())
          && !ManualMasterChange.isRefusing(supervisor.request("MASTER", name).map())) {
        throw new CommandFailedException(
            TextValidator.visible(
                ("%s: the master refuses the new login of the user %s at %s, and would count as down, so nothing was changed. Change"
                        + " the servers' password first, with 'sentinel change-password'. To replace"
                        + " the supervisors' login regardless, use 'sentinel set'%s")
                    .formatted(
                        refusal.code(),
                        login.user().orElse("default"),
                        master,
                        login.user().isEmpty()
                            ? ". If they log in as a named user, give auth-user too"
                            : "")));
      }
    }
  }
}
