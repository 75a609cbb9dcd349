package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.settings.NodeChange.Edit;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.nodeconfig.SettingDrift;
import io.sentinelha.core.status.nodeconfig.SettingDrift.Difference;
import io.sentinelha.core.status.nodeconfig.UserDrift;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code copy-config} command: ends the differences that status reports. */
@Command(
    name = "copy-config",
    description = {
      "Copies the master's ACL users and comparable settings to the nodes that differ.",
      "",
      "It copies the settings that 'sentinel status' compares, and saves them. It leaves out"
          + " accepted differences. A replica of priority 0 gets the users, but keeps its"
          + " settings unless --to names it. The command asks before it replaces or deletes a"
          + " user, lets a node evict keys, weakens its persistence, or overwrites what may be a"
          + " former master's value."
    },
    footer = {
      "  sentinel copy-config mymaster --dry-run",
      "  sentinel copy-config mymaster --from 10.0.0.1:6379"
    })
public final class CopyConfigCommand extends GroupChangeCommand {

  enum Part {
    SETTINGS,
    USERS
  }

  /** No server changes these while it runs. */
  private static final Set<String> IMMUTABLE =
      Set.of("databases", "hash-seed", SettingDrift.MODULES);

  /** The nodes that answer, and the one whose values are right. */
  private record Survey(List<NodeState> nodes, NodeState source, GroupPolicy policy) {
    NodeState master() {
      return nodes.get(0);
    }
  }

  @Option(
      names = "--from",
      paramLabel = "HOST:PORT",
      description = "Copy from this node instead, such as the former master after a failover.")
  private Optional<String> from = Optional.empty();

  @Option(names = "--to", paramLabel = "HOST:PORT", description = "Change only this node.")
  private Optional<String> to = Optional.empty();

  @Option(names = "--only", paramLabel = "settings|users", description = "Copy only those.")
  private Optional<Part> only = Optional.empty();

  /** The settings that the operator must change by hand, for each node. */
  private final Map<Endpoint, List<String>> immutable = new LinkedHashMap<>();

  @Override
  void parse() {
    if (!master.following(List.of()).isEmpty()) {
      throw usageError("give the master's name once: as the first argument or with --master");
    }
  }

  @Override
  Plan plan(List<NodeState> nodes) {
    NodeState source = from.map(address -> find(address, nodes)).orElse(nodes.get(0));
    Survey survey = new Survey(nodes, source, policy());
    GroupLogins logins = logins(nodes);
    Plan plan = new Plan().step("source: " + source.address() + " of " + master.get());
    List<NodeChange> changes = new ArrayList<>();
    for (NodeState node : targets(survey)) {
      List<Edit> edits = new ArrayList<>();
      // Users first, because an append-only file is loaded with the rights of one of them.
      if (!only.equals(Optional.of(Part.SETTINGS))) {
        edits.addAll(users(survey, node, logins, plan));
      }
      if (!only.equals(Optional.of(Part.USERS))) {
        edits.addAll(settings(survey, node, plan));
      }
      // Even without edits the node is saved, because an interrupted run may have changed it.
      if (!only.equals(Optional.of(Part.SETTINGS)) || !keepsItsSettings(survey, node)) {
        changes.add(new NodeChange(node, edits));
      }
    }
    if (changes.stream().anyMatch(change -> !change.edits().isEmpty())) {
      changes.add(new NodeChange(source, List.of())); // Its values may be unsaved.
    }
    changes.forEach(plan::change);
    return plan.by(rollout -> {
      rollout.run(changes);
      immutable.forEach((node, names) ->
          report.record(
              node,
              ChangeReport.Result.FAILED,
              "change %s in its configuration file, and restart it"
                  .formatted(String.join(", ", names))));
    });
  }

  private List<NodeState> targets(Survey survey) {
    return to.map(at -> List.of(find(at, survey.nodes()))).orElse(survey.nodes()).stream()
        .filter(node -> !node.equals(survey.source()))
        .toList();
  }

  /**
   * Settings matter when a replica is promoted, so one that never is may differ on purpose. Users
   * matter at once, because every replica serves the data.
   */
  private boolean keepsItsSettings(Survey survey, NodeState node) {
    return to.isEmpty()
        && !node.equals(survey.master())
        && node.setting("replica-priority").equals("0");
  }

  private static NodeState find(String address, List<NodeState> nodes) {
    return nodes.stream()
        .filter(node -> Endpoint.parse(address).equals(Optional.of(node.address())))
        .findFirst()
        .orElseThrow(() ->
            new CommandFailedException(
                "nothing was changed: --from and --to must be among the nodes that answer: "
                    + nodes.stream().map(NodeState::address).toList()));
  }

  private List<Edit> settings(Survey survey, NodeState node, Plan plan) {
    NodeState source = survey.source();
    List<Difference> differences =
        new ArrayList<>(
            SettingDrift.between(source.settings(), node.settings(), survey.policy().isGuarded()));
    // A lower maxmemory must not meet the old policy.
    differences.sort(Comparator.comparing(one -> !one.wanted().equals("noeviction")));
    List<Difference> copied = new ArrayList<>();
    for (Difference difference : differences) {
      String name = difference.name();
      if (survey.policy().accepted().covers(name, source.address(), node.address())) {
        plan.step("%s: keeps %s, an accepted difference".formatted(node.address(), name));
      } else if (keepsItsSettings(survey, node)) {
        plan.step(
            "%s: keeps %s, because it has priority 0; to change it, add --to %1$s"
                .formatted(node.address(), name));
      } else if (IMMUTABLE.contains(name)) {
        plan.step("%s: cannot change while it runs: %s".formatted(node.address(), difference));
        immutable.computeIfAbsent(node.address(), key -> new ArrayList<>()).add(name);
      } else {
        SettingChecks.obstacle(name, difference.wanted(), List.of(survey.master(), node), false)
            .ifPresent(this::refuse);
        plan.step(
            "%s: will change %s from '%s' to '%s'"
                .formatted(node.address(), name, difference.actual(), difference.wanted()));
        copied.add(difference);
      }
    }
    Map<String, String> values = new LinkedHashMap<>();
    copied.forEach(difference -> values.put(difference.name(), difference.wanted()));
    SettingChecks.dataLoss(node, values).ifPresent(plan::destroys);
    copied.forEach(difference -> doubt(survey, node, difference).ifPresent(plan::destroys));
    return copied.stream()
        .map(one -> Edit.setting(one.name(), one.wanted(), one.actual()))
        .toList();
  }

  /** Says why the value that would be overwritten may be the right one. */
  private Optional<String> doubt(Survey survey, NodeState node, Difference difference) {
    String name = difference.name();
    String value = "%s '%s' on %s".formatted(name, difference.actual(), node.address());
    String otherWay = "; to keep it, copy with --from " + node.address();
    if (SettingChecks.isLessDurable(name, difference.actual(), difference.wanted())) {
      return Optional.of("this replaces " + value + " with a less durable value" + otherWay);
    }
    boolean isOnlyCopy =
        survey.nodes().stream().filter(one -> one.setting(name).equals(difference.actual())).count()
            == 1;
    return isOnlyCopy && from.isEmpty() && survey.policy().hasFailedOver()
        ? Optional.of(
            "this erases the only copy of " + value + ", which may be a former master" + otherWay)
        : Optional.empty();
  }

  private List<Edit> users(Survey survey, NodeState node, GroupLogins logins, Plan plan) {
    NodeState source = survey.source();
    List<Edit> edits = new ArrayList<>();
    for (UserDrift.Difference difference :
        UserDrift.between(
            source.userLines(), source.surveyed(), node.userLines(), node.surveyed())) {
      String user = difference.user();
      if (difference.isAccepted(survey.policy().accepted(), source.address(), node.address())) {
        plan.step(
            "%s: keeps the user '%s', an accepted difference".formatted(node.address(), user));
        continue;
      }
      String verb = !source.hasUser(user) ? "delete" : node.hasUser(user) ? "replace" : "create";
      plan.step("%s: will %s the user '%s'".formatted(node.address(), verb, user));
      Optional<List<String>> rules =
          Optional.of(source.user(user).definition()).filter(any -> source.hasUser(user));
      if (rules.isPresent()) {
        RuleValidation.requireRoles(
            node.address(), node.user(AclRules.DEFAULT_USER), user, source.user(user));
        RuleValidation.require(node.liveConnection(), user, rules.get());
        RuleValidation.whyUnloadable(node, user, rules.get()).ifPresent(this::refuse);
        AofReplayCheck.ofUser(node, user, source.user(user), plan, this::refuse);
      }
      if (node.hasUser(user)) {
        plan.destroys("this %ss the user '%s' on %s".formatted(verb, user, node.address()));
      }
      // The supervisors reach the master, so its users have their password.
      logins
          .lockOut(node, user, source.user(user), source.equals(survey.master()))
          .ifPresent(who -> refuse("on " + node.address() + ", " + who));
      edits.add(Edit.user(node, user, rules));
    }
    return edits;
  }
}
