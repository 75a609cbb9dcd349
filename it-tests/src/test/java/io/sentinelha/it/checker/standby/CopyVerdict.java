package io.sentinelha.it.checker.standby;

import static io.sentinelha.it.checker.RuleViolation.require;

import io.sentinelha.it.checker.RuleViolation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Checks that the standby is a true copy or says that it is not, and that it keeps its promises.
 */
record CopyVerdict(SitePair pair) {

  /** A finding that ends by itself within this time needs no operator. */
  private static final Duration OPERATOR_DELAY = Duration.ofSeconds(8);

  /** Requires that the standby follows without an operator. */
  void requireFollowing() throws IOException, InterruptedException {
    SiteFindings obstacle = awaitCopyOrFinding();
    require(obstacle.isEmpty(), "the standby needs an operator: " + obstacle);
    requirePromises();
  }

  /** Lets the operator run the printed remedy if one is needed, and returns its finding. */
  SiteFindings followOrRepair() throws IOException, InterruptedException {
    SiteFindings obstacle = awaitCopyOrFinding();
    if (obstacle.isEmpty()) {
      requirePromises();
      return obstacle;
    }
    pair.log().accept("status: " + obstacle);
    require(
        !obstacle.toString().contains("the source has lost"),
        "status says that an intact source has lost writes: " + obstacle);
    require(!pair.standby().master().data().isEmpty(), "the standby was erased");
    List<String> remedy =
        new ArrayList<>(
            obstacle
                .resyncCommand()
                .orElseThrow(() -> new RuleViolation("no command is printed for " + obstacle)));
    remedy.add("--yes");
    SitePair.succeeded(pair.attempt(pair.standby(), remedy));
    requireFollowing();
    return obstacle;
  }

  private SiteFindings awaitCopyOrFinding() throws IOException, InterruptedException {
    CheckedSite standby = pair.standby();
    pair.source().awaitHealthy();
    pair.clients().requireOn(List.of(pair.source().master()));
    pair.clients().write(pair.source().master());
    AtomicLong lastUncritical = new AtomicLong(System.nanoTime());
    Eventually.holds(() -> {
      SiteFindings findings = standby.findings();
      if (findings.critical().isEmpty()) {
        lastUncritical.set(System.nanoTime());
      } else if (System.nanoTime() - lastUncritical.get() > OPERATOR_DELAY.toNanos()) {
        return;
      }
      require(findings.isEmpty(), "status says " + findings);
      for (SiteProcess node : standby.nodes) {
        RuleViolation.throwIfAny(
            "status has no finding about the standby, but on " + node,
            pair.clients().differences(node));
      }
    });
    return standby.findings().critical();
  }

  private void requirePromises() throws IOException, InterruptedException {
    CheckedSite standby = pair.standby();
    standby.awaitHealthy();
    pair.clients().write(standby.proxy);
    pair.clients().requireOn(List.of(pair.source().master()));
    Eventually.holds(() -> pair.clients().requireOn(standby.nodes));
    require(
        standby.master().info("master_port").equals("" + standby.configs.linkPort()),
        "the head does not replicate from the link");
    pair.clients().requireRefusedBy(standby.master());
    requireUncounted();
  }

  /** The head has the write before WAIT is sent, so a link that acknowledged it would count. */
  private void requireUncounted() throws IOException, InterruptedException {
    SiteProcess master = pair.source().master();
    int replicas = pair.source().nodes.size() - 1;
    String value = Long.toString(System.nanoTime());
    Eventually.holds(() -> master.call("SET counted " + value));
    pair.clients().noteWritten("counted", value);
    Eventually.holds(() -> pair.clients().requireOn(pair.standby().nodes));
    require(
        Integer.parseInt(master.text("WAIT " + (replicas + 1) + " 200")) <= replicas,
        "the source's WAIT counts the link");
    String good = master.info("min_slaves_good_slaves");
    require(
        good.isEmpty() || Integer.parseInt(good) <= replicas, "the source's guard counts the link");
  }
}
