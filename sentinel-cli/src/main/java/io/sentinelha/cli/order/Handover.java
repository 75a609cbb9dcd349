package io.sentinelha.cli.order;

import io.sentinelha.cli.base.Output;
import io.sentinelha.cli.base.Refusal;
import io.sentinelha.cli.base.Session;
import io.sentinelha.cli.base.Target;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.TextRule;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Guides an operator through a manual failover or switchover: plan, confirmation, progress. */
final class Handover {

  private static final Duration LOOK = Duration.ofMillis(20);

  private final Target target;
  private final String name;
  private final PrintWriter out;
  private final String before;
  private final Map<String, String> former;

  Handover(Target target, String name, PrintWriter out) {
    this.target = target;
    this.name = name;
    this.out = out;
    this.before = present();
    this.former = RespClient.toMap(target.ask("MASTER", name).value());
  }

  private String present() {
    return String.join(":", target.addressOf(name));
  }

  boolean hasMoved() {
    return !present().equals(before);
  }

  void propose(String plan, boolean isAgreed) {
    if (!target.wantsJson()) {
      say(name + " is at " + before + ". " + plan + ":");
      for (Map<String, String> replica : target.ask("REPLICAS", name).maps()) {
        say(
            String.format(
                "  %s priority %s, offset %s, link %s",
                replica.get("name"),
                replica.get("slave-priority"),
                replica.get("slave-repl-offset"),
                replica.get("master-link-status")));
      }
      say("  what-if: " + forecast());
      if (runsOutOfReach()) {
        say(
            "  "
                + before
                + " is running but refuses the supervisors, so it cannot be made a replica");
      }
    }
    // Without a terminal there is no operator to ask, so scripts proceed.
    if (!isAgreed && !Prompt.confirm("").orElse(true)) {
      throw new Refusal(Refusal.FAILED, "nothing was done");
    }
  }

  /** Returns true if the old master is marked as down but replies, for example with NOAUTH. */
  boolean runsOutOfReach() {
    long silence = Long.parseLong(former.getOrDefault("last-ping-reply", "0"));
    long unserved = Long.parseLong(former.getOrDefault("last-ok-ping-reply", "0"));
    return former.getOrDefault("flags", "").contains("s_down")
        && silence < Math.min(unserved, LinkView.LATELY_MILLIS);
  }

  private String forecast() {
    try {
      return RespClient.toMap(target.ask("WHATIF", name).value()).getOrDefault("headline", "");
    } catch (Refusal e) {
      return e.text(); // The command itself may still succeed.
    }
  }

  /** Runs a request that returns once the master has changed, and prints events meanwhile. */
  void carryOut(String kind, Runnable order) {
    if (target.wantsJson()) {
      order.run();
      Output.json(out, kind, Map.of("name", name, "from", before, "to", present()));
      return;
    }
    CompletableFuture<Void> steps;
    try (Session events = target.open()) {
      events.subscribe();
      steps =
          CompletableFuture.runAsync(
              () -> showSteps(events), work -> new Thread(work, "steps").start());
      order.run();
    }
    steps.exceptionally(closed -> null).join();
    say(name + " is at " + present() + " now.");
  }

  /**
   * Fails unless the old master reports the replica role before its write pause expires. A master
   * that hangs beyond the pause acknowledges the blocked writes before it reads REPLICAOF.
   */
  void verify() {
    long downAfter = Long.parseLong(former.getOrDefault("down-after-milliseconds", "0"));
    long pause = PrimarySettings.writePauseMillis(downAfter);
    long deadline = System.nanoTime() + Duration.ofMillis(pause * 3 / 4).toNanos();
    while (!saysItFollows(target.ask("INFO-CACHE", name).value())) {
      if (System.nanoTime() - deadline > 0) {
        throw new Refusal(
            Refusal.IN_DOUBT,
            before
                + " has not confirmed that it replicates from the new master. If it hangs, is"
                + " partitioned or rejects the supervisors, it may acknowledge writes that will be"
                + " lost. Stop it; when it is back, 'sentinel explain' shows the loss");
      }
      LockSupport.parkNanos(LOOK.toNanos());
    }
  }

  /** Searches the nested INFO-CACHE reply for the old master's last INFO. */
  private boolean saysItFollows(RespValue cached) {
    Map<String, String> info = RespClient.info(cached);
    return ("slave".equals(info.get("role"))
            && Objects.equals(former.get("runid"), info.get("run_id")))
        || RespClient.elements(cached).stream().anyMatch(this::saysItFollows);
  }

  private void showSteps(Session events) {
    long begin = System.nanoTime();
    while (true) {
      Session.Event event = events.nextEvent();
      if (event.concerns(name)) {
        say(
            String.format(
                Locale.ROOT,
                "  %6.3f s  %s %s",
                (System.nanoTime() - begin) / 1e9,
                event.name(),
                event.details()));
      }
    }
  }

  private void say(String line) {
    out.println(TextRule.visible(line));
    out.flush();
  }
}
