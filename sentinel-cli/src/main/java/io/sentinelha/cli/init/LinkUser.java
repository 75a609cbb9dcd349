package io.sentinelha.cli.init;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.GroupAddresses;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The user as whom a group's link logs in at its source. It has only the rights that it needs. */
final class LinkUser {

  private static final String ON_SERVERS =
      "+ping +info +replconf +psync +config|get +command +script|load +client|unblock";
  private static final String ON_SENTINELS =
      "+ping +sentinel|master +sentinel|replicas +sentinel|get-master-addr-by-name"
          + " +sentinel|ckquorum";

  private final String name;
  private final String password;
  private final List<String> failures = new ArrayList<>();
  private final List<String> unsaved = new ArrayList<>();
  private int status = CommandFailedException.FAILED;

  /** The name has the group's ID, because a source can have several standbys. */
  LinkUser(GroupPlan plan, String password) {
    this.name = nameIn(plan);
    this.password = password;
  }

  static String nameIn(GroupPlan plan) {
    return StandardUser.LINK_PREFIX + plan.id();
  }

  Credentials login() {
    return Credentials.NONE.withUser(name).withPassword(password);
  }

  private String rules(String rights) {
    return "on #" + AclRules.hash(password) + " " + rights;
  }

  private void define(Connection process, String rights) throws IOException {
    process.call(("ACL SETUSER " + name + " reset " + rules(rights)).split(" "));
  }

  /** A Sentinel saves it in its aclfile, or else in its own file. */
  void addToSentinels(List<SupervisorClient> sentinels, Consumer<String> progress) {
    for (SupervisorClient sentinel : sentinels) {
      try (NodeConnection connection = sentinel.openAsNode()) {
        define(connection, ON_SENTINELS);
        try {
          connection.call("ACL", "SAVE");
        } catch (ErrorReplyException e) {
          if (!String.valueOf(e.getMessage()).contains("not configured to use an ACL file")) {
            throw e;
          }
        }
        connection.call("SENTINEL", "FLUSHCONFIG");
        progress.accept("Added the user " + name + " to " + sentinel.address());
      } catch (IOException e) {
        failed(sentinel.endpoint(), e);
      }
    }
  }

  /** Also to the replicas, which the link copies, and which a failover may promote. */
  void addToGroup(GroupAddresses group, Consumer<String> progress) {
    boolean isSupervised = group.status().isPresent();
    Stream.concat(Stream.of(group.master()), group.nodes().stream())
        .distinct()
        .filter(Endpoint::isReachable)
        .forEach(node -> addToServer(group.supervisor(), node, isSupervised, progress));
  }

  /** Also to its replicas. */
  void addToLoneServer(SupervisorClient server, Consumer<String> progress) {
    addToServer(server, server.endpoint(), false, progress).stream()
        .filter(Endpoint::isReachable)
        .forEach(replica -> addToServer(server, replica, false, progress));
  }

  /**
   * Returns the server's replicas. It rewrites no file of a server outside this product's groups,
   * because a server that includes a file with users could then not start again.
   */
  private List<Endpoint> addToServer(
      SupervisorClient source, Endpoint node, boolean isSupervised, Consumer<String> progress) {
    try (NodeConnection server = source.openDataNode(node)) {
      define(server, ON_SERVERS);
      boolean isSaved =
          server.attempt("ACL", "SAVE").isPresent()
              || (isSupervised
                  && server.settings("aclfile").containsValue("")
                  && server.attempt("CONFIG", "REWRITE").isPresent());
      if (!isSaved) {
        unsaved.add(node.toString());
      }
      progress.accept("Added the user " + name + " to " + node);
      return server.info().replication().attached().all();
    } catch (IOException e) {
      failed(node, e);
      return List.of();
    }
  }

  private void failed(Endpoint process, IOException e) {
    failures.add(process + " (" + Connection.reason(e) + ")");
    if (!(e instanceof ErrorReplyException reply)) {
      status = CommandFailedException.UNREACHABLE;
    } else if (reply.isAccessDenied()) {
      status = CommandFailedException.ACCESS_DENIED;
    }
  }

  /** Fails unless every process has the user, and warns of those that have not saved it. */
  Optional<String> result() {
    if (!failures.isEmpty()) {
      throw new CommandFailedException(
          status,
          ("cannot add the user %s to %s. Correct that, and run this again: --source-profile needs"
                  + " an administrator's login. If the source can have no further users, give"
                  + " --copy-source-login instead")
              .formatted(name, String.join(", ", failures)));
    }
    if (unsaved.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ("a restart of %s loses the link's user. To keep it, add this line to the configuration"
                + " there:\n  user %s %s")
            .formatted(String.join(", ", unsaved), name, rules(ON_SERVERS)));
  }
}
