package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.ReplicaOfProtocol;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.SelectionStrategy;
import io.sentinelha.core.engine.model.StockRemoval;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.stock.Facts;
import io.sentinelha.quorum.stock.ServerSet;
import io.sentinelha.quorum.stock.Successor;
import java.util.Optional;
import java.util.stream.Stream;

/** Lossless failover on unmodified Redis and Valkey servers. */
public final class StockProtocol extends ReplicaOfProtocol {

  public StockProtocol(EngineContext ctx, MonitoredMaster master) {
    super(ctx, master);
  }

  @Override
  public void maintain() {
    new Reelection(ctx, master).maintain();
  }

  @Override
  public void helloReceived(String sender, Endpoint named, Epoch config) {
    new MasterTrust(ctx, master).helloReceived(sender, named, config);
  }

  @Override
  public void peerKeptMaster() {
    if (master.node().isFenced() || (master.isDown() && !master.answers())) {
      // The leader has newer facts, and the old ones must not start another election.
      master.stay();
    }
    master.stock.reelected(master.topology, ctx.now);
  }

  @Override
  public Optional<String> removeReplica(long requestId, Removal removal, Endpoint address) {
    if (!master.topology.has(address)) {
      return super.removeReplica(requestId, removal, address);
    }
    master.requests.stockRemoval =
        Optional.of(new StockRemoval(requestId, removal, address, ctx.now, Optional.empty()));
    return Optional.empty();
  }

  @Override
  public boolean allowsStandby() {
    return false;
  }

  @Override
  public boolean isMasterInDoubt() {
    return new Witnesses(master).isMasterInDoubt();
  }

  /** A supervisor that was down must first ask its peers for the saved run ID. */
  @Override
  public boolean mayTakeMasterForRestarted() {
    DataNode node = master.node();
    return node.witness.hasRestarted()
        || (master.hasMajority(peer -> peer.summary.last().isPresent())
            && !master.stock.memory().witnesses().contains(node.info().runId()));
  }

  @Override
  public boolean expectsPromotion() {
    return master.isIdle()
        && !new MasterTrust(ctx, master).isLeader()
        && !master.votes.epoch().isAfter(master.configEpoch)
        && master.stock.awaitsMaster()
        && !ctx.isDue(
            master.stock.configuredAt() + new LeaderPace(ctx, master).atLeast(Timings.ROLE_SEEN));
  }

  @Override
  public boolean awaitsCopy() {
    return new CopyStep(ctx, master).isUnderWay();
  }

  @Override
  public Optional<StockView> stockView() {
    Verdicts verdicts = new Verdicts(ctx, master);
    InSyncReplicas replicas = new InSyncReplicas(ctx, master);
    ServerSet members = new ReplicaSets(ctx, master).forFailover();
    Stream<DataNode> inSync =
        replicas.isMasterWorking()
            ? Stream.concat(Stream.of(master.current()), replicas.all().stream())
            : Stream.empty();
    Optional<Facts> facts =
        master.isDown() && master.current() == master.node()
            ? Optional.of(new Forecast(ctx, master).facts())
            : Optional.empty();
    return Optional.of(
        new StockView(
            verdicts.addresses(members.members()),
            members.confirmations(),
            verdicts.addresses(inSync.map(ReplicaSets::name).filter(members::contains).toList()),
            new PeerReports(master).mayBeCertain(),
            replicas.whyMembersStay(),
            facts.flatMap(now -> verdicts.waitOf(new Successor(now).decide(), now)),
            master.stock.memory(),
            FileRepair.untrustedFiles(ctx, master)));
  }

  /** A proof decides, and the fences must not wait. */
  @Override
  public boolean delaysForDoubtfulData() {
    return false;
  }

  /** The group takes no write while a leader that has given up leaves it fenced. */
  @Override
  public long voterTimeout() {
    long timeout = leaderTimeout();
    return new LeaderPace(ctx, master)
        .atLeast(Math.min(timeout, 2 * master.electionTimer.viewChangeMillis(timeout)));
  }

  @Override
  public boolean attemptsStopWrites() {
    return true;
  }

  @Override
  public SelectionStrategy strategy() {
    return new StockSelectionStrategy(ctx, master);
  }

  @Override
  public boolean isReadyToTakeOver(DataNode replica) {
    return !replica.file.awaitsRewrite()
        && new ReplicaSets(ctx, master).confirming().contains(ReplicaSets.name(replica));
  }

  /** If there are other servers, only a proof can allow a promotion. */
  @Override
  public boolean mayRestoreMaster() {
    return master.replicas().isEmpty();
  }

  @Override
  public boolean choiceOutlastsConnection() {
    return false;
  }

  @Override
  public boolean beginCommit(AwaitingPromotion stage) {
    new CommitStage(ctx, master).begin(stage);
    return true;
  }

  @Override
  public boolean needsAnotherElection(Reconfiguring stage) {
    return stage.promoted().isDown()
        || !stage.promoted().countsAsMaster()
        || (stage.formerDemoted() && new Reelection(ctx, master).isAnyLeftBehind(stage.since()));
  }

  @Override
  public boolean writesAwaitReplicas() {
    return true;
  }

  @Override
  public boolean onlyLeaderAssignsRoles() {
    return true;
  }

  @Override
  public boolean mayAttach(DataNode node) {
    return master.failover() instanceof Failover.Announced stage
        && new CommitStage(ctx, master).check(stage).mayAssignRole(node);
  }
}
