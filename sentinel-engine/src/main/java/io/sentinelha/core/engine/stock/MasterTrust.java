package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.Votes;
import io.sentinelha.quorum.stock.Vouching;
import java.util.List;
import java.util.Optional;

/** Applies the rules of {@link Vouching} to this supervisor. */
record MasterTrust(EngineContext ctx, MonitoredMaster master) {

  private static final int REMEMBERED_EPOCHS = 1_000;

  void run() {
    if (!master.settings().isLossless()) {
      prepareConversion();
      return;
    }
    master.stock.voted(
        master.votes,
        Math.max(master.configEpoch.value(), master.votes.epoch().value() - REMEMBERED_EPOCHS));
    if (!master.stock.memory().vouches() && Fencing.hasStockServers(master)) {
      vouch(proposal().isPresent() || isEvident());
    }
  }

  /** At a lower level, a failover is not committed, so only a working master is trusted. */
  private void prepareConversion() {
    master.stock.doubted(ctx.now);
    vouch(
        master.isIdle()
            && !master.isDown()
            && !master.replicas().stream().allMatch(DataNode::isReachable)
            && Vouching.beforeConversion(
                master.stock.memory().vouches(),
                followers().stream().filter(DataNode::isReachable).count(),
                new ReplicaSets(ctx, master).known()));
  }

  /** A summary can arrive before the hello with its configuration, and from any supervisor. */
  void summaryReceived(GroupSummary summary) {
    leaderOf(summary).ifPresent(by -> master.stock.proposed(summary, by));
  }

  /** A peer's memory of the present configuration, if this supervisor has voted for its leader. */
  Optional<StockMemory> proposal() {
    return master
        .stock
        .proposal()
        .filter(new PeerReports(master)::namesMaster)
        .filter(summary ->
            leaderOf(summary).filter(by -> by.epoch() == master.configEpoch.value()).isPresent())
        .map(GroupSummary::memory);
  }

  private static Optional<StockMemory.Leader> leaderOf(GroupSummary summary) {
    return summary
        .sender()
        .flatMap(
            sender -> summary.memory().leader().filter(by -> by.epoch() == sender.configEpoch()));
  }

  /** Whether this supervisor has made the present configuration. */
  boolean isLeader() {
    return master
        .stock
        .memory()
        .leader()
        .equals(Optional.of(new StockMemory.Leader(master.configEpoch.value(), ctx.myId)));
  }

  /** Whether enough replicas follow the master that all supervisors will soon vouch for it. */
  boolean willBeEvident() {
    LastInfo info = master.node().info();
    int following =
        Math.max(
            info.replicas().synchronizing().size(),
            info.replicas().good() == 0 ? 0 : info.attached().size());
    return Vouching.isEvident(following, new ReplicaSets(ctx, master).known());
  }

  private boolean isEvident() {
    DataNode node = master.current();
    if (node.info().isReplica() || !node.isReachable()) {
      return false;
    }
    List<DataNode> followers = followers();
    long caughtUp = followers.stream().filter(n -> isRead(n) && n.witness.hasCaughtUp()).count();
    if (isRead(node) && Vouching.isEvident(caughtUp, new ReplicaSets(ctx, master).known())) {
      return true;
    }
    followers.forEach(
        n -> n.pollInfo(n.witness.hasCaughtUp() ? Timings.WATCH_POLL : Timings.DECISION_POLL));
    return false;
  }

  private List<DataNode> followers() {
    return master.nodes().stream()
        .filter(n -> n.info().isLinked() && n.data().hasIdOf(master.current().data()))
        .toList();
  }

  private boolean isRead(DataNode node) {
    return node.infoRequestedAt() >= master.stock.doubtedAt();
  }

  /** Runs before a peer's configuration is adopted. */
  void helloReceived(String sender, Endpoint named, Epoch config) {
    boolean isSame = named.equals(master.address());
    Optional<PeerState> peer = master.peerState(sender);
    // After a loss of state, a supervisor that was never known may have another past.
    boolean isRival =
        peer.isEmpty() && config.isAfter(Epoch.ZERO) && config.equals(master.configEpoch);
    if (!config.isAfter(master.configEpoch) && !isRival) {
      return;
    }
    // A leader at another level proposes its master only by this hello.
    boolean wasProposed =
        peer.filter(p -> p.summary.keepsNoReplicaSet()).isPresent()
            && master.votes.equals(new Votes(config, Optional.of(sender)))
            && Fencing.hasStockServers(master);
    if (Vouching.afterAdoption(master.stock.memory().vouches(), isSame, wasProposed)) {
      vouch(true);
    } else {
      doubt();
    }
  }

  void doubt() {
    vouch(false);
    master.stock.doubted(ctx.now);
  }

  void vouch(boolean vouches) {
    master.remember(master.stock.memory().vouching(vouches));
  }
}
