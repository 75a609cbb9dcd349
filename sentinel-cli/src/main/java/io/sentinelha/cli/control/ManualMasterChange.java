package io.sentinelha.cli.control;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.Instance;
import io.sentinelha.cli.client.Output;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Guides an operator through a manual failover or switchover: plan, confirmation, progress. */
final class ManualMasterChange {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final SupervisorClient target;
  private final String name;
  private final Output output;
  private final String before;
  private final Map<String, String> former;

  ManualMasterChange(SupervisorClient target, String name, Output output) {
    this.target = target;
    this.name = name;
    this.output = output;
    this.before = currentAddress();
    this.former = target.request("MASTER", name).map();
  }

  private String currentAddress() {
    return String.join(":", target.addressOf(name));
  }

  boolean hasMoved() {
    return !currentAddress().equals(before);
  }

  /** The checks and the operator's consent hold only for the master that the command began with. */
  void requireSameMaster() {
    String now = currentAddress();
    if (!now.equals(before)) {
      throw new CommandFailedException(
          ("%s has moved from %s to %s since this command began, so the command changed nothing."
                  + " 'sentinel explain' shows why; repeat the command to move it again")
              .formatted(name, before, now));
    }
  }

  /** A lossless master that restarted without a role counts as down, and can be promoted itself. */
  boolean isPromotedAgain() {
    Instance then = new Instance(former);
    if (!then.isDown() && !"slave".equals(former.get("role-reported"))) {
      return false;
    }
    Instance now = target.request("MASTER", name).instance();
    return now.isRunning() && now.configEpoch() > then.configEpoch();
  }

  void confirmPlan(String plan, String forecastLabel, boolean isConfirmed) {
    printPlan(plan, forecastLabel);
    Consent.SCRIPTS_PROCEED.require("", isConfirmed);
    requireSameMaster();
  }

  void printPlan(String plan, String forecastLabel) {
    if (!output.isJson()) {
      print(name + " is at " + before + ". " + plan + ":");
      for (Map<String, String> replica : target.request("REPLICAS", name).maps()) {
        print(
            String.format(
                "  %s priority %s, offset %s, %s",
                replica.get("name"),
                replica.get("slave-priority"),
                replica.get("slave-repl-offset"),
                state(replica)));
      }
      obstacle().ifPresent(text -> print("  " + forecastLabel + ": " + text));
      if (isRefusing(former)) {
        print(
            "  "
                + before
                + " is running but refuses the supervisors, so it cannot be made a replica");
      }
    }
  }

  /** The link status comes from the last INFO, which is outdated for an unreachable replica. */
  static String state(Map<String, String> replica) {
    String flags = replica.getOrDefault("flags", "");
    if (flags.contains("s_down")) {
      return "DOWN";
    }
    return flags.contains("disconnected")
        ? "unreachable"
        : "link " + replica.get("master-link-status");
  }

  /** After the move. The refusal may have begun during the prompt or the failover. */
  boolean oldMasterRejectsSupervisors() {
    return isRefusing(former)
        || target.request("REPLICAS", name).maps().stream()
            .anyMatch(
                node -> before.equals(node.get("ip") + ":" + node.get("port")) && isRefusing(node));
  }

  /** Whether a node answers pings with an error such as NOAUTH, even if it is not down yet. */
  static boolean isRefusing(Map<String, String> node) {
    long silence = Long.parseLong(node.getOrDefault("last-ping-reply", "0"));
    long unserved = Long.parseLong(node.getOrDefault("last-ok-ping-reply", "0"));
    return silence < Math.min(unserved, LinkView.LATELY_MILLIS);
  }

  /** A forecast of success is left out: it is for a crash, and may name another replica. */
  private Optional<String> obstacle() {
    try {
      Map<String, String> forecast =
          target.request(SupervisorClient.FORECAST_TIMEOUT, List.of("WHATIF", name)).map();
      return Forecast.Outcome.PROMOTION.wireName().equals(forecast.get("outcome"))
          ? Optional.empty()
          : Optional.ofNullable(forecast.get("headline"));
    } catch (CommandFailedException e) {
      return Optional.of(e.text()); // The command itself may still succeed.
    }
  }

  /** Runs a request that returns once the master has changed, and prints events meanwhile. */
  void execute(String kind, Runnable request) {
    execute(kind, Map.of(), request);
  }

  /** The same, with further fields for a JSON result. */
  void execute(String kind, Map<String, Object> details, Runnable request) {
    if (output.isJson()) {
      request.run();
      Map<String, Object> result = new HashMap<>(details);
      result.putAll(Map.of("name", name, "from", before, "to", currentAddress()));
      ResultPrinter.json(output.out(), kind, result);
      return;
    }
    CompletableFuture<Void> steps;
    try (SupervisorConnection events = target.open()) {
      events.subscribe();
      steps =
          CompletableFuture.runAsync(
              () -> showSteps(events), work -> new Thread(work, "steps").start());
      request.run();
    }
    steps.exceptionally(closed -> null).join();
    print(name + " is at " + currentAddress() + " now.");
  }

  /**
   * Fails unless the old master reports the replica role before its write pause expires. A master
   * that hangs beyond the pause acknowledges the blocked writes before it reads REPLICAOF.
   */
  void verify() {
    long downAfter = Long.parseLong(former.getOrDefault("down-after-milliseconds", "0"));
    long pause = PrimarySettings.writePauseMillis(downAfter);
    Poll poll = Poll.every(POLL_INTERVAL).atMost(Duration.ofMillis(pause * 3 / 4));
    while (!reportsReplicaRole(target.request("INFO-CACHE", name).value())) {
      if (!poll.awaitNext()) {
        throw new CommandFailedException(
            CommandFailedException.IN_DOUBT,
            before
                + " has not confirmed that it replicates from the new master. If it hangs, is"
                + " partitioned or rejects the supervisors, it may acknowledge writes that will be"
                + " lost. Stop it; when it is back, 'sentinel explain' shows the loss");
      }
    }
  }

  /** Searches the nested INFO-CACHE reply for the old master's last INFO. */
  private boolean reportsReplicaRole(RespValue cached) {
    NodeInfo info = NodeInfo.parse(RespClient.text(cached));
    return (info.isReplica() && info.runId().equals(former.get("runid")))
        || RespClient.elements(cached).stream().anyMatch(this::reportsReplicaRole);
  }

  private void showSteps(SupervisorConnection events) {
    long begin = System.nanoTime();
    while (true) {
      SupervisorConnection.Event event = events.nextEvent();
      if (event.concerns(name)) {
        double seconds = (System.nanoTime() - begin) / 1e9;
        print(
            String.format(Locale.ROOT, "  %6.3f s  %s %s", seconds, event.name(), event.details()));
      }
    }
  }

  private void print(String line) {
    output.text().println(line);
  }
}
