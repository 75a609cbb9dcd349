package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.RemedyCommands;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code set-server} command: CONFIG SET and CONFIG REWRITE on every data node. */
@Command(
    name = "set-server",
    description = {
      "Applies and saves a setting on every data node of a group.",
      "",
      "It changes one node at a time, the master last. If one fails, the others get their old"
          + " values back. A change of persistence waits until each node has written its file."
          + " It refuses settings that could lock out the supervisors or the replicas, and asks"
          + " before one that evicts keys or ends persistence."
    },
    footer = {
      "  sentinel set-server mymaster maxmemory 4gb",
      "  sentinel set-server mymaster save 3600 1 300 100"
    })
public final class SetServerCommand extends GroupChangeCommand {

  /** A replica tries to connect every second. */
  private static final Duration RECONNECT_TIME = Duration.ofSeconds(3);

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "SETTING VALUE...",
      hideParamSyntax = true,
      description = "One setting and its value, as in redis.conf.")
  private List<String> arguments = new ArrayList<>();

  private String name = "";
  private String value = "";

  @Override
  void parse() {
    List<String> given = master.following(arguments);
    if (given.size() < 2 || !given.get(0).matches("[\\w.-]+")) {
      throw usageError("give a SETTING and its VALUE after the master's name");
    }
    name = given.get(0).toLowerCase(Locale.ROOT);
    value = String.join(" ", given.subList(1, given.size()));
  }

  @Override
  NodeState.Users surveyedUsers() {
    if (name.equals("protected-mode")) {
      return NodeState.Users.REQUIRED;
    }
    return turnsOnAof() ? NodeState.Users.IF_PERMITTED : NodeState.Users.OMITTED;
  }

  private boolean turnsOnAof() {
    return name.equals("appendonly") && value.equalsIgnoreCase("yes");
  }

  @Override
  Plan plan(List<NodeState> nodes) {
    Map<NodeState, String> oldValues = new LinkedHashMap<>();
    nodes.forEach(node -> oldValues.put(node, currentValue(node)));
    GroupPolicy policy = policy();
    SettingChecks.obstacle(name, value, nodes, policy.isGuarded()).ifPresent(this::refuse);
    Plan plan = new Plan();
    if (turnsOnAof()) {
      nodes.forEach(node -> AofReplayCheck.whyUnchecked(node).ifPresent(plan::step));
    }
    Map<String, String> change = Map.of(name, SettingChecks.normalized(name, value));
    nodes.forEach(node -> SettingChecks.dataLoss(node, change).ifPresent(plan::destroys));
    if (name.matches("(replica|slave)-priority") && Set.copyOf(oldValues.values()).size() > 1) {
      plan.destroys("this replaces the nodes' different priorities, which choose the next master");
    }
    NodeState first = nodes.get(0);
    if (policy.isLossless()) {
      SettingChecks.endOfLossless(name, value, nodes).ifPresent(this::refuse);
      nodes.forEach(
          node -> SettingChecks.endOfSyncedWrites(node, name, value).ifPresent(plan::destroys));
    }
    if (name.startsWith("tls-") && !isForced()) {
      requireLinksOfChangedReplicas(oldValues, currentValue(first));
    }
    if (name.startsWith("tls-")
        && first.setting("tls-replication").equals("yes")
        && nodes.size() > 1
        && !isForced()) {
      planLinkTest(plan, first, policy, !oldValues.containsValue(value));
    }
    oldValues.forEach((node, old) -> {
      plan.change(new NodeChange(node, NodeChange.Edit.setting(name, value, old)));
      if (!old.equals(oldValues.get(first))
          && policy.accepted().covers(name, first.address(), node.address())) {
        plan.destroys("this ends the accepted difference in " + name + " on " + node.address());
      }
    });
    if (SettingChecks.isSecret(name)) {
      report.hide(value);
      return plan.step("will set " + name + " in " + describe(nodes));
    }
    return plan.step(
        "will set %s to '%s' (now %s) in %s"
            .formatted(name, value, list(oldValues), describe(nodes)));
  }

  /**
   * An interrupted run may have left a replica with a value that was failing its test. The rollout
   * tests only links that are up, so it could take that value for a good one.
   */
  private void requireLinksOfChangedReplicas(Map<NodeState, String> values, String ofMaster) {
    values.forEach((node, present) -> {
      if (present.equals(value) && !present.equals(ofMaster) && failsToLink(node)) {
        refuse(
            "%s has this value already, and cannot connect to its master. To take the value back, run: sentinel set-server %s %s %s"
                .formatted(
                    node.address(),
                    RemedyCommands.quote(master.get()),
                    name,
                    SettingChecks.isSecret(name) ? "OLD_VALUE" : RemedyCommands.quote(ofMaster)));
      }
    });
  }

  private static boolean failsToLink(NodeState replica) {
    // A server without a role does not try to connect.
    return replica.setting("tls-replication").equals("yes")
        && replica.surveyed().upstream().link().master().filter(Endpoint::isReachable).isPresent()
        && !Poll.every(Duration.ofMillis(100))
            .atMost(RECONNECT_TIME)
            .until(() -> Rollout.isLinked(replica.liveConnection().info()));
  }

  /** A test that fails must not leave the master without a replica that its writes need. */
  private static void planLinkTest(
      Plan plan, NodeState master, GroupPolicy policy, boolean canBeUndone) {
    long needed =
        LongStream.concat(
                Stream.of("min-replicas-to-write", "sync-replicas")
                    .map(master::setting)
                    .filter(number -> !number.isEmpty())
                    .mapToLong(Long::parseLong),
                policy.proxies().stream().mapToLong(GroupStatus.Proxy::waitReplicas))
            .max()
            .orElse(0);
    long linked = master.connection().info().replication().responsiveReplicas();
    boolean hasSpare = linked > needed;
    if (linked == 0) {
      plan.step("warning: no new link is tested, because no replica is connected");
    } else if (hasSpare || canBeUndone) {
      plan.testsNewLinks()
          .step(
              "will test it by reconnecting one replica at a time"
                  + (hasSpare
                      ? ""
                      : "; writes wait or fail meanwhile, for 15 s if the test fails"));
    } else {
      plan.step(
          "warning: no new link is tested, because writes need every replica and the old value is the same");
    }
  }

  /** Shows every value that is overwritten, so that the operator can put it back. */
  private static String list(Map<NodeState, String> values) {
    boolean differ = Set.copyOf(values.values()).size() > 1;
    return values.entrySet().stream()
        .map(old -> "'" + old.getValue() + "'" + (differ ? " on " + old.getKey().address() : ""))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** Asks by name, because CONFIG GET * omits hidden settings. */
  private String currentValue(NodeState node) {
    try {
      return node.liveConnection().settings(name).values().stream()
          .findFirst()
          .orElseThrow(() ->
              new CommandFailedException(
                  "nothing was changed: %s has no setting '%s'. For a supervisor's settings, use 'sentinel set'"
                      .formatted(node.address(), name)));
    } catch (IOException e) {
      throw NodeState.unchanged(node.connection(), e);
    }
  }
}
