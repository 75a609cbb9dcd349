package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.IgnoredHello;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.TimerQueue.Schedulable;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.Votes;
import io.sentinelha.quorum.view.View;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one monitored master and its group: data nodes, peers, votes and this supervisor's
 * failover. The rules that change it are in the packages {@code watch} and {@code failover}.
 */
public final class MonitoredMaster extends Schedulable {

  private static final long NODES_PER_MILLISECOND = 50;

  public final long id;
  public final String name;

  public Epoch configEpoch;
  public Votes votes;

  /** The durable version that contains {@link #votes}. */
  public long votedVersion;

  /** When this supervisor last voted, possibly for itself. */
  public long votedAt = EngineTime.NEVER;

  /**
   * The latest epoch in which a peer requested a vote for this master, whether or not it got one.
   */
  public Epoch contestedEpoch = Epoch.ZERO;

  public final ElectionTimer electionTimer = new ElectionTimer();

  public final FailoverObserver observer;
  public final Topology topology;
  public final GroupEvents events;

  /** Gives the shared rules a group's protocols, whose packages they do not know. */
  public interface ProtocolProvider {

    FailoverProtocol protocolOf(EngineContext ctx, MonitoredMaster master);

    List<ProtocolListener> listenersOf(EngineContext ctx, MonitoredMaster master);
  }

  private final EngineContext ctx;
  private final GroupHandle group;
  private final ProtocolProvider protocols;

  private final Map<String, PeerState> peerStates = new LinkedHashMap<>();
  private Failover failover = Failover.idle();

  /** This supervisor's vote for a peer's switchover, until the outcome is known. */
  public Optional<SwitchoverVote> switchoverVote = Optional.empty();

  public FailoverPause pause = FailoverPause.NONE;

  public final PendingRequests requests = new PendingRequests();

  public FailbackState failback = FailbackState.NONE;
  public Optional<PassedOver> passedOver = Optional.empty();

  /** When an operator last allowed a failover, by ending a pause or lowering the quorum. */
  public long resumedAt = EngineTime.NEVER;

  public final GroupProxies proxies = new GroupProxies();
  public final ModeState mode;
  public final RemovalLog removals;

  /** Its lossless group's replica sets, as the servers or the peers last reported them. */
  public Optional<View> rememberedView;

  public final StockState stock;

  /** By the sender's id. */
  public final Map<String, IgnoredHello> ignoredHellos = new LinkedHashMap<>();

  /** Present until the supervisor has finished with a changed {@code monitor} line. */
  private Optional<LineChange> lineChange;

  /** Whether the master came from such a line, so that no leader reconfigures the replicas. */
  private boolean isMovedByLine;

  /** The other names under which the group's own servers are monitored, by their hellos. */
  public final Set<String> otherNames = new LinkedHashSet<>();

  /** When the master was last replaced. */
  public long movedAt = EngineTime.NEVER;

  /** Until then, a new master is not announced where a redis-sentinel would see it. */
  public long quietUntil = EngineTime.NEVER;

  /** The peer that led the last failover, if known. */
  private Optional<String> lastLeader = Optional.empty();

  private long evaluatedAt = EngineTime.NEVER;

  /** Present while the master is marked as down. */
  private Optional<Outage> outage = Optional.empty();

  private GuardState guard = new GuardState();

  // Caches, cleared on every change.
  private Optional<DurableState.Primary> durable = Optional.empty();
  private transient SupervisorView.@Nullable PrimaryView view;
  private transient @Nullable Assessment assessment;
  private transient boolean isEvaluating;

  /** Starts monitoring a master; its replicas and peers are added afterwards. */
  MonitoredMaster(
      EngineContext ctx,
      DurableState.Primary from,
      NodeIndex index,
      ProtocolProvider protocols,
      BiFunction<EngineContext, MonitoredMaster, FailoverObserver> observers) {
    this.ctx = ctx;
    this.protocols = protocols;

    this.id = ctx.newMasterId();
    this.observer = observers.apply(ctx, this);
    this.name = from.name();
    this.removals = new RemovalLog(from.removals());
    this.rememberedView = from.view();
    this.stock = new StockState(from);
    this.lineChange = from.lineChange();
    this.mode = new ModeState(from.role());
    this.group = new GroupHandle(id, from);
    this.configEpoch = from.configEpoch();
    this.votes = Votes.afterRestart(from.leaderEpoch());
    this.topology = new Topology(ctx, index, group);
    this.events = new GroupEvents(ctx, group);
  }

  // Queries.

  /** False between a promotion and its save, when the new address must not be published yet. */
  public boolean isAddressSaved() {
    return !(failover instanceof Failover.Announced r)
        || r.promoted() == node()
        || ctx.durability.isSaved(r.moved());
  }

  public PrimarySettings settings() {
    return group.settings;
  }

  /** The protocol that applies now. Any INFO reply or setting can change it, so do not keep it. */
  public FailoverProtocol protocol() {
    return protocols.protocolOf(ctx, this);
  }

  public List<ProtocolListener> protocolListeners() {
    return protocols.listenersOf(ctx, this);
  }

  public DataNode node() {
    return topology.master();
  }

  public Collection<DataNode> replicas() {
    return topology.replicas();
  }

  public Optional<DataNode> replica(Endpoint address) {
    return topology.replica(address);
  }

  /** The master and its replicas. */
  public List<DataNode> nodes() {
    return topology.nodes();
  }

  /**
   * Whether failovers are paused and this replica has left the master, though no failover explains
   * that. An operator did it, so its role is left alone until the pause ends.
   */
  public boolean isDetached(DataNode replica) {
    return pause.isActive(ctx.now) && replica.hasLeftMaster();
  }

  /** The state of a peer for this master; empty if its id now belongs to another address. */
  public Optional<PeerState> stateOf(PeerSupervisor peer) {
    return peerState(peer.runId).filter(state -> state.peer == peer);
  }

  /** A master's address as a peer knows it, which may be another address of the same process. */
  public Endpoint addressFor(PeerState peer, Endpoint master) {
    boolean usesAlias = master.equals(node().address) && node().aliases.contains(peer.named);
    return usesAlias ? peer.named : ctx.announced(master);
  }

  public Collection<PeerState> peerStates() {
    return peerStates.values();
  }

  public Optional<PeerState> peerState(String runId) {
    return Optional.ofNullable(peerStates.get(runId));
  }

  public Failover failover() {
    return failover;
  }

  public Optional<LineChange> lineChange() {
    return lineChange;
  }

  /** See {@link LineChange#holdsGroupBack}. */
  public boolean isHeldBack() {
    return lineChange.filter(LineChange::holdsGroupBack).isPresent();
  }

  public boolean isMovedByLine() {
    return isMovedByLine;
  }

  /** Whether an attempt is in progress, or an interrupted one has yet to be reported. */
  public boolean isBusy() {
    return !failover.equals(Failover.idle());
  }

  public boolean isIdle() {
    return failover instanceof Failover.Idle;
  }

  /**
   * Whether this supervisor's failover has paused the master, and no longer waits for a replica.
   */
  public boolean hasDrained() {
    return node().isDrained() && !(failover instanceof Failover.Draining);
  }

  public Optional<Failover.Active> activeFailover() {
    return failover instanceof Failover.Active active ? Optional.of(active) : Optional.empty();
  }

  /** The master: the promoted replica once its promotion is confirmed. */
  public DataNode current() {
    return failover instanceof Failover.Announced r ? r.promoted() : node();
  }

  public Endpoint address() {
    return current().address;
  }

  /**
   * Whether this supervisor and the peers that satisfy a condition are a majority of the voters.
   */
  public boolean hasMajority(Predicate<PeerState> condition) {
    return hasMajority(true, condition);
  }

  public boolean hasMajority(boolean countsItself, Predicate<PeerState> condition) {
    return countVoters(countsItself, condition) >= Ballot.majority(voters());
  }

  public long countVoters(boolean countsItself, Predicate<PeerState> condition) {
    long peers = peerStates.values().stream().filter(o -> isVoter(o) && condition.test(o)).count();
    return (countsItself && ctx.isVoter(ctx.myId) ? 1 : 0) + peers;
  }

  public boolean isVoter(PeerState peer) {
    return ctx.isVoter(peer.peer.runId);
  }

  /** Whether a peer has reported a vote for this supervisor in that epoch. */
  public boolean hasVoteOf(PeerState peer, Epoch epoch) {
    return peer.votedIn().equals(epoch) && peer.votedFor().equals(Optional.of(ctx.myId));
  }

  /** Whether a Sentinel HA peer that is up has yet to confirm something. */
  public boolean awaitsPeer(Predicate<PeerState> hasConfirmed) {
    return peerStates.values().stream()
        .filter(o -> o.peer.isSentinelHa && o.peer.link.isOpen() && !o.isDown())
        .anyMatch(hasConfirmed.negate());
  }

  public boolean isDown() {
    return node().isDown();
  }

  /** Whether the master answers, though it may be marked as down for its role or its data. */
  public boolean answers() {
    return node().link.answersWithin(ctx.now, group.settings.downAfterMillis());
  }

  /** The node that the servers follow instead of the master. A lossless group adopts none. */
  public Optional<DataNode> followedNode() {
    return settings().isLossless()
        ? Optional.empty()
        : topology.followedNode(answers() || !isDown());
  }

  /** Whether the master takes no writes, even if it is not marked as down yet. */
  public boolean isUnusable() {
    // During a planned failover, the pause itself can silence the master.
    boolean hangs =
        !node().isDrained()
            && node().link.silence(ctx.now)
                > PrimarySettings.writePauseMillis(group.settings.downAfterMillis()) / 2;
    return isDown()
        || hangs
        || node().link.isRefused()
        || node().info().isReplica()
        || isIsolated();
  }

  /** Whether the master still had no good replica after a whole down-after of isolation. */
  public boolean isIsolated() {
    return guard.refusal.isIsolationConfirmed(group.settings, node().info().receivedAt());
  }

  public GuardState guard() {
    return guard;
  }

  /** The present outage. The master must be marked as down. */
  public Outage outage() {
    return outage.orElseThrow();
  }

  /** {@link EngineTime#NEVER} if it is not objectively down. */
  public long objectivelyDownSince() {
    return outage.isPresent() ? outage.get().agreedAt() : EngineTime.NEVER;
  }

  public boolean isObjectivelyDown() {
    return objectivelyDownSince() != EngineTime.NEVER;
  }

  /** Whether a protective wait has delayed the failover of the present outage. */
  public boolean wasDelayed() {
    return outage.isPresent() && outage.get().delayedSince() != EngineTime.NEVER;
  }

  /** The number of voters, including those that are down. */
  public int voters() {
    return ctx.electorate.map(Electorate::size).orElse(peerStates.size() + 1);
  }

  /** The number of peers that are up and have a lower id, and so act before this supervisor. */
  public long peersAhead() {
    return peerStates.values().stream()
        .filter(o -> !o.isDown() && o.peer.runId.compareTo(ctx.myId) < 0)
        .count();
  }

  // Changes.

  public void beginOutage() {
    outage = Optional.of(new Outage());
  }

  public void endOutage() {
    outage = Optional.empty();
  }

  /** Applies a transition that the current stage of the failover offered; returns the new stage. */
  public <T extends Failover> T advance(Transition<T> transition) {
    T next = transition.applyTo(failover);
    failover = next;
    reassess();
    return next;
  }

  /** Aborts the failover; returns its reason, for the caller to report the failure. */
  public FailoverReason abortFailover() {
    if (!(failover instanceof Failover.Abortable stage)) {
      throw new AssertionError("cannot abort " + failover);
    }
    nodes().forEach(node -> node.beingPromoted(false));
    advance(stage.abort());
    return stage.reason();
  }

  public void configure(PrimarySettings settings) {
    group.settings = settings;
  }

  /** Raises the current epoch, and returns the event to publish once it is saved. */
  public Effect adopt(Epoch epoch) {
    ctx.adopt(epoch);
    return new Effect.Announce(events.epoch(epoch));
  }

  /** Whether an election could ever have an epoch above this one. */
  public boolean canOutbid(long epoch) {
    return ctx.currentEpoch.believes(epoch);
  }

  /** Records a vote, possibly for this supervisor, and returns the version that will save it. */
  public long vote(Votes after) {
    votes = after;
    votedVersion = scheduleSave();
    votedAt = ctx.now;
    return votedVersion;
  }

  /** Schedules a save and returns the version that will contain the change. */
  public long scheduleSave() {
    durable = Optional.empty();
    return ctx.durability.change();
  }

  /** Schedules a low-priority save, for which nothing waits. */
  public void changed() {
    durable = Optional.empty();
    ctx.durability.changeLowPriority();
  }

  /** Only a replica set is saved at once, because a leader and the proxies wait for it. */
  public void remember(StockMemory next) {
    StockMemory before = stock.memory();
    stock.remember(next);
    if (!next.replicaSet().equals(before.replicaSet())) {
      scheduleSave();
    } else if (!next.equals(before)) {
      changed();
    }
  }

  /** Adds a replica unless it is known. */
  public void addReplica(Endpoint address) {
    if (!topology.has(address)) {
      topology.addReplica(address, configEpoch.max(votes.epoch()).isAfter(Epoch.ZERO));
      changed();
    }
  }

  public void removeReplica(DataNode replica) {
    topology.removeReplica(replica);
    changed();
  }

  void addPeerState(PeerState peerState) {
    peerStates.put(peerState.peer.runId, peerState);
    peerState.peer.masterIds.add(id);
    changed();
  }

  void removePeerState(PeerState peerState) {
    peerStates.remove(peerState.peer.runId);
    peerState.peer.masterIds.remove(id);
    scheduleSave();
  }

  /** SENTINEL RESET: forgets all other replicas, the down state, the failover and the backoff. */
  public void reset(Set<DataNode> kept) {
    observer.close("an operator ran SENTINEL RESET");
    // Keep the address that clients were given.
    topology.reset(address(), kept);
    ignoredHellos.clear();
    resetFailureState();
    scheduleSave();
  }

  /**
   * Switches to a new master. The nodes keep their links, the former master becomes a replica, and
   * the peers' answers about it are discarded.
   */
  public void moveTo(Endpoint to) {
    movedAt = ctx.now;
    isMovedByLine = false;
    nodes().stream().filter(n -> !isDetached(n)).forEach(DataNode::masterMoved);
    topology.moveTo(to);
    resetFailureState();
    scheduleSave();

    for (DataNode replica : replicas()) {
      events.publish(EventName.SLAVE, replica);
    }
  }

  /**
   * Switches to the master that a peer promoted. That peer reconfigures the replicas, which can
   * take long because of parallel-syncs.
   */
  public void moveTo(Endpoint to, PeerSupervisor by) {
    moveTo(to);
    lastLeader = Optional.of(by.runId);
    replicas().forEach(r -> r.role.followsSince = ctx.now);
  }

  /** Switches to the node in a changed {@code monitor} line, within the same epoch. */
  public void moveByLine(Endpoint to) {
    moveTo(to);
    movedAt = EngineTime.NEVER; // It was no failover, so no cooldown follows.
    isMovedByLine = true;
    protocolListeners().forEach(ProtocolListener::movedByLine);
    replicas().forEach(r -> r.role.followsSince = ctx.now);
  }

  public void changeLine(Optional<LineChange> next) {
    lineChange = next;
    scheduleSave();
    scheduleEvaluation();
  }

  /**
   * The node that more supervisors name in this epoch than name this one's master, as after a line
   * was changed in one file only.
   */
  public Optional<DataNode> outvotedBy() {
    long own = 1 + peersNaming(current());
    return peerStates.values().stream()
        .flatMap(peer -> replica(topology.canonicalAddress(peer.named)).stream())
        .filter(node -> peersNaming(node) > own)
        .findFirst();
  }

  /** The peers that are up, and whose last hello named this node in the present epoch. */
  public long peersNaming(DataNode node) {
    return peerStates.values().stream().filter(peer -> names(peer, node)).count();
  }

  public boolean names(PeerState peer, DataNode node) {
    return !peer.isDown()
        && peer.configEpoch.equals(configEpoch)
        && topology.canonicalAddress(peer.named).equals(node.address);
  }

  /**
   * The guard that a node should have as the master. That of a stopped group refuses all writes.
   */
  public Guard guardFor(DataNode node) {
    Guard enforced = group.settings.enforcedGuard();
    return mode.stopsWrites()
        ? (enforced.isOn() ? enforced : node.guardPoll.found).stopped()
        : enforced;
  }

  /** Whether the leader of the last failover is down, and so may not have finished it. */
  public boolean isLastLeaderDown() {
    return lastLeader.flatMap(this::peerState).map(PeerState::isDown).orElse(false);
  }

  /** Keeps the master, because a newer configuration has overridden this supervisor's failover. */
  public void stay() {
    if (current() != node()) {
      current().assume(Role.REPLICA, ctx.now);
    }
    node().assume(Role.PRIMARY, ctx.now);
    node().link.resetDownTimer(ctx.now);
    resetFailureState();
    scheduleSave();
  }

  /** Hellos follow the save. One sent now would name the former master, and delay the next. */
  private void resetFailureState() {
    nodes().forEach(n -> n.clearTasks(ctx.now));
    peerStates.values().forEach(PeerState::masterMoved);
    if (failover instanceof Failover.Active active) {
      failover = new Failover.Idle(Optional.of(active.reason()));
    }
    endOutage();
    guard = new GuardState();
    electionTimer.reset();
    reassess();
  }

  /** Makes a hello due at once on every node and peer. */
  public void scheduleHellos() {
    nodes().forEach(n -> n.hello.sendNow());
    peerStates.values().forEach(o -> o.hello.sendNow());
  }

  public DurableState.Primary durable() {
    if (durable.isEmpty()) {
      durable = Optional.of(buildDurable());
    }
    return durable.get();
  }

  private DurableState.Primary buildDurable() {
    Endpoint address = address();
    List<Endpoint> others = new ArrayList<>();
    for (DataNode replica : replicas()) {
      if (replica != current() && topology.isSplitOff(replica)) {
        continue; // After a restart, nothing would keep it from being erased.
      }
      // The promoted replica is the master already, and the former master will be its replica.
      others.add(replica.address.equals(address) ? node().address : replica.address);
    }
    List<DurableState.Peer> peers =
        peerStates.values().stream()
            .map(o -> new DurableState.Peer(o.peer.runId, o.peer.address))
            .toList();
    return new DurableState.Primary(
        name,
        address,
        configEpoch,
        votes.epoch(),
        group.settings,
        others,
        peers,
        pause.durable(),
        removals.all(),
        rememberedView,
        mode.saved(),
        lineChange,
        stock.memory(),
        topology.copies());
  }

  /** Throws if the state between two steps is impossible. */
  public void checkInvariants() {
    Invariants.require(
        outage.isPresent() == isDown(), "only a master that is down has an outage", name);
    outage.ifPresent(present -> present.checkInvariants(node()));
    topology.checkInvariants();
    requests.checkInvariants(name);
    stock.checkInvariants(name);
  }

  // Scheduling.

  /** Runs the rules for this master. */
  public void evaluate(Runnable rules) {
    evaluatedAt = ctx.now;
    view = null;
    isEvaluating = true;
    rules.run();
    isEvaluating = false;
    reassess();
  }

  /** It is computed on demand, since a healthy group needs none, and kept for one evaluation. */
  public Assessment assessment(Supplier<Assessment> compute) {
    Assessment current = assessment == null ? compute.get() : assessment;
    assessment = isEvaluating ? current : null;
    return current;
  }

  /** A rule has changed what the assessment rests on. */
  public void reassess() {
    assessment = null;
  }

  /**
   * Schedules an evaluation of the rules in this step. Large groups batch the events of a few
   * milliseconds, so that the work is not quadratic in the number of nodes.
   */
  public void scheduleEvaluation() {
    ctx.timers.setBy(this, Math.max(ctx.now, evaluatedAt + batchMillis()));
  }

  /**
   * Most replies to pings and hellos change nothing, and evaluating the rules for each would be
   * most of the work. Timers that are already set still fire. On a backlogged link, a request may
   * be waiting.
   */
  public void heartbeatAnswered(MonitorLink link, boolean wasDown) {
    if (wasDown || isDown() || !isIdle() || link.isBacklogged()) {
      scheduleEvaluation();
    } else {
      viewChanged();
    }
  }

  /** The minimum time between evaluations that events trigger. */
  public long batchMillis() {
    return (replicas().size() + peerStates.size()) / NODES_PER_MILLISECOND;
  }

  /** Schedules an evaluation at this time at the latest. */
  public void wakeBy(long moment) {
    ctx.timers.setBy(this, moment);
  }

  /** Invalidates the view after a change that affects no decision. */
  public void viewChanged() {
    view = null;
  }

  /** The cached view, rebuilt if it was invalidated. */
  public SupervisorView.PrimaryView view(
      Function<MonitoredMaster, SupervisorView.PrimaryView> make) {
    if (view == null) {
      view = make.apply(this);
    }
    return view;
  }

  /** The proxy that applications get in place of the master, if any. */
  public Optional<Endpoint> announcedProxy() {
    return stock.memory().proxy();
  }
}
