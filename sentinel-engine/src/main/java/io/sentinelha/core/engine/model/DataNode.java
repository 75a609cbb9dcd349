package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DataOrder;
import io.sentinelha.core.engine.Effect.Audience;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A master or a replica as this supervisor knows it. */
public final class DataNode {

  /** A replica's INFO is used for three periods, and compared with a sample before it. */
  private static final long LOGGED_INFO_PERIODS = 4;

  private final EngineContext ctx;
  final GroupHandle group;
  public final Endpoint address;
  public final MonitorLink link;
  public final ObservedRole role;
  public final NodeHealth health = new NodeHealth();
  public final NodeTask task = new NodeTask();
  public final WitnessState witness = new WitnessState();
  public final ServerFence fence = new ServerFence();
  public final FileState file = new FileState();
  public final SkipCounter skips = new SkipCounter();
  public final NodeCopy copy = new NodeCopy();
  public final GuardPoll guardPoll = new GuardPoll();
  public final SyncDelayPoll syncDelay = new SyncDelayPoll();
  public final StaleMasterPause pause = new StaleMasterPause();
  public final HelloSchedule hello = new HelloSchedule();

  /** Paces the commands that correct a wrong role. */
  public final RetryBackoff roleRetry = new RetryBackoff();

  /** What a restarted master had before. */
  public final RestartTracker restartTracker = new RestartTracker();

  /** Other addresses of this process, by which replicas and peers may know it. */
  final Set<Endpoint> aliases = new LinkedHashSet<>();

  /** The address under which a master last listed it as a replica. */
  public Optional<Endpoint> listedAs = Optional.empty();

  /** Present while the node replicates from the link. It then counts as a master. */
  public Optional<StandbyView.Feed> feed = Optional.empty();

  /** Whose process answers at its address. */
  public Occupant occupant = Occupant.NONE;

  private LastInfo info = LastInfo.NONE;

  private OffsetLog offsets = OffsetLog.EMPTY;
  private WriteProgress writes = WriteProgress.NONE;

  /** Whether the node has not been seen replicating from the master since the last failover. */
  private boolean awaitsRepointing;

  private Provenance provenance = Provenance.NONE;

  /** The run ID of the last process that had no keys, or had just started without any. */
  private Optional<String> emptyProcess = Optional.empty();

  /** The replicas that were attached to it while it was a member. They outlive its restart. */
  List<Endpoint> ownReplicas = List.of();

  /**
   * When SENTINEL RESET asked to forget it, if a failover may still need it; otherwise {@link
   * EngineTime#NEVER}.
   */
  long releasedAt = EngineTime.NEVER;

  /**
   * When this supervisor last sent the pause of a planned failover, until it lifts that; otherwise
   * {@link EngineTime#NEVER}. The pause expires on the server if this supervisor fails.
   */
  public long drainedAt = EngineTime.NEVER;

  private Optional<LeftAlone> leftAlone = Optional.empty();
  private long infoSentAt = EngineTime.NEVER;
  private int pendingInfos;
  private final NodeClock clock = new NodeClock();

  /** No unanswered INFO was requested before this time. */
  private long infosPendingSince = EngineTime.NEVER;

  private long infoNotBefore = EngineTime.NEVER;

  DataNode(EngineContext ctx, GroupHandle group, Endpoint address, Role assumed) {
    this.ctx = ctx;
    this.group = group;
    this.address = address;
    this.link = new MonitorLink(ctx, Audience.DATA_NODE);
    this.role = new ObservedRole(assumed, ctx.now);
    assume(assumed, ctx.now);
  }

  public LastInfo info() {
    return info;
  }

  public NodeData data() {
    return info.data();
  }

  /** Whether clients that missed a failover may take it for the master. */
  public boolean mayBeFormerMaster() {
    return provenance.mayBeFormerMaster();
  }

  boolean isReleased() {
    return releasedAt != EngineTime.NEVER;
  }

  Provenance provenance() {
    return provenance;
  }

  void observe(Provenance.Evidence evidence) {
    provenance = provenance.after(evidence);
  }

  /** Call this for every INFO reply, even one that is set aside: only an early one shows it. */
  public void noteIfEmpty(NodeInfo reply) {
    KeyStats stats = reply.keyStats();
    boolean hasStartedEmpty = stats.hasJustStarted() && stats.load() == KeyStats.Load.NOTHING;
    if (!reply.isLoading() && (reply.keys().orElse(-1) == 0 || hasStartedEmpty)) {
      emptyProcess = Optional.of(reply.isFrom(info.runId()) ? info.runId() : reply.runId());
    }
  }

  /** Whether clients have written all keys of this process since this supervisor first saw it. */
  boolean wasSeenEmpty() {
    return emptyProcess.equals(Optional.of(info.runId()));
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

  public OffsetLog offsets() {
    return offsets;
  }

  /** Logs the offset in the master's last INFO, dated by the request: the reply may be late. */
  public void logOffset() {
    long keptMillis =
        Timings.LAST_WRITES + LOGGED_INFO_PERIODS * ctx.tuning.of(TunablePeriod.INFO_PERIOD);
    if (infoRequestedAt() != EngineTime.NEVER) {
      info.history().ifPresent(own -> offsets = offsets.with(own, infoRequestedAt(), keptMillis));
    }
  }

  public WriteProgress writes() {
    return writes;
  }

  public boolean isDown() {
    return health.downSince != EngineTime.NEVER;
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

  /** The addresses by which other servers have referred to it. They may be out of date. */
  public Stream<Endpoint> otherAddresses() {
    return Stream.concat(listedAs.stream(), aliases.stream());
  }

  /** The run ID of the process at this address; empty while that is unknown. */
  public String connectedRunId() {
    return link.isOpen() ? info.runId() : "";
  }

  /** Whether the node was not down at any time in the last {@code period}. */
  public boolean noDownFor(long period) {
    return EngineTime.passed(ctx.now, health.lastDownAt, period);
  }

  /** Whether the last INFO arrived at most {@code age} ago. */
  public boolean hasInfoSince(long age) {
    return info.receivedAt() != EngineTime.NEVER && ctx.now - info.receivedAt() <= age;
  }

  /** Sends a request, under the group's names for the commands. */
  public void send(LinkRequest request) {
    if (request instanceof LinkRequest.ChangeRole) {
      fence.commandSent();
    }
    if (request.rewritesConfig()) {
      syncDelay.reset();
    }
    link.send(request, group.settings.renamedCommands());
  }

  /** Asks for INFO when the last request is older than the period. */
  public void pollInfo(long period) {
    if (isInfoPending() || !link.canSend(1)) {
      return;
    }
    if (infoSentAt == EngineTime.NEVER || ctx.isDue(infoSentAt + period)) {
      requestInfo();
    }
  }

  /** Sends INFO now, even if an earlier request is unanswered. */
  public void requestInfo() {
    infosPendingSince = isInfoPending() ? infosPendingSince : ctx.now;
    infoSentAt = ctx.now;
    pendingInfos++;
    send(skips.needsFailedCalls ? new LinkRequest.FullInfo() : new LinkRequest.Info());
  }

  /** When the last INFO was requested; {@link EngineTime#NEVER} if a newer one is wanted. */
  public long infoRequestedAt() {
    return isInfoPending() ? EngineTime.NEVER : infoSentAt;
  }

  /** The server wrote its last INFO at this time or later, however late the reply arrived. */
  public long infoNotBefore() {
    return infoNotBefore;
  }

  /** Makes the next INFO request due at once. */
  public void scheduleInfo() {
    infoSentAt = EngineTime.NEVER;
  }

  public void infoAnswered() {
    pendingInfos = Math.max(0, pendingInfos - 1);
    fence.infoAnswered();
  }

  public void roleChangeAnswered(boolean isRefused) {
    if (fence.commandAnswered(isRefused, pendingInfos)) {
      requestInfo();
    }
  }

  /** Whether the last INFO may be older than the last command sent to the node. */
  public boolean isInfoPending() {
    return pendingInfos > 0;
  }

  /** Whether it was sent the pause of a planned failover. */
  public boolean isDrained() {
    return drainedAt != EngineTime.NEVER;
  }

  /** Whether the node was paused as a stale master when it produced its last INFO. */
  public boolean wasPausedAtLastInfo() {
    return pause.confirmedAt != EngineTime.NEVER
        && pause.until > info.receivedAt()
        && infoRequestedAt() >= pause.confirmedAt;
  }

  /** Corrects a reply that has just arrived for a step of the node's clock. */
  public NodeInfo onOwnClock(NodeInfo reply) {
    return clock.correct(reply, Math.max(infosPendingSince, infoRequestedAt()), ctx.now);
  }

  void apply(LastInfo updated, NodeInfo reply) {
    LastInfo before = info;
    info = updated;
    infoNotBefore = Math.max(infosPendingSince, infoRequestedAt());
    writes = writes.updatedBy(before, info, reply.keyspace().changes(), infoRequestedAt());
    if (!info.runId().equals(before.runId())) {
      task.refusedPromotion = false;
      aliases.clear();
      witness.processSeen(!before.runId().isEmpty(), ctx.now);
      file.processSeen();
    }
    file.reported(reply);
    if (!info.replicatesFrom().equals(before.replicatesFrom())) {
      role.followsSince = info.receivedAt();
    }
    role.hasReplicated |= followsMaster() && reply.upstream().link().isUp();
    if (followsMaster() && reply.isReplica()) {
      awaitsRepointing = false;
    }
  }

  /** Whether this replica has left the master, though no failover explains that. */
  boolean hasLeftMaster() {
    return !isConfiguredMaster()
        && !awaitsRepointing
        && !task.beingPromoted
        && task.reconfiguration == NodeTask.Reconfiguration.NONE
        && info.receivedAt() != EngineTime.NEVER
        && (role.reported == Role.PRIMARY || !followsMaster());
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
    return info.replication().isFailingOver() && !isConfiguredMaster();
  }

  /** Whether it reports the master role, or is a standby's head, which replicates from the link. */
  public boolean countsAsMaster() {
    return role.reported == Role.PRIMARY;
  }

  /** Whether the node reports the replica role and names the group's master. */
  public boolean isReplicaOfMaster() {
    return role.reported == Role.REPLICA && followsMaster();
  }

  /**
   * Whether its link was up while it named its current master. The downtime in INFO is rounded down
   * to seconds, and REPLICAOF does not reset it.
   */
  public boolean wasLinkedSinceRepointed() {
    return info.isLinked() || info.linkedUntil() > role.followsSince + 1_000;
  }

  /**
   * Whether it replicates from no server, because a leader fenced it or it started without a role.
   */
  public boolean isFenced() {
    return role.reported == Role.REPLICA
        && info.isReplica()
        && info.replicatesFrom(NodeSnapshot.NO_MASTER);
  }

  public boolean followsMaster() {
    return info.replicatesFrom(group.master);
  }

  /** Whether it is the group's master by the configuration, whatever it reports. */
  boolean isConfiguredMaster() {
    return address.equals(group.master);
  }

  /** The node reports a different role; {@code returned} if in its first reply after an outage. */
  public void changedRole(Role reported, boolean returned, long now) {
    role.reported = reported;
    role.since = now;
    role.returnedInRole = returned;
    if (!isConfiguredMaster()) {
      role.followsSince = now;
    }
  }

  /** Assumes a role until the node reports one. */
  void assume(Role assumed, long now) {
    role.assume(assumed, now);
    if (assumed == Role.PRIMARY) {
      observe(Provenance.Evidence.CHOSEN_AS_MASTER);
    }
  }

  public void beingPromoted(boolean isChosen) {
    task.beingPromoted = isChosen;
    if (isChosen) {
      observe(Provenance.Evidence.CHOSEN_AS_MASTER);
    }
  }

  /** Requests on the previous connection will not be answered. */
  public void connectionRenewed() {
    scheduleInfo();
    pendingInfos = 0;
    fence.connectionRenewed();
    file.connectionRenewed();
    guardPoll.readAt = EngineTime.NEVER;
    guardPoll.inFlight = false;
    syncDelay.reset();
    task.replicaOfTarget = Optional.empty();
    hello.connectionRenewed();
  }

  /** Drops the state that referred to the previous master. */
  void clearTasks(long now) {
    info = info.afterSwitch();
    health.masterMoved(now);
    task.masterMoved();
    leftAlone = Optional.empty();
    roleRetry.reset();
    restartTracker.masterMoved();
    scheduleInfo();
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
