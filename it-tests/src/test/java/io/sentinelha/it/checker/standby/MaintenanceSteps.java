package io.sentinelha.it.checker.standby;

import static io.sentinelha.it.checker.RuleViolation.require;
import static io.sentinelha.it.checker.standby.SiteConfigs.NAME;

import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import io.sentinelha.it.checker.standby.StandbySchedule.Maintenance;
import io.sentinelha.it.checker.standby.StandbySchedule.SiteServer;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Applies maintenance to a standby that follows, and leaves one that follows. */
record MaintenanceSteps(
    SitePair pair, CheckedSite source, CheckedSite standby, Consumer<String> interventions) {

  private static final String PROMOTED = "MASTER MODE enabled";

  /** A server logs this when it has waited in vain for a replica at its shutdown. */
  private static final String DELAYED_SHUTDOWN = "Lagging replica";

  private static final int LARGE_BYTES = 2 << 20;

  MaintenanceSteps(SitePair pair, Consumer<String> interventions) {
    this(pair, pair.source(), pair.standby(), interventions);
  }

  void run(Maintenance step) throws IOException, InterruptedException {
    long promotions = standby.countInNodeLogs(PROMOTED);
    apply(step);
    awaitFollowing(step);
    require(
        step == Maintenance.DRILL || standby.countInNodeLogs(PROMOTED) == promotions,
        "a node of the standby was promoted");
    pair.noteHarmUnless(
        source.countInNodeLogs(DELAYED_SHUTDOWN) == 0,
        "the link has delayed the shutdown of the source");
  }

  private void awaitFollowing(Maintenance step) throws IOException, InterruptedException {
    if (!mayHideHistory(step)) {
      new CopyVerdict(pair).requireFollowing();
      return;
    }
    SiteFindings repaired = new CopyVerdict(pair).followOrRepair();
    if (!repaired.isEmpty()) {
      interventions.accept("%s, from %s: %s".formatted(step, source.shape, repaired));
    }
  }

  /** Whether this step can leave no replication ID and offset that both sites know. */
  private boolean mayHideHistory(Maintenance step) {
    return switch (step) {
      case RESTART_EVERYTHING ->
          standby.shape.isAppendOnly() || mayHideHistory(Maintenance.RESTART_SOURCE);
      case RESTART_SOURCE ->
          source.shape.isAppendOnly() || source.shape.server() == SiteServer.REDIS_6;
      case SOURCE_SWITCHOVERS -> !source.shape.isSentinelHa();
      default -> false;
    };
  }

  private void apply(Maintenance step) throws IOException, InterruptedException {
    switch (step) {
      case RESTART_SOURCE -> {
        source.stop();
        source.start();
      }
      case RESTART_STANDBY -> {
        standby.stop();
        pair.clients().write(source.master());
        standby.start();
      }
      case RESTART_EVERYTHING -> {
        source.stop();
        standby.stop();
        standby.start();
        source.start();
      }
      case PROXY_CRASH -> {
        standby.proxy.close();
        standby.proxy.start();
      }
      case SOURCE_MASTER_CRASH -> crashMaster(source);
      case HEAD_CRASH -> crashMaster(standby);
      case SOURCE_SWITCHOVERS -> {
        switchOver(source);
        switchOver(source);
      }
      case UNSEEN_SWITCHOVER -> {
        standby.stop();
        switchOver(source);
        standby.start();
      }
      case STANDBY_SWITCHOVERS -> {
        switchOver(standby);
        switchOver(standby);
      }
      case NEW_LINK_PASSWORD -> changeLinkPassword();
      case BACKUP ->
          SitePair.succeeded(
              pair.attempt(
                  source.shape.isSentinelHa() ? source : standby,
                  List.of("backup", NAME, "backup.rdb")));
      case LARGE_WRITE -> {
        Eventually.holds(() -> source.master().call("SET large " + "v".repeat(LARGE_BYTES)));
        Eventually.holds(() -> source.master().call("DEL large"));
      }
      case SILENT_NETWORK -> {
        pair.relay().orElseThrow().setSilent(true);
        pair.clients().write(source.master());
        awaitWarning("a silent network");
        pair.relay().orElseThrow().setSilent(false);
      }
      case NEEDLESS_ABORT -> {
        List<String> files = source.nodeFiles();
        pair.run("switchover --abort");
        pair.noteHarmUnless(
            source.shape.isSentinelHa() || files.equals(source.nodeFiles()),
            "--abort has rewritten a file of a source that was not stopped");
      }
      case SKIPPED_COMMAND -> skipCommand();
      case DRILL -> drill();
    }
  }

  private void crashMaster(CheckedSite site) throws IOException, InterruptedException {
    Eventually.holds(() -> pair.clients().requireOn(site.nodes));
    SiteProcess master = site.master();
    master.close();
    if (!site.shape.isSentinelHa()) {
      Eventually.holds(() -> site.supervisors.get(0).call("SENTINEL FAILOVER " + NAME));
    }
    Eventually.holds(() -> require(site.master() != master, master + " is not replaced"));
    CheckedSite.start(List.of(master));
  }

  /** Asks again after a refusal, so that a second switchover comes as early as it can. */
  private void switchOver(CheckedSite site) throws IOException, InterruptedException {
    Eventually.holds(() -> pair.clients().requireOn(site.nodes));
    if (!site.shape.isSentinelHa()) {
      site.awaitHealthy();
    }
    SiteProcess master = site.master();
    String command = site.shape.isSentinelHa() ? "SWITCHOVER" : "FAILOVER";
    Eventually.holds(() -> site.supervisors.get(0).call("SENTINEL " + command + " " + NAME));
    Eventually.holds(() -> require(site.master() != master, master + " is not replaced"));
  }

  private void changeLinkPassword() throws IOException, InterruptedException {
    String password = SiteConfigs.password("link-2");
    for (SiteProcess node : source.nodes) {
      node.call("ACL SETUSER link resetpass >" + password);
      node.configure("user link", SiteConfigs.linkRules(password));
    }
    awaitWarning("a password with which the link cannot log in again");
    standby.proxy.stop();
    standby.proxy.configure("source-pass", password);
    standby.proxy.start();
  }

  private void awaitWarning(String cause) throws InterruptedException {
    Eventually.holds(() -> require(!standby.findings().isEmpty(), "status overlooks " + cause));
  }

  /** The restart that teaches the standby the command does not bring the skipped write back. */
  private void skipCommand() throws IOException, InterruptedException {
    source.restartWith("rename-command UNLINK", SiteConfigs.RENAMED_UNLINK);
    awaitFollowing(Maintenance.RESTART_SOURCE);
    String key = ClientModel.initialKey(1);
    Eventually.holds(() -> source.master().call(SiteConfigs.RENAMED_UNLINK + " " + key));
    pair.clients().noteDeleted(key);
    Eventually.holds(() ->
        require(!standby.findings().critical().isEmpty(), "status overlooks a skipped command"));
    standby.restartWith("rename-command UNLINK", SiteConfigs.RENAMED_UNLINK);
    var _ = new CopyVerdict(pair).followOrRepair();
  }

  private void drill() throws IOException, InterruptedException {
    pair.run("promote --yes");
    pair.clients().requireOn(List.of(standby.master()));
    standby.master().call("SET drill 1");
    pair.clients().write(source.master());
    standby.awaitHealthy();
    CommandResult result = pair.attempt("follow --discard --yes");
    if (result.status() != 0 && result.output().contains("--force")) {
      result = pair.attempt("follow --discard --force --yes");
    }
    SitePair.succeeded(result);
  }
}
