package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.SwitchoverVote;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets the voters of a {@link Switchover} recover if its leader fails midway. The pause of writes
 * then expires, and writes that the old master accepts afterwards must not be discarded.
 *
 * <ul>
 *   <li>If no new master was announced, the leader may have saved one and would announce it after a
 *       restart. A voter re-elects the current master, which supersedes that address.
 *   <li>If the new master was announced but the old one was not demoted, a voter demotes it.
 * </ul>
 *
 * <p>A lossless group of bundled servers needs neither, since the old master cannot confirm writes.
 */
public record SwitchoverRecovery(EngineContext ctx, MonitoredMaster master) {

  /** This supervisor voted for the failover of a master that it sees as up. */
  void begin(String leader, Epoch epoch) {
    if (master.protocol().reliesOnPause()) {
      master.switchoverVote = Optional.of(new SwitchoverVote(leader, epoch, master.node().address));
    }
  }

  public void run() {
    if (master.switchoverVote.isEmpty()) {
      return;
    }
    SwitchoverVote vote = master.switchoverVote.get();
    boolean isOutdated =
        !master.votes.epoch().equals(vote.epoch())
            || master.configEpoch.isAfter(vote.epoch())
            || ctx.now > master.votedAt + Timings.SWITCH_FORGOTTEN;
    if (isOutdated) {
      master.switchoverVote = Optional.empty();
      return;
    }
    ctx.wakeAt(ctx.now + Timings.DECISION_POLL);
    if (!master.isIdle() || master.isDown()) {
      return;
    }
    if (master.configEpoch.equals(vote.epoch())) {
      finish(vote);
    } else if (isLeaderLost(vote)) {
      reelectMaster();
    }
  }

  /**
   * Triggers before the pause expires, staggered by id so that only one voter starts an election.
   */
  private boolean isLeaderLost(SwitchoverVote vote) {
    long before =
        master.peerStates().stream()
            .map(peerState -> peerState.peer.runId)
            .filter(id -> !id.equals(vote.leader()) && id.compareTo(ctx.myId) < 0)
            .count();
    long timeout = new WritePause(ctx, master).millis() / 2 + 2 * Timings.DECISION_POLL * before;
    return master
            .peerState(vote.leader())
            .map(peerState -> peerState.peer.link)
            .filter(link -> link.isSilent() && link.silence(ctx.now) > timeout)
            .isPresent()
        && ctx.now - master.votedAt > timeout;
  }

  private void reelectMaster() {
    DataNode node = master.node();
    if (!node.hasInfoSince(Timings.DECISION_POLL)) {
      node.scheduleInfo(); // The leader may have got further than it announced.
    } else if (node.role.reported == Role.PRIMARY && ctx.mayLead()) {
      new MasterReelection(ctx, master).start();
    }
  }

  private void finish(SwitchoverVote vote) {
    Optional<DataNode> found = master.replica(vote.from());
    if (found.isEmpty() || found.get().isDown() || isDemoted(found.get())) {
      master.switchoverVote = Optional.empty();
      return;
    }
    DataNode former = found.get();
    long due = master.movedAt + Timings.DEMOTED;
    if (ctx.now < due) {
      return;
    }
    if (former.info().receivedAt() < due || master.node().info().receivedAt() < due) {
      Stream.of(former, master.node())
          .filter(n -> n.info().receivedAt() < due)
          .forEach(DataNode::scheduleInfo);
    } else if (master.node().role.reported == Role.PRIMARY && former.link.canSend(1)) {
      master.switchoverVote = Optional.empty();
      if (new RoleCommands(ctx, master).replicaOf(former, master.node())) {
        master.events.publish(EventName.CONVERT_TO_SLAVE, former);
      }
    }
  }

  private boolean isDemoted(DataNode former) {
    return former.info().receivedAt() > master.movedAt && former.role.reported == Role.REPLICA;
  }
}
