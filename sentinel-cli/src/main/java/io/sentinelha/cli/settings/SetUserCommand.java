package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.DashedArguments;
import io.sentinelha.core.acl.AclRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code set-user} command: ACL SETUSER on every data node. */
@Command(
    name = "set-user",
    description = {
      "Creates or changes an ACL user on every data node of a group, and saves it.",
      "",
      "The rules add to the user's present ones, unless the first is 'reset'. A node saves them"
          + " to its aclfile, or else as a 'user' line. It refuses rules that would lock out"
          + " the supervisors, the replicas, a proxy or you, and asks before it deletes a password or turns a"
          + " user off."
    },
    footer = {
      "  sentinel set-user mymaster reports on '~*' +@read --new-password-file reports.txt",
      "  sentinel set-user mymaster app -flushall -flushdb"
    })
public final class SetUserCommand extends GroupChangeCommand {

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "USER RULE...",
      hideParamSyntax = true,
      parameterConsumer = DashedArguments.class,
      description = "The user, and rules as for ACL SETUSER.")
  private List<String> arguments = new ArrayList<>();

  @Mixin private NewPassword password = new NewPassword();

  private String user = "";
  private final List<String> rules = new ArrayList<>();

  @Override
  void parse() {
    List<String> given = master.following(arguments);
    DashedArguments.rejectOptions(given, spec);
    AclRules.joinSelectors(given.stream().skip(1).toList())
        .forEach(rule -> rules.add(AclRules.withoutPassword(rule)));
    password.fromFile().ifPresent(text -> rules.add("#" + AclRules.hash(text)));
    if (given.isEmpty() || rules.isEmpty() || given.get(0).matches("[-+~%&<>#!(].*")) {
      throw usageError("give a USER and at least one RULE after the master's name");
    }
    user = given.get(0);
  }

  @Override
  Plan plan(List<NodeState> nodes) {
    GroupLogins logins = logins(nodes);
    Map<NodeState, List<String>> changes = new LinkedHashMap<>();
    for (NodeState node : nodes) {
      List<String> change = rulesFor(node, nodes.get(0));
      RuleValidation.require(node.liveConnection(), user, change);
      RuleValidation.whyUnloadable(node, user, change).ifPresent(this::refuse);
      logins
          .lockOut(node, user, node.user(user).with(change), false)
          .ifPresent(who -> refuse("on " + node.address() + ", " + who + hint()));
      changes.put(node, change);
    }
    String verb = nodes.get(0).hasUser(user) ? "change" : "create";
    AclRules after = nodes.get(0).user(user).with(rules);
    if (nodes.stream().noneMatch(node -> node.hasUser(user))
        && rules.stream().noneMatch(rule -> rule.matches("(?i)on|off"))) {
      refuse(
          "there is no user '%s' in %s. Check the name; a new user needs the rule 'on' or 'off'"
              .formatted(user, describe(nodes)));
    }
    Plan plan = new Plan();
    changes.forEach((node, change) ->
        AofReplayCheck.ofUser(node, user, node.user(user).with(change), plan, this::refuse));
    nodes.forEach(node -> requireChosenRights(node.user(user)));
    changes.forEach((node, change) -> loginLoss(node.user(user), change).ifPresent(plan::destroys));
    if (after.isEnabled() && after.needsPassword() && after.hashes().isEmpty()) {
      plan.step("warning: the user will have no password. In a shell, quote '>PASSWORD'");
    }
    changes.forEach((node, change) ->
        plan.change(new NodeChange(node, NodeChange.Edit.user(node, user, Optional.of(change)))));
    return plan.step("will %s the user '%s' in %s".formatted(verb, user, describe(nodes)));
  }

  /** A default user that is off has its rights for the append-only file, not for clients. */
  private void requireChosenRights(AclRules before) {
    AclRules after = before.with(rules);
    if (user.equals("default")
        && !before.isEnabled()
        && before.needsPassword()
        && before.hashes().isEmpty()
        && after.isEnabled()
        && after.mayRun("config|set", Set.of("admin", "dangerous", "slow")::contains)
        && rules.stream().noneMatch(rule -> rule.matches("(?i)\\+@(all|admin)|allcommands"))) {
      refuse(
          "clients that log in as 'default' could administer the servers. Add the rules"
              + " '-@admin +role', or '+@all' if you intend that");
    }
  }

  /** Servers keep only hashes, so the operator may be unable to put a password back. */
  private Optional<String> loginLoss(AclRules before, List<String> change) {
    AclRules after = before.with(change);
    if (before.isEnabled() && !after.acceptsLoginsOf(before)) {
      return Optional.of("this locks out clients that log in as '" + user + "' now");
    }
    if (!after.hashes().containsAll(before.hashes())) {
      return Optional.of("this deletes a password of '" + user + "'");
    }
    return Optional.empty();
  }

  private String hint() {
    return rules.stream().anyMatch(rule -> rule.matches("[#!].*|(?i)resetpass"))
        ? ". For a password, use 'sentinel change-password'"
        : "";
  }

  /** A node that lacks the user starts from the master's. */
  private List<String> rulesFor(NodeState node, NodeState source) {
    List<String> change = new ArrayList<>();
    if (!node.hasUser(user) && source.hasUser(user)) {
      change.addAll(source.user(user).definition());
    }
    for (String rule : rules) {
      // A repeated run finds the password already removed, which ACL SETUSER would reject.
      boolean isDone =
          rule.startsWith("!")
              && !node.user(user).with(change).hashes().contains(rule.substring(1));
      if (!isDone) {
        change.add(rule);
      } else if (node.equals(source)) {
        err().println("warning: a password to remove is not one of this user on the master");
      }
    }
    return change;
  }
}
