package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PartitionMark;
import io.sentinelha.core.engine.ServerSetting;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitorLink;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Ballot;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Bounds a split brain in a group without a level: the master refuses writes while the supervisors
 * that this one cannot reach could replace it by a replica that neither of the two reaches.
 *
 * <p>The only record is the {@link PartitionMark} on the server, so any supervisor lifts the guard,
 * whichever has set it. Setting needs evidence of a partition, and lifting evidence of its end. A
 * supervisor that has neither, as after its restart, changes nothing. A server is guarded once in
 * each partition, so that an operator can lift the guard with CONFIG SET.
 */
public record PartitionGuard(EngineContext ctx, MonitoredMaster master) {

  /** A peer's hellos may be this many periods apart, in a supervisor with many nodes. */
  private static final int HELLO_PERIODS = 2;

  /** Polls the master's INFO, on which the decisions follow, while one may be due. */
  public void run() {
    DataNode node = master.node();
    if (node.guardPoll.hasPartitionMark || isPartitioned()) {
      node.pollInfo(Timings.WATCH_POLL);
    }
  }

  /** Reads the settings if the guard may have to be set, or INFO shows that some guard is on. */
  void infoReceived(DataNode node, NodeInfo info) {
    if (node == master.node()) {
      master.guard().hasLiveReplica =
          info.replication().attached().all().stream()
              .filter(listed -> !info.replication().attached().silent().contains(listed))
              .anyMatch(
                  listed -> master.replica(master.topology.canonicalAddress(listed)).isPresent());
      master.guard().hasHadReplica |= master.guard().hasLiveReplica;
      if (master.guard().hasLiveReplica || !isPartitioned()) {
        master.guard().guardedRunId = Optional.empty();
      }
    } else {
      master.guard().hasHadReplica |= node.info().isLinked() && node.followsMaster();
    }
    boolean hasGuard = info.replication().attached().good() >= 0;
    if (!hasGuard) {
      observe(node, false);
    }
    if (applies(node) && (hasGuard || needsGuard(node)) && node.link.canSend(1)) {
      node.send(new LinkRequest.ReadConfig(PartitionMark.PATTERN));
    }
  }

  /** Sets or lifts the guard, given the settings that a node has reported. */
  public void read(DataNode node, PartitionMark found) {
    observe(node, found.isSet());
    if (!applies(node)) {
      return;
    }
    if (node == master.node() && found.isSet()) {
      master.guard().guardedRunId = Optional.of(node.info().runId()).filter(_ -> !mayLift(node));
    }
    List<ServerSetting> toSet = found.toSet();
    if (!toSet.isEmpty() && needsGuard(node)) {
      setMark(node, toSet);
    } else if (found.isSet() && mayLift(node)) {
      // A demotion or an operator may have saved the mark.
      node.send(new LinkRequest.SetConfig(found.toLift(), true));
    }
  }

  /**
   * Reads the mark back at once. If a peer lifted it before the next reading, this supervisor would
   * set it again and again.
   */
  private void setMark(DataNode node, List<ServerSetting> settings) {
    if (node.guardPoll.markedAt < node.info().receivedAt()) {
      node.guardPoll.markedAt = ctx.now;
      node.send(new LinkRequest.SetConfig(settings, false));
      node.send(new LinkRequest.ReadConfig(PartitionMark.PATTERN));
    }
  }

  private void observe(DataNode node, boolean hasMark) {
    if (hasMark != node.guardPoll.hasPartitionMark) {
      node.guardPoll.hasPartitionMark = hasMark;
      master.events.publish(
          hasMark ? EventName.PARTITION_GUARD : EventName.PARTITION_GUARD_LIFTED, node);
    }
  }

  /** An enforced guard overwrites the mark, on the master and at each promotion. */
  private boolean applies(DataNode node) {
    return !master.settings().enforcedGuard().isOn()
        && !node.occupant.isForeign()
        && !master.topology.isUnrelated(node);
  }

  private boolean needsGuard(DataNode node) {
    return node == master.node()
        && !node.info().isReplica()
        && !master.guard().hasLiveReplica
        && !master.guard().guardedRunId.equals(Optional.of(node.info().runId()))
        && isPartitioned();
  }

  private boolean isPartitioned() {
    return master.settings().writeSafety() == WriteSafety.UNSET
        && !master.settings().enforcedGuard().isOn()
        && master.isIdle()
        && master.mode.takesWrites()
        && master.replicas().stream().allMatch(replica -> isSilent(replica.link))
        && master.replicas().stream().anyMatch(replica -> replica.info().priority() != 0)
        // An operator may have promoted the last server, in order to end an outage.
        && (master.movedAt == EngineTime.NEVER || master.guard().hasHadReplica)
        && canOthersElect(peer -> !isSilent(peer.peer.link) || confirmsMaster(peer));
  }

  /**
   * Nothing is marked as down in tilt mode, which must not suspend the bound. A stall causes no
   * guard, since the replies that have waited arrive before the master's two answers.
   */
  private boolean isSilent(MonitorLink link) {
    return link.silence(ctx.now) > master.settings().downAfterMillis();
  }

  /** A former master keeps the guard until it is a replica, since clients may still use it. */
  private boolean mayLift(DataNode node) {
    if (master.settings().writeSafety() == WriteSafety.NONE || node.info().isReplica()) {
      return true;
    }
    // A supervisor that has lost its state cannot tell how many peers it misses.
    boolean knowsVoters = master.voters() > 1 || master.settings().quorum() == 1;
    return node == master.current()
        && (node != master.node()
            || master.guard().hasLiveReplica
            || master.replicas().stream().anyMatch(this::namesMaster)
            || (knowsVoters && !canOthersElect(this::confirmsMaster)));
  }

  /** Whether the voters other than this supervisor and these peers are enough for a failover. */
  private boolean canOthersElect(Predicate<PeerState> isReached) {
    long reached = master.countVoters(true, isReached);
    long former = master.countVoters(false, isReached.negate().and(this::hadLeft));
    // Supervisors that were replaced stay listed. One supervisor alone cannot tell that they were.
    boolean reachesRest = reached > 1 && reached >= votesNeeded(master.voters() - (int) former);
    return !reachesRest && master.voters() - reached >= votesNeeded(master.voters());
  }

  private int votesNeeded(int voters) {
    return Math.max(Ballot.majority(voters), master.settings().quorum());
  }

  /** Whether the peer's hellos ended while a replica, which carries them, still answered. */
  private boolean hadLeft(PeerState peer) {
    return master.replicas().stream()
        .anyMatch(r -> r.link.view().lastValidReply() > peer.silentSince() + helloValidMillis());
  }

  private long helloValidMillis() {
    return Math.max(
        master.settings().downAfterMillis(),
        HELLO_PERIODS * ctx.tuning.of(TunablePeriod.PUBLISH_PERIOD) + Timings.WATCH_POLL);
  }

  /**
   * Whether a recent hello shows that the peer knows no newer master. A reply to a ping does not:
   * when a partition heals, it arrives before the news of the failover.
   */
  private boolean confirmsMaster(PeerState peer) {
    return peer.lastHelloAt != EngineTime.NEVER
        && !peer.configEpoch.isAfter(master.configEpoch)
        && !ctx.isDue(peer.lastHelloAt + helloValidMillis());
  }

  /** Whether the replica has named the master since it was last down. */
  private boolean namesMaster(DataNode replica) {
    return !replica.isDown()
        && !isSilent(replica.link)
        && replica.link.isOpenSince(replica.info().receivedAt())
        && replica.info().receivedAt() >= replica.health.upSince
        && replica.isReplicaOfMaster();
  }
}
