package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.FileSettings;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.stock.Decision;
import io.sentinelha.quorum.stock.Obstacle;
import io.sentinelha.quorum.stock.Successor;
import java.util.List;
import java.util.Optional;

/**
 * Makes a server's append-only file complete if the server does not, and keeps the settings that it
 * needs. It acts only on settings that it has just read, so that it turns on no file that an
 * operator has turned off.
 */
record FileRepair(EngineContext ctx, MonitoredMaster master, DataNode node) {

  static List<StockView.UntrustedFile> untrustedFiles(EngineContext ctx, MonitoredMaster master) {
    return master.nodes().stream()
        .filter(DataNode::isReachable)
        .flatMap(node ->
            node.file.refusedCommand().stream()
                .map(command -> new StockView.UntrustedFile(ctx.announced(node.address), command)))
        .toList();
  }

  void infoReceived() {
    long askedAt = node.file.askedAt;
    if (node.file.corrections().isEmpty() && !node.file.isFailing() && repair().isEmpty()) {
      node.file.retry.reset();
    }
    if (!node.info().isLoading()
        && node.link.canSend(1)
        && (askedAt == EngineTime.NEVER
            || ctx.now >= askedAt + ctx.tuning.of(TunablePeriod.INFO_PERIOD)
            || (repair().isPresent() && node.file.retry.isDue(ctx.now)))) {
      FileSettingsQuery.send(node, ctx.now);
    }
  }

  void settingsRead(Optional<FileSettings> found) {
    node.file.settingsRead(found);
    master.scheduleEvaluation();
    if (!node.file.retry.isDue(ctx.now) || master.topology.isUnrelated(node)) {
      return;
    }
    if (!node.file.corrections().isEmpty()) {
      node.file.retry.sent(ctx.now);
      node.send(new LinkRequest.SetConfig(node.file.corrections(), true));
      node.file.corrections().forEach(to -> publish(to.name() + " " + to.value()));
      FileSettingsQuery.send(node, ctx.now);
    }
    repair()
        .ifPresent(request -> {
          node.file.retry.sent(ctx.now);
          node.send(request);
          node.requestInfo();
          publish(request.isRestart() ? "restart" : "rewrite");
        });
  }

  /** A replica that is neither linked nor fenced may be about to sync, which starts over. */
  private Optional<LinkRequest.RewriteFile> repair() {
    boolean isLinked = node.info().isLinked();
    boolean isNeeded =
        switch (node.file.defect()) {
          case NONE, OUTDATED -> false;
          case STOPPED -> isLinked || (node.isFenced() && doesGroupAwaitFile());
          case GAP ->
              (isLinked || node.isFenced() || !node.info().isReplica())
                  && !node.data().stats().aof().isRewriting();
        };
    return Optional.of(new LinkRequest.RewriteFile(!node.data().stats().isAppendOnly()))
        .filter(any -> isNeeded);
  }

  /** A restart of the file closes the leader's connection, which would delay another promotion. */
  private boolean doesGroupAwaitFile() {
    return new Successor(new Forecast(ctx, master).facts()).decide() instanceof Decision.Wait wait
        && wait.obstacle() == Obstacle.FILE_REWRITE;
  }

  private void publish(String what) {
    master.events.publish(EventName.AOF_FIX, node, " " + what);
  }
}
