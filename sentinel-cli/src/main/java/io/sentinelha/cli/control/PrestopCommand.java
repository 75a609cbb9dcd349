package io.sentinelha.cli.control;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.Instance;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorStatus;
import io.sentinelha.core.engine.TextValidator;
import java.io.PrintWriter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code prestop} command: switches over every master on a data node that is about to stop. */
@Command(
    name = "prestop",
    description = {
      "Switches over before a data node stops, so that no write is lost and clients"
          + " need not wait for a failover. Use it in a container's stop hook or before a"
          + " package upgrade.",
      "",
      "If the node is a monitored master, a replica takes over. Then the "
          + "command waits until"
          + " writes no longer depend on the node, as 'sentinel wait' does. A "
          + "master is switched"
          + " over even if the replicas are not ready in time, because it may stop regardless."
    },
    exitCodeList = {
      "0:the node can be stopped, or its group is too small for a wait to help",
      "1:the switchover failed and the node is still a master; see standard error",
      "5:the node is not a master, but stopping it may stop writes; see standard error",
    },
    footer = {
      "  sentinel prestop --node 10.0.0.5:6379 -h 10.0.0.11 && systemctl restart redis-server"
    })
public final class PrestopCommand extends ClientCommand {

  @Option(
      names = "--node",
      paramLabel = "HOST:PORT",
      required = true,
      description = "The node's address as shown by 'sentinel status', or a host name for it.")
  private String node = "";

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = Durations.Timeout.class,
      description =
          "Timeout of each switchover and each wait, as in 5s; a bare number counts"
              + " milliseconds (default: 10s).")
  private long timeout = 10_000;

  /** The groups in which no server can ever stop without stopping writes. */
  private final Set<String> withoutSpareReplica = new TreeSet<>();

  @Override
  public Integer call() {
    PrintWriter text = output().text();
    NodeName named =
        NodeName.parse(node)
            .orElseThrow(() -> usageError("--node must be HOST:PORT: got '" + node + "'"));
    List<String> led =
        target.request("MASTERS").instances().stream()
            .filter(master -> named.is(master.address()))
            .map(Instance::name)
            .toList();
    Map<String, String> addresses = addressesWithVerdict(named);
    Map<String, String> obstacles = new TreeMap<>();
    for (String name : led) {
      obstacle(name, addresses, StopWait.Verdict::isYesAfterSwitchover)
          .ifPresent(why -> obstacles.put(name, why));
      // SENTINEL SWITCHOVER waives the checks: after a refusal, the node would stop as the master.
      SwitchoverCommand.send(target, List.of("SWITCHOVER", name), timeout);
      text.println(name + " has a new master.");
    }
    for (String name : addresses.keySet()) {
      if (!obstacles.containsKey(name)) {
        obstacle(name, addresses, StopWait.Verdict::isYes)
            .ifPresent(why -> obstacles.put(name, why));
      }
    }
    if (wantsJson()) {
      ResultPrinter.json(
          out(), "Prestop", Map.of("node", node, "switched", led, "obstacles", obstacles));
    }
    obstacles.forEach((name, why) ->
        err()
            .println(
                TextValidator.visible(
                    "stopping " + node + " may stop the writes of " + name + ": " + why)));
    for (String name : withoutSpareReplica) {
      warn(
          "%s has no spare replica, so it refuses writes while %s is stopped"
              .formatted(name, node));
    }
    if (led.isEmpty() && obstacles.isEmpty()) {
      text.println(node + " is not a master; nothing to do.");
    }
    return obstacles.isEmpty() ? 0 : StopWait.CANNOT_STOP;
  }

  /** The node's address in each of its groups, unless the supervisor is too old to judge it. */
  private Map<String, String> addressesWithVerdict(NodeName named) {
    Optional<SupervisorStatus> status =
        ifPermitted(() -> target.status(SupervisorClient.FORECAST_TIMEOUT, Optional.empty()));
    if (status.isEmpty()) {
      return Map.of();
    }
    List<GroupStatus> groups = status.get().masters();
    if (groups.stream().allMatch(group -> named.in(group).isEmpty())) {
      warn("no group has the node " + node + "; check --node against 'sentinel status'");
    }
    Map<String, String> addresses = new TreeMap<>();
    for (GroupStatus group : groups) {
      if (group.nodes().stream().anyMatch(member -> !member.canStop().isEmpty())) {
        named.in(group).ifPresent(address -> addresses.put(group.name(), address));
      }
    }
    return Collections.unmodifiableMap(addresses);
  }

  /** Why the node's verdict does not pass, after waiting for it. */
  private Optional<String> obstacle(
      String name, Map<String, String> addresses, Predicate<StopWait.Verdict> passes) {
    if (!addresses.containsKey(name)) {
      return Optional.empty();
    }
    StopWait wait = new StopWait(target, timeout, err());
    Optional<String> at = Optional.of(addresses.get(name));
    Predicate<StopWait.Verdict> isFinal = passes.or(verdict -> !verdict.hasSpareReplica());
    Optional<StopWait.Verdict> verdict =
        ifPermitted(() -> wait.until(() -> wait.ask(name, at), isFinal));
    if (verdict.isPresent() && !verdict.get().hasSpareReplica()) {
      withoutSpareReplica.add(name);
    }
    return verdict.filter(isFinal.negate()).map(StopWait.Verdict::reason);
  }

  /** A stop hook whose user may only switch over must still do that. */
  private <T> Optional<T> ifPermitted(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (CommandFailedException e) {
      if (e.status() == CommandFailedException.UNREACHABLE) {
        throw e;
      }
      warn("not checked whether writes would go on: " + e.text());
      return Optional.empty();
    }
  }
}
