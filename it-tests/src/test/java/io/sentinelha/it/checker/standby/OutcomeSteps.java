package io.sentinelha.it.checker.standby;

import static io.sentinelha.it.checker.RuleViolation.require;

import io.sentinelha.it.checker.Polling;
import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import io.sentinelha.it.checker.standby.StandbySchedule.Outcome;
import io.sentinelha.it.checker.standby.StandbySchedule.SourceTrait;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Ends a run: the standby becomes the primary, and must have every write that it had. */
record OutcomeSteps(
    SitePair pair,
    CheckedSite source,
    CheckedSite standby,
    ClientModel clients,
    boolean hasWayBack) {

  private static final String KEEP_FILES = "--keep-source-files";

  /** How long a stale replica runs alone. The supervisors may or may not make it the head. */
  private static final Duration HEAD_START = Duration.ofSeconds(10);

  /** Enough for the link to connect, survey the source, and pass on a snapshot. */
  private static final Duration NOTICE_TIME = Duration.ofSeconds(15);

  private static final int BEYOND_BACKLOG_BYTES = 4 << 20;

  OutcomeSteps(SitePair pair, boolean hasWayBack) {
    this(pair, pair.source(), pair.standby(), pair.clients(), hasWayBack);
  }

  void run(Outcome outcome) throws IOException, InterruptedException {
    if (source.shape.has(SourceTrait.OTHER_USER)) {
      addMissingUser();
    }
    switch (outcome) {
      case SWITCHOVER -> switchOver();
      case DISASTER -> disaster();
      case DISASTER_WITH_STALE_REPLICA -> disasterWithStaleReplica();
      case EMPTY_SOURCE -> rebuildSource(false);
      case EMPTY_SOURCE_UNDER_WRITES -> rebuildSource(true);
      case UPGRADED_SOURCE -> upgradeSource();
      case EMPTY_SOURCE_DURING_SYNC -> {
        source.restartWith("rdb-key-save-delay", "5000000");
        awaitCriticalFinding(standby, "a source with new replication IDs");
        pair.attempt("follow --discard --yes --timeout 3s");
        Eventually.holds(() -> require(source.fullSyncsServed() > 0, "no full sync begins"));
        rebuildSource(false);
      }
    }
  }

  private void addMissingUser() throws IOException, InterruptedException {
    try (RespClient client = standby.proxy.connect(clients.user)) {
      SiteProcess.checked(client, "GET", "round");
      CommandResult dryRun = pair.attempt("switchover --dry-run");
      require(
          dryRun.status() != 0 && dryRun.output().contains(clients.user),
          "the dry run overlooks a client that would lose its login");
    }
    String rules = SiteConfigs.applicationRules(clients.user);
    for (SiteProcess node : standby.nodes) {
      node.call("ACL SETUSER " + clients.user + " " + rules);
      node.configure("user " + clients.user, rules);
    }
  }

  private void switchOver() throws IOException, InterruptedException {
    boolean keepsFiles =
        pair.run("switchover --dry-run").contains(KEEP_FILES)
            && source.shape.has(SourceTrait.INCLUDED_USERS);
    SiteProcess former = source.master();

    try (BackgroundWriters writers =
        new BackgroundWriters(clients, List.of(former, standby.proxy))) {
      pair.run(keepsFiles ? "switchover --yes " + KEEP_FILES : "switchover --yes");
      writers.finish(standby.master());
    }
    clients.requireRefusedBy(former);
    requirePrimary();

    pair.log().accept("the stopped source restarts");
    source.stop();
    source.start();
    if (!keepsFiles) {
      clients.requireRefusedBy(source.master());
    }
    if (hasWayBack) {
      source.awaitHealthy();
      pair.reversed().link(false);
      followBack();
    } else {
      pair.run("cleanup --yes");
      requirePrimary();
    }
  }

  private void disaster() throws IOException, InterruptedException {
    for (SiteProcess node : source.nodes) {
      Eventually.holds(() -> node.call("SAVE"));
    }
    source.close();
    pair.run("promote --dry-run");
    pair.run("promote --yes");
    requirePrimary();

    pair.log().accept("the source returns");
    source.start();
    source.awaitHealthy();
    if (hasWayBack) {
      pair.reversed().link(false);
      awaitCriticalFinding(standby, "two primaries at the newer site");
      awaitCriticalFinding(source, "two primaries at the older site");
      require(
          pair.attempt("follow --discard --yes").status() != 0, "follow erases the newer primary");
      followBack();
    }
    clients.requireOn(List.of(standby.master()));
  }

  private void followBack() throws IOException, InterruptedException {
    if (source.shape.has(SourceTrait.WRITABLE_REPLICA)) {
      String remedy = "set-server " + SiteConfigs.NAME + " replica-read-only yes";
      require(
          pair.reversed().attempt("follow --discard --yes").output().contains(remedy),
          "follow makes a standby that takes writes");
      require(pair.attempt(source, List.of(remedy.split(" "))).status() == 0, "the remedy fails");
    }
    pair.reversed().run("follow --discard --yes");
    new CopyVerdict(pair.reversed()).requireFollowing();
  }

  private void disasterWithStaleReplica() throws IOException, InterruptedException {
    SiteProcess head = standby.master();
    List<SiteProcess> stale = standby.replicas();
    for (SiteProcess replica : stale) {
      replica.stop();
    }
    clients.write(source.master());
    Eventually.holds(() -> clients.requireOn(List.of(head)));
    source.close();
    head.stop();
    CheckedSite.start(stale);
    var _ = Polling.until(HEAD_START, () -> standby.master() != head);
    CheckedSite.start(List.of(head));
    standby.awaitSeen(head);

    CommandResult result = pair.attempt("promote --yes");
    if (result.status() != 0) {
      require(
          result.output().contains(":" + head.port),
          "promote refuses without showing the fullest copy: " + result.output());
      clients.requireOn(List.of(head));
      if (standby.master() != head) {
        SitePair.succeeded(
            pair.attempt(
                standby,
                List.of(
                    "switchover", SiteConfigs.NAME, "--to", "127.0.0.1:" + head.port, "--yes")));
      }
      pair.run("promote --force --yes");
    }
    requirePrimary();
  }

  private void upgradeSource() throws IOException, InterruptedException {
    source.stop();
    source.nodes.forEach(node -> node.replaceProgram(ServerBinary.REDIS_8.path()));
    source.start();
    source.awaitHealthy();
    boolean hasWarned =
        Polling.until(NOTICE_TIME, () -> standby.findings().toString().contains("load"));

    standby.proxy.stop();
    Eventually.holds(() -> source.master().call("SET large " + "v".repeat(BEYOND_BACKLOG_BYTES)));
    Eventually.holds(() -> source.master().call("DEL large"));
    standby.proxy.start();
    var _ = Polling.until(NOTICE_TIME, () -> standby.master().info("db0").isEmpty());
    clients.requireOn(standby.nodes);
    require(hasWarned, "status overlooks a source whose snapshot the standby cannot load");

    source.close();
    pair.run("promote --yes");
    requirePrimary();
  }

  private void rebuildSource(boolean isWrittenTo) throws IOException, InterruptedException {
    source.close();
    source.install();
    for (SiteProcess node : source.nodes) {
      node.configure(
          "user link",
          SiteConfigs.linkRules(SiteConfigs.password("link"))
              + " >"
              + SiteConfigs.password("link-2"));
    }
    source.startNew();
    if (isWrittenTo) {
      Eventually.holds(() -> source.master().call("MSET a 1 b 2 c 3"));
      Eventually.holds(() ->
          require(standby.standbyStatus("source-keys").equals("3"), "the link misses the keys"));
    }
    Eventually.holds(() ->
        require(
            !standby.findings().critical().isEmpty() || standby.master().data().isEmpty(),
            "status overlooks an empty source: " + standby.findings()));
    clients.requireOn(standby.nodes);
    require(
        pair.attempt("follow --discard --yes").status() != 0,
        "follow copies an empty source without --force");
    pair.run("promote --yes");
    requirePrimary();
  }

  private void requirePrimary() throws IOException, InterruptedException {
    clients.requireOn(List.of(standby.master()));
    clients.write(standby.proxy);
    Eventually.holds(() -> clients.requireOn(standby.nodes));
  }

  private static void awaitCriticalFinding(CheckedSite site, String cause)
      throws InterruptedException {
    Eventually.holds(
        () -> require(!site.findings().critical().isEmpty(), "status overlooks " + cause));
  }
}
