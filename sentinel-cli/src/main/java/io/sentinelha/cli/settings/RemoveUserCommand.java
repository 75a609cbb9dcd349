package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.acl.StandardUser;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code remove-user} command: ACL DELUSER on every data node. */
@Command(
    name = "remove-user",
    description = {
      "Deletes an ACL user on every data node of a group, and saves that.",
      "",
      "The user's clients are disconnected. It refuses the users of the supervisors, the"
          + " replicas and the proxies, and your own. An operator's login ends on the supervisors too."
    },
    footer = "  sentinel remove-user mymaster reports")
public final class RemoveUserCommand extends GroupChangeCommand {

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "USER",
      hideParamSyntax = true,
      description = "The user to delete.")
  private Optional<String> argument = Optional.empty();

  private String user = "";

  @Override
  void parse() {
    List<String> given = master.following(argument.stream().toList());
    if (given.size() != 1) {
      throw usageError("give one USER after the master's name");
    }
    user = given.get(0);
    if (user.equals("default")) {
      throw new CommandFailedException(
          "the user 'default' cannot be deleted; turn it off with 'sentinel set-user'");
    }
  }

  @Override
  Plan plan(List<NodeState> nodes) {
    GroupLogins logins = logins(nodes);
    for (NodeState node : nodes) {
      logins
          .lockOut(node, user, AclRules.NONE, false)
          .ifPresent(who -> refuse("on " + node.address() + ", " + who));
    }
    Plan plan = new Plan();
    removeOperator(nodes, plan);
    if (nodes.stream().anyMatch(node -> node.hasUser(user))) {
      plan.step("will delete the user '%s' in %s".formatted(user, describe(nodes)))
          .destroys(
              "this deletes the user '%s' and closes its connections (%d)"
                  .formatted(user, logins.connectionsOf(user)));
    } else { // An interrupted run may have deleted it without saving.
      plan.step("warning: there is no user '%s' in %s".formatted(user, describe(nodes)));
    }
    nodes.forEach(node ->
        plan.change(new NodeChange(node, NodeChange.Edit.user(node, user, Optional.empty()))));
    return plan;
  }

  private static boolean isOperator(AclRules rules) {
    return rules.mayRun("acl|setuser", Set.of("admin", "dangerous", "slow")::contains);
  }

  /** Without the right to manage the supervisors' users, a run deals only with the data nodes. */
  private boolean managesSupervisors() {
    try (SupervisorState _ = open(target)) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * An operator has one password on both sides. Another user of that name is not this one. If no
   * node has the user, an earlier run may have missed a supervisor.
   */
  private void removeOperator(List<NodeState> nodes, Plan plan) {
    Optional<AclRules> present =
        nodes.stream().filter(node -> node.hasUser(user)).map(node -> node.user(user)).findFirst();
    if (!present.map(RemoveUserCommand::isOperator).orElse(true) || !managesSupervisors()) {
      return;
    }
    connectToSupervisors();
    for (SupervisorState supervisor : supervisors) {
      AclRules there = supervisor.user(user);
      if (present
          .map(rules -> !Collections.disjoint(there.hashes(), rules.hashes()))
          .orElse(isOperator(there))) {
        if (user.equals(StandardUser.ADMIN.userName())) {
          refuse("'sentinel init' logs in as '" + user + "' to add or replace a machine");
        }
        if (supervisor.peerUser().equals(user)
            || OperatorLogin.name(target.access().supervisorLogin()).equals(user)) {
          refuse(
              "you or the supervisors log in to %s as '%s'".formatted(supervisor.address(), user));
        }
        List<String> undo = RuleValidation.setUser(user, supervisor.user(user).definition());
        plan.step(
                "will delete the user '%s' on the supervisor %s"
                    .formatted(user, supervisor.address()))
            .destroys("this ends the login of the operator '" + user + "'")
            .change(
                new NodeChange(
                    supervisor, new NodeChange.Edit(List.of("ACL", "DELUSER", user), undo)));
      }
    }
  }
}
