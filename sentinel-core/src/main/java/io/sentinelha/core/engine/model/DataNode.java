package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DataOrder;
import io.sentinelha.core.engine.Effect.Audience;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A master or a replica as this supervisor knows it. The state is held in immutable records, which
 * only this package replaces.
 */
public final class DataNode {

  /** When the node's min-replicas settings were last read and last corrected. */
  public record GuardPoll(long readAt, long fixedAt, boolean inFlight) {}

  /** INFO requests: when the last one was sent, and how many are unanswered. */
  private record InfoPoll(long sentAt, int pending) {}

  /** The CLIENT PAUSE of a stale master: when it expires, and since when it is confirmed. */
  private record WritePause(long until, long confirmedAt) {}

  private static final long REFUSED_HELLO_MILLIS = 500;

  /** A replica's INFO is used for three periods, and compared with a sample before it. */
  private static final long LOGGED_INFO_PERIODS = 4;

  final GroupHandle group;
  public final Endpoint address;
  public final MonitorLink link;
  public final HelloSchedule hello = new HelloSchedule();

  /** The offset that a restarted replica must reach. */
  public final ReplicaRecovery recovery = new ReplicaRecovery();

  /** Paces the commands that correct a wrong role. */
  public final RetryBackoff roleRetry = new RetryBackoff();

  /** What a restarted master had before. */
  public final RestartTracker restartTracker = new RestartTracker();

  private LastInfo info = LastInfo.NONE;

  /** No decision depends on it, so a checkpoint omits it. */
  private transient @Nullable String infoText;

  private OffsetLog offsets = OffsetLog.EMPTY;
  private WriteProgress writes = WriteProgress.NONE;

  /** Whether the node has not been seen replicating from the master since the last failover. */
  private boolean awaitsRepointing;

  Affiliation affiliation = Affiliation.UNKNOWN;

  /** Whether it may have been the group's master, with writes and a replication ID of its own. */
  boolean hasBeenMaster;

  /** Whether it holds data of the group that the master has never received. */
  boolean holdsOnlyCopy;

  /**
   * When this supervisor last sent the pause of a planned failover, until it lifts that; otherwise
   * {@link EngineTime#NEVER}. The pause expires on the server if this supervisor fails.
   */
  public long drainedAt = EngineTime.NEVER;

  private Optional<LeftAlone> leftAlone = Optional.empty();
  private NodeHealth health = NodeHealth.UNKNOWN;
  private ObservedRole role;
  private NodeTask task = NodeTask.NONE;
  private InfoPoll infoPoll = new InfoPoll(EngineTime.NEVER, 0);
  private GuardPoll guardPoll = new GuardPoll(EngineTime.NEVER, EngineTime.NEVER, false);
  private WritePause writePause = new WritePause(EngineTime.NEVER, EngineTime.NEVER);

  DataNode(GroupHandle group, Endpoint address, Role assumed, LinkId link, long now) {
    this.group = group;
    this.address = address;
    this.link = new MonitorLink(link, Audience.DATA_NODE, now);
    this.hasBeenMaster = assumed == Role.PRIMARY;
    this.role = new ObservedRole(assumed, now, false, now, false, false);
  }

  public LastInfo info() {
    return info;
  }

  public NodeData data() {
    return info.data();
  }

  /** Whether clients that missed a failover may take it for the master. */
  public boolean mayBeFormerMaster() {
    return hasBeenMaster || !affiliation.isNew();
  }

  /**
   * Whether a sync from the other node would erase the last copy of the group's data. That is
   * remembered, since the other's new keys soon hide that it started empty.
   */
  public boolean holdsOnlyCopyFor(DataNode other) {
    // A master that has never been promoted may have deleted those keys itself.
    boolean wasPromotedEmpty =
        (other.data().hasForked() || other.data().wasEmptied()) && hasKeysUnlike(other);
    boolean isReplacedByUnrelated =
        other.affiliation == Affiliation.UNRELATED
            && data().hasKeys()
            && !data().sharesIdWith(other.data());
    return (holdsOnlyCopy && !other.holdsOnlyCopy) || wasPromotedEmpty || isReplacedByUnrelated;
  }

  /**
   * As {@link #holdsOnlyCopyFor}, when the other node becomes the master. The keys that it has
   * taken since its promotion do not count, because news of a failover may come late.
   */
  boolean holdsOnlyCopyAfterSwitchTo(DataNode next) {
    // It may have synchronized since it was seen empty; it then took over a replication ID.
    boolean hasNeverSynced =
        next.data().wasEmptied()
            && next.info.history().stream().noneMatch(own -> data().hasId(own.previousId()));
    return holdsOnlyCopyFor(next)
        || (hasNeverSynced && data().hasKeys() && !data().sharesIdWith(next.data()));
  }

  /** Whether it has keys that the other node, which started empty, has never received. */
  public boolean hasKeysUnlike(DataNode other) {
    return DataOrder.of(other.data(), data()) == DataOrder.EMPTY;
  }

  /** Why the supervisors leave it alone, as last published. */
  public Optional<LeftAlone> leftAlone() {
    return leftAlone;
  }

  /** Returns whether this is a new reason to leave it alone. */
  public boolean leaveAlone(Optional<LeftAlone> reason) {
    boolean isNew = reason.isPresent() && !reason.equals(leftAlone);
    leftAlone = reason;
    return isNew;
  }

  public String infoText() {
    return infoText == null ? "" : infoText;
  }

  public OffsetLog offsets() {
    return offsets;
  }

  /** Logs the offset in the master's last INFO, dated by the request: the reply may be late. */
  public void logOffset(long infoPeriod, PrimarySettings settings) {
    long keptMillis = settings.priorityMaxLagMillis() + LOGGED_INFO_PERIODS * infoPeriod;
    if (infoRequestedAt() != EngineTime.NEVER) {
      info.history().ifPresent(own -> offsets = offsets.with(own, infoRequestedAt(), keptMillis));
    }
  }

  public WriteProgress writes() {
    return writes;
  }

  public NodeHealth health() {
    return health;
  }

  public ObservedRole role() {
    return role;
  }

  public NodeTask task() {
    return task;
  }

  public GuardPoll guardPoll() {
    return guardPoll;
  }

  public boolean isDown() {
    return health.downSince() != EngineTime.NEVER;
  }

  public boolean isReachable() {
    return !isDown() && link.isOpen();
  }

  /** Whether another address leads to the same process. */
  public boolean isAliasOf(DataNode other) {
    return other != this
        && !connectedRunId().isEmpty()
        && connectedRunId().equals(other.connectedRunId());
  }

  /** The run ID of the process at this address; empty while that is unknown. */
  public String connectedRunId() {
    return link.isOpen() ? info.runId() : "";
  }

  public void wentDown(long now) {
    health = health.down(now);
  }

  public void cameUp(long now) {
    health = health.up(now);
  }

  /** Starts the timer of master-reboot-down-after-period; {@link EngineTime#NEVER} stops it. */
  public void restartedAt(long moment) {
    health = health.withRestartedAt(moment);
  }

  public void scriptKillSent() {
    health = health.withScriptKillSent();
  }

  /** Whether the node was not down at any time in the last {@code period}. */
  public boolean noDownFor(long now, long period) {
    return EngineTime.passed(now, health.lastDownAt(), period);
  }

  /** Whether the last INFO arrived at most {@code age} ago. */
  public boolean hasInfoSince(long now, long age) {
    return info.receivedAt() != EngineTime.NEVER && now - info.receivedAt() <= age;
  }

  /** Asks for INFO when the last request is older than the period. */
  public void pollInfo(EngineContext ctx, long period, PrimarySettings settings) {
    if (isInfoPending() || !link.canSend(1)) {
      return;
    }
    if (infoPoll.sentAt == EngineTime.NEVER || ctx.isDue(infoPoll.sentAt + period)) {
      requestInfo(ctx, settings);
    }
  }

  /** Sends INFO now, even if an earlier request is unanswered. */
  public void requestInfo(EngineContext ctx, PrimarySettings settings) {
    infoPoll = new InfoPoll(ctx.now, infoPoll.pending + 1);
    link.send(ctx, new LinkRequest.Info(), settings.renamedCommands());
  }

  /** When the last INFO was requested; {@link EngineTime#NEVER} if a newer one is wanted. */
  public long infoRequestedAt() {
    return isInfoPending() ? EngineTime.NEVER : infoPoll.sentAt;
  }

  /** Makes the next INFO request due at once. */
  public void scheduleInfo() {
    infoPoll = new InfoPoll(EngineTime.NEVER, infoPoll.pending);
  }

  public void infoAnswered() {
    infoPoll = new InfoPoll(infoPoll.sentAt, Math.max(0, infoPoll.pending - 1));
  }

  /** Whether the last INFO may be older than the last command sent to the node. */
  public boolean isInfoPending() {
    return infoPoll.pending > 0;
  }

  public void guardRequested(long now) {
    guardPoll = new GuardPoll(now, guardPoll.fixedAt, true);
  }

  public void guardAnswered() {
    guardPoll = new GuardPoll(guardPoll.readAt, guardPoll.fixedAt, false);
  }

  /** The settings were corrected, so they are read again at once. */
  public void guardFixed(long now) {
    guardPoll = new GuardPoll(EngineTime.NEVER, now, guardPoll.inFlight);
  }

  /**
   * Until when writes are paused because the node is a stale master; may be {@link
   * EngineTime#NEVER}.
   */
  public long pausedUntil() {
    return writePause.until;
  }

  /** Whether it was sent the pause of a planned failover. */
  public boolean isDrained() {
    return drainedAt != EngineTime.NEVER;
  }

  public void pauseUntil(long moment) {
    writePause = new WritePause(moment, writePause.confirmedAt);
  }

  /** The node replied to CLIENT PAUSE. */
  public void writesPaused(Optional<String> error, long now) {
    if (error.isPresent() || writePause.until <= now) {
      writePause = new WritePause(writePause.until, EngineTime.NEVER);
    } else if (writePause.confirmedAt == EngineTime.NEVER) {
      writePause = new WritePause(writePause.until, now);
    }
  }

  /** Whether the node was paused as a stale master when it produced its last INFO. */
  public boolean wasPausedAtLastInfo() {
    return writePause.confirmedAt != EngineTime.NEVER
        && writePause.until > info.receivedAt()
        && infoRequestedAt() >= writePause.confirmedAt;
  }

  /** Returns when the next hello is due. */
  public long helloAnswered(EngineContext ctx, boolean accepted, long period) {
    // A node that refuses is retried soon: it may be loading, or its ACL may be fixed any moment.
    return hello.answered(ctx, accepted ? period : Math.min(period, REFUSED_HELLO_MILLIS));
  }

  void apply(LastInfo updated, NodeInfo reply) {
    LastInfo before = info;
    info = updated;
    infoText = reply.text();
    writes = writes.updatedBy(before, info, reply.changes(), infoRequestedAt());
    if (!info.runId().equals(before.runId())) {
      task = task.withPromotion(task.beingPromoted(), false);
      affiliation = before.runId().isEmpty() ? affiliation : affiliation.afterRestart();
    }
    if (!info.replicatesFrom().equals(before.replicatesFrom())) {
      followsSince(info.receivedAt());
    }
    if (followsMaster()) {
      role =
          role.withHistory(role.wasMaster(), role.hasReplicated() || reply.linkUp().orElse(false));
    }
    if (followsMaster() && reply.role().equals(Optional.of(Role.REPLICA))) {
      awaitsRepointing = false;
    }
  }

  /** Whether this replica has left the master, though no failover explains that. */
  boolean hasLeftMaster() {
    return !isMaster()
        && !awaitsRepointing
        && !task.beingPromoted()
        && task.reconfiguration() == NodeTask.Reconfiguration.NONE
        && info.receivedAt() != EngineTime.NEVER
        && (role.reported() == Role.PRIMARY || !followsMaster());
  }

  public boolean awaitsRepointing() {
    return awaitsRepointing;
  }

  void masterMoved() {
    awaitsRepointing = true;
  }

  /**
   * Whether this is a former master whose pending FAILOVER blocks PUBLISH. The current master gets
   * its hellos regardless: if it stays blocked, that is how it is marked as down.
   */
  public boolean blocksHellos() {
    return info.isFailingOver() && !isMaster();
  }

  /** Whether the node reports the replica role and names the group's master. */
  public boolean isReplicaOfMaster() {
    return role.reported() == Role.REPLICA && followsMaster();
  }

  public boolean followsMaster() {
    return info.replicatesFrom().equals(Optional.of(group.master));
  }

  /** Whether it is the group's master by the configuration, whatever it reports. */
  boolean isMaster() {
    return address.equals(group.master);
  }

  /** The node reports a different role; {@code returned} if in its first reply after an outage. */
  public void changedRole(Role reported, boolean returned, long now) {
    role = role.changed(reported, returned, now);
    if (!isMaster()) {
      followsSince(now);
    }
  }

  /** The group's master has reported the master role. */
  public void confirmedAsMaster() {
    role = role.withHistory(true, role.hasReplicated());
  }

  /** Assumes a role until the node reports one. */
  void assume(Role assumed, long now) {
    role = role.assumed(assumed, now);
    hasBeenMaster |= assumed == Role.PRIMARY;
  }

  void followsSince(long now) {
    role = role.withFollowsSince(now);
  }

  public void reconfigure(NodeTask.Reconfiguration stage, long now) {
    task = task.withReconfiguration(stage, now);
  }

  public void beingPromoted(boolean isChosen) {
    task = task.withPromotion(isChosen, task.refusedPromotion());
    hasBeenMaster |= isChosen;
  }

  /** A request of the lossless protocol was sent. */
  public void asked(long now) {
    task = task.withAskedAt(now);
  }

  public void refusedPromotion() {
    task = task.withPromotion(task.beingPromoted(), true);
  }

  public void pointedAt(Optional<Endpoint> master) {
    task = task.withPointedAt(master);
  }

  /** Requests on the previous connection will not be answered. */
  public void connectionRenewed() {
    infoPoll = new InfoPoll(EngineTime.NEVER, 0);
    guardPoll = new GuardPoll(EngineTime.NEVER, guardPoll.fixedAt, false);
    pointedAt(Optional.empty());
    hello.connectionRenewed();
  }

  /** Drops the state that referred to the previous master. */
  void clearTasks(long now) {
    info = info.afterSwitch();
    health = health.afterSwitch(now);

    task = NodeTask.NONE.withPointedAt(task.replicaOfTarget());
    leftAlone = Optional.empty();
    roleRetry.reset();
    restartTracker.reset();
    scheduleInfo();
  }
}
