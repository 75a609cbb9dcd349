package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Candidacy;
import io.sentinelha.core.engine.failover.EpochTie;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.MasterReelection;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.FencingServers;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.RetryBackoff;
import io.sentinelha.core.engine.model.ServerFence;
import io.sentinelha.quorum.stock.Commit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a working master in a new epoch, to attach servers to it, to resync one, or to change the
 * replica set. Only an elected leader may attach a server, because its fence may belong to a
 * failover that this supervisor has missed.
 */
record Reelection(EngineContext ctx, MonitoredMaster master) {

  /** A working leader has reconfigured a server by then. */
  private static final long LEFT_BEHIND_MILLIS = 900;

  /** Between failovers, starts that election when it is needed. */
  void maintain() {
    if (!master.isIdle() || master.isDown()) {
      return;
    }
    RetryBackoff retry = master.stock.changeRetry;
    boolean changesSet =
        new ReplicaSetProposals(ctx, master).needsElection()
            || new Resync(ctx, master).candidate().isPresent();
    boolean isChangeDue =
        changesSet && retry.isDue(ctx.now) && ctx.isDue(changedAt() + leftBehindMillis());
    if (!changesSet && ctx.now > changedAt() + 2 * Timings.UNATTENDED_SWITCH) {
      retry.reset();
    }
    if (!(isChangeDue || isAnyLeftBehind(changedAt()) || new EpochTie(ctx, master).exists())) {
      master.electionTimer.cancel();
    } else if (new InSyncReplicas(ctx, master).isMasterWorking()
        && new Candidacy(ctx, master).isDue(0)) {
      if (isChangeDue) {
        retry.sent(ctx.now);
      }
      new MasterReelection(ctx, master).start();
    }
  }

  /** Whether the attempt keeps a master that works, as it may on an operator's word. */
  boolean isFor(FencingServers stage) {
    return stage.isReelection()
        || (stage.reason().keep().equals(Optional.of(master.node().address))
            && !master.isDown()
            && master.node().countsAsMaster()
            && master.node().fence.step() == ServerFence.Step.NONE);
  }

  /** The elected leader fences the servers that name another master, and then commits. */
  void run(FencingServers stage) {
    DataNode node = master.node();
    FenceStage fenceStage = new FenceStage(ctx, master);
    if (master.isDown()) {
      new FailoverAbort(ctx, master)
          .abort(EventName.ABORT_MASTER_TIMEOUT, "the master went down during its re-election");
      master.electionTimer.blocked();
      ctx.wakeAt(ctx.now);
      return;
    }
    if (!fenceStage.hasReports(stage)) {
      return;
    }
    boolean isCertain =
        stage.reason().keep().isPresent()
            || master.replicas().isEmpty()
            || new PeerReports(master).isCertain();
    boolean isRead = node.infoNotBefore() > stage.since() && node.link.isOpen();
    if (Commit.mayKeepMaster(isCertain, isRead && node.countsAsMaster())) {
      Fences fences = new Fences(ctx, master);
      List<DataNode> misled =
          Stream.concat(
                  new CommitStage(ctx, master).astray(),
                  new Resync(ctx, master).candidate().stream())
              .filter(n -> n.info().isReplica() && fences.isUnfenced(n))
              .toList();
      misled.forEach(fences::fence);
      if (misled.stream().noneMatch(fences::isAwaited) || fenceStage.isLate(stage)) {
        new CommitStage(ctx, master).begin(stage, node);
      }
    } else if (!isRead) {
      node.pollInfo(Timings.FASTEST_POLL);
    } else if (!master.awaitsPeer(peer -> !peer.summary.isPending())) {
      doubtMaster();
    }
  }

  /**
   * The master may have been replaced, so no server may copy it. Unless the supervisors will soon
   * vouch for it, its fence starts a failover, which compares the servers.
   */
  private void doubtMaster() {
    LastInfo info = master.node().info();
    Fences fences = new Fences(ctx, master);
    boolean confirmsWrites = !info.attached().isEmpty() && info.replicas().good() != 0;
    if (!new PeerReports(master).mayBeCertain()
        && !new MasterTrust(ctx, master).willBeEvident()
        && (!confirmsWrites
            || new Forecast(ctx, master).isProven(fences.answering(), List.of(master.node())))) {
      fences.fence(master.node());
    }
    new FailoverAbort(ctx, master)
        .abort(
            EventName.ABORT_UNSAFE,
            "too few supervisors have kept their state to rule out that the master was replaced");
  }

  /**
   * @param since from when a leader could have attached the servers
   */
  boolean isAnyLeftBehind(long since) {
    return new CommitStage(ctx, master)
        .astray()
        .anyMatch(node ->
            node.roleRetry.isDue(ctx.now)
                && node.info().receivedAt()
                    > Math.max(
                            node.role.followsSince,
                            Math.max(since, node.task.reconfigurationSentAt))
                        + leftBehindMillis());
  }

  private long leftBehindMillis() {
    return new LeaderPace(ctx, master).atLeast(LEFT_BEHIND_MILLIS);
  }

  private long changedAt() {
    return Math.max(Math.max(master.movedAt, master.stock.reelectedAt()), master.votedAt);
  }
}
