package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.core.acl.AclRules;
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
    removeOperator(nodes.get(0), plan);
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

  /** An operator has one password on both sides. Another user of that name is not this one. */
  private void removeOperator(NodeState source, Plan plan) {
    if (!source.user(user).mayRun("acl|setuser", Set.of("admin", "dangerous", "slow")::contains)) {
      return;
    }
    connectToSupervisors();
    for (SupervisorState supervisor : supervisors) {
      if (!Collections.disjoint(supervisor.user(user).hashes(), source.user(user).hashes())) {
        if (supervisor.peerUser().equals(user)
            || OperatorLogin.name(target.access().supervisorLogin()).equals(user)) {
          refuse(
              "you or the supervisors log in to %s as '%s'".formatted(supervisor.address(), user));
        }
        List<String> undo = RuleValidation.setUser(user, supervisor.user(user).definition());
        plan.step(
                "will delete the user '%s' on the supervisor %s"
                    .formatted(user, supervisor.address()))
            .change(
                new NodeChange(
                    supervisor, new NodeChange.Edit(List.of("ACL", "DELUSER", user), undo)));
      }
    }
  }
}
