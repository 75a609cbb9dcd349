package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.IgnoredHello;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Timers.Schedulable;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.Votes;
import io.sentinelha.quorum.view.Report;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One primary under watch with everything that belongs to it: its data nodes, the opinions of
 * peers, votes, and this supervisor's own failover of it. Holds the facts; the rules are in the
 * classes that act on it.
 */
public final class WatchedPrimary extends Schedulable {

  private static final long NODES_PER_MILLISECOND = 50;

  public final long id;
  public final String name;
  public PrimarySettings settings;
  public Epoch configEpoch;
  public Votes votes;

  /** The durable version that contains {@link #votes}. */
  public long votedVersion;

  /** When the last vote was given, be it to itself. */
  public long votedAt = Times.NEVER;

  public final Candidacy candidacy = new Candidacy();

  /** Told what is seen and done about failovers. */
  public final FailoverObserver observer;

  private final Context ctx;
  private final Nodes registry;
  private DataNode node;
  private final Map<Endpoint, DataNode> replicas = new LinkedHashMap<>();
  private final Map<String, PeerState> peerStates = new LinkedHashMap<>();
  private Failover failover = Failover.IDLE;

  private WriteDrain drain = WriteDrain.NONE;
  private Optional<SwitchoverVote> standby = Optional.empty();

  /** The last order of an operator about failovers that begin by themselves. */
  public FailoverPause pause = FailoverPause.NONE;

  /** An operator who waits to hear how far that order has come. */
  public Optional<PauseRequest> pauseRequest = Optional.empty();

  public FailbackState failback = FailbackState.NONE;

  /** When an operator last ended a pause. */
  public long resumedAt = Times.NEVER;

  public final RemovalLog removals;
  public Optional<RemovalRequest> removalRequest = Optional.empty();

  /** By the sender's id. */
  public final Map<String, IgnoredHello> ignoredHellos = new LinkedHashMap<>();

  /** When the last failover ended, or was heard of. */
  public long movedAt = Times.NEVER;

  /** Whether it was told that a failover would begin if it might. */
  public boolean isHeldBack;

  /** Until then a switch is not told to those who would misunderstand it. */
  public long quietUntil = Times.NEVER;

  /** The peer that carries out the last failover, as far as it is known. */
  private Optional<String> conductor = Optional.empty();

  private long lookedAt = Times.NEVER;
  public long objectivelyDownSince = Times.NEVER;
  public boolean guardUnsatisfied;
  public WriteRefusal writeRefusal = WriteRefusal.NONE;

  // Made when asked for, and kept until something changes.
  private Optional<DurableState.Primary> durable = Optional.empty();
  private Optional<SupervisorView.PrimaryView> view = Optional.empty();

  /**
   * Begins to watch a primary, without its replicas and peers.
   *
   * @param id its number in this engine
   * @param link the link to it
   * @param registry where its nodes are entered
   * @param observers gives it an observer
   */
  WatchedPrimary(
      Context ctx,
      long id,
      DurableState.Primary from,
      LinkId link,
      Nodes registry,
      FailoverObserver.Factory observers) {
    this.ctx = ctx;
    this.registry = registry;
    this.id = id;
    this.observer = observers.make(ctx, this);
    this.name = from.name();
    this.removals = new RemovalLog(from.removals());
    this.settings = from.settings();
    this.configEpoch = from.configEpoch();
    this.votes = Votes.afterRestart(from.leaderEpoch());
    this.node = meet(from.address(), Role.PRIMARY, link);
  }

  /** Makes a node known; news of its link finds it until it is dropped. */
  private DataNode meet(Endpoint address, Role assumed, LinkId link) {
    DataNode met = new DataNode(ctx, this, address, assumed, link);
    registry.add(met);
    return met;
  }

  private void drop(DataNode gone) {
    gone.link.closeAll(ctx);
    registry.remove(gone);
  }

  /** Everything but what it was made with, and the opinions. */
  void pass(Archive archive) {
    node.pass(archive);
    passReplicas(archive);
    settings = archive.value(PrimarySettings.class, settings);
    configEpoch = archive.value(Epoch.class, configEpoch);
    votes = archive.value(Votes.class, votes);
    votedVersion = archive.number(votedVersion);
    votedAt = archive.number(votedAt);
    candidacy.pass(archive);
    failover = archive.value(Failover.class, failover);
    objectivelyDownSince = archive.number(objectivelyDownSince);
    guardUnsatisfied = archive.flag(guardUnsatisfied);
    writeRefusal = archive.value(WriteRefusal.class, writeRefusal);
    durable = archive.optional(DurableState.Primary.class, durable);
    observer.pass(archive);
    WriteDrain planned = archive.value(WriteDrain.class, drain);
    drain = planned instanceof WriteDrain.None ? WriteDrain.NONE : planned;
    quietUntil = archive.number(quietUntil);
    lookedAt = archive.number(lookedAt);
    conductor = archive.optional(String.class, conductor);

    pause = archive.value(FailoverPause.class, pause);
    pauseRequest = archive.optional(PauseRequest.class, pauseRequest);
    failback = archive.value(FailbackState.class, failback);
    archive
        .list(IgnoredHello.class, List.copyOf(ignoredHellos.values()))
        .forEach(ignored -> ignoredHellos.put(ignored.hello().runId(), ignored));
    resumedAt = archive.number(resumedAt);
    removals.pass(archive);
    removalRequest = archive.optional(RemovalRequest.class, removalRequest);
    movedAt = archive.number(movedAt);
    isHeldBack = archive.flag(isHeldBack);
    standby = archive.optional(SwitchoverVote.class, standby);
    ctx.timers.pass(archive, this);
  }

  private void passReplicas(Archive archive) {
    List<Endpoint> addresses = archive.list(Endpoint.class, List.copyOf(replicas.keySet()));
    List<LinkId> links =
        archive.list(LinkId.class, replicas.values().stream().map(r -> r.link.id).toList());
    for (int i = 0; i < addresses.size(); i++) {
      Endpoint address = addresses.get(i);
      LinkId link = links.get(i);
      replicas.computeIfAbsent(address, a -> meet(a, Role.REPLICA, link)).pass(archive);
    }
  }

  /** Opinions are archived with the peers that have them; here only their order. */
  void passPeerStates(Archive archive, Function<LinkId, Peer> peers) {
    List<LinkId> order =
        archive.list(LinkId.class, peerStates.values().stream().map(o -> o.peer.link.id).toList());
    if (archive.isLoading()) {
      for (LinkId link : order) {
        Peer peer = peers.apply(link);
        peerStates.put(peer.runId, peer.stateOf(id).orElseThrow());
      }
    }
  }

  // Facts.

  public DataNode node() {
    return node;
  }

  public Collection<DataNode> replicas() {
    return replicas.values();
  }

  public Optional<DataNode> replica(Endpoint address) {
    return Optional.ofNullable(replicas.get(address));
  }

  /** Whether a node is known by this address. */
  public boolean has(Endpoint address) {
    return address.equals(node.address) || replicas.containsKey(address);
  }

  /** The primary and its replicas. */
  public List<DataNode> nodes() {
    List<DataNode> all = new ArrayList<>(1 + replicas.size());
    all.add(node);
    all.addAll(replicas.values());
    return all;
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

  public boolean isIdle() {
    return failover instanceof Failover.Idle;
  }

  public WriteDrain drain() {
    return drain;
  }

  /** This supervisor's vote for a peer's switchover, until the outcome is known. */
  public Optional<SwitchoverVote> standby() {
    return standby;
  }

  public Optional<Failover.Active> activeFailover() {
    return failover instanceof Failover.Active active ? Optional.of(active) : Optional.empty();
  }

  /** Where the primary is: the promoted replica from the moment its promotion is confirmed. */
  public Endpoint address() {
    return failover instanceof Failover.Reconfiguring r ? r.promoted().address : node.address;
  }

  public boolean isDown() {
    return node.isDown();
  }

  public boolean isObjectivelyDown() {
    return objectivelyDownSince != Times.NEVER;
  }

  /** The address by which a node is known among these; itself for a stranger. */
  public Endpoint known(Endpoint at) {
    if (ctx.names.isEmpty() || has(at)) {
      return at;
    }
    Endpoint place = ctx.names.place(at);
    return nodes().stream()
        .map(n -> n.address)
        .filter(address -> ctx.names.place(address).equals(place))
        .filter(address -> address.equals(node.address) || ctx.names.mayMean(at, address))
        .findFirst()
        .orElse(at);
  }

  /**
   * Whether a stranger may have a replica's address: its name is gone, or see {@link
   * Nodes#servesAnother}. To mend its role would erase the stranger's data.
   */
  public boolean hasLostToAnother(DataNode replica) {
    return !(replica.role().reported() == Role.REPLICA
            && replica.info().follows().equals(Optional.of(node().address)))
        && (ctx.names.isGone(replica.address) || registry.servesAnother(replica));
  }

  /** The addresses by which the nodes are known, by where they are. */
  public Map<Endpoint, Endpoint> places() {
    if (ctx.names.isEmpty()) {
      return Map.of();
    }
    Map<Endpoint, Endpoint> places = new HashMap<>();
    for (DataNode each : nodes()) {
      places.merge(
          ctx.names.place(each.address),
          each.address,
          (first, next) -> !first.equals(node.address) && ctx.names.isGone(first) ? next : first);
    }
    return places;
  }

  /** Everybody who may vote, the dead included. */
  public int voters() {
    return ctx.electorate.map(Electorate::size).orElse(peerStates.size() + 1);
  }

  // Changes.

  /** Applies a transition that the current stage of the failover offered; returns the new stage. */
  public <T extends Failover> T advance(Transition<T> transition) {
    T next = transition.applyTo(failover);
    failover = next;
    return next;
  }

  /** Aborts the failover; returns the switchover, if it was one, for the caller to report. */
  public Optional<SwitchoverRequest> abortFailover() {
    if (!(failover instanceof Failover.Abortable stage)) {
      throw new AssertionError("cannot abort " + failover);
    }
    advance(stage.abort());
    return stage.switchover();
  }

  /** Begins to pause the master's writes; {@code requestId} is 0 if no client waits for that. */
  public void beginDrain(long requestId) {
    advanceDrain(
        new Transition<>(WriteDrain.NONE, new WriteDrain.Pausing(node, requestId, ctx.now)));
  }

  public void advanceDrain(Transition<? extends WriteDrain> transition) {
    drain = transition.applyTo(drain);
  }

  public void endDrain() {
    drain = WriteDrain.NONE;
  }

  public void beginStandby(String leader, Epoch epoch) {
    standby = Optional.of(new SwitchoverVote(leader, epoch, node.address));
  }

  public void endStandby() {
    standby = Optional.empty();
  }

  /**
   * Raises the current epoch, durably, because of this primary.
   *
   * @return what to say about it once it is safe
   */
  public Effect adopt(Epoch epoch) {
    ctx.adopt(epoch);
    return new Effect.Announce(Notices.epoch(this, epoch));
  }

  /** Whether an election could ever have an epoch above this one. */
  public boolean canOutbid(long epoch) {
    return ctx.currentEpoch.believes(epoch);
  }

  /**
   * This supervisor gives its vote, be it to itself.
   *
   * @return the durable version that contains it
   */
  public long vote(Votes after) {
    votes = after;
    votedVersion = touchDurable();
    votedAt = ctx.now;
    return votedVersion;
  }

  /** Something that must survive a crash changed. */
  public long touchDurable() {
    durable = Optional.empty();
    return ctx.durability.change();
  }

  /** Somebody was met: it is remembered, but nothing waits for that. */
  private void changed() {
    durable = Optional.empty();
    ctx.durability.changeAtLeisure();
  }

  /** Adds a replica unless it is known; it is looked at in this same step. */
  public void addReplica(Endpoint address) {
    if (!address.equals(node.address) && !replicas.containsKey(address)) {
      replicas.put(address, meet(address, Role.REPLICA, ctx.newLink()));
      changed();
    }
  }

  /**
   * Forgets replicas that turned out to be another node, by another name. Not during a failover,
   * which may have to do with them.
   *
   * @param places from {@link #places}
   */
  public void forgetDoubles(Map<Endpoint, Endpoint> places) {
    if (places.isEmpty() || activeFailover().isPresent()) {
      return;
    }
    for (DataNode replica : List.copyOf(replicas.values())) {
      Endpoint first = places.get(ctx.names.place(replica.address));
      if (first != null && !first.equals(replica.address)) {
        forgetDouble(replica);
      }
    }
  }

  /** Of two addresses of one process, the one stays that is the primary's or that it lists. */
  public void forgetAliasOf(DataNode reporting) {
    if (activeFailover().isPresent() || drain != WriteDrain.NONE) {
      return;
    }
    for (DataNode other : nodes()) {
      if (other.isAliasOf(reporting)) {
        Stream.of(reporting, other)
            .filter(one -> one != node && !node.info().attached().contains(one.address))
            .findFirst()
            .ifPresent(this::forgetDouble);
        return;
      }
    }
  }

  private void forgetDouble(DataNode replica) {
    ctx.announce(Notices.node(Level.NOTICE, "-duplicate-slave", this, replica));
    forget(replica);
  }

  public void forget(DataNode replica) {
    drop(replica);
    replicas.remove(replica.address);
    changed();
  }

  void addPeerState(PeerState peerState) {
    peerStates.put(peerState.peer.runId, peerState);
    peerState.peer.add(peerState);
    changed();
  }

  void removePeerState(PeerState peerState) {
    peerStates.remove(peerState.peer.runId);
    peerState.peer.remove(peerState);
    touchDurable();
  }

  /**
   * Forgets what was learnt, and looks anew: replicas, peers, judgements, failover, retry delays.
   */
  public void reset() {
    observer.close("an operator ordered a reset");
    Endpoint address = address(); // Where clients have been sent is what stays.
    dropNodes();
    node = meet(address, Role.PRIMARY, ctx.newLink());
    replicas.clear();
    ignoredHellos.clear();
    forgetJudgements();
    touchDurable();
  }

  /**
   * The primary is somewhere else now. The nodes and their links stay; the former primary becomes a
   * replica. Peers stay, with their opinions of the former primary void.
   */
  public void moveTo(Endpoint to) {
    movedAt = ctx.now;
    nodes().stream().filter(n -> !n.isDetached(ctx.now)).forEach(DataNode::masterMoved);
    DataNode former = node;
    List<DataNode> others = new ArrayList<>(replicas.values());
    DataNode next = replicas.get(to);
    if (next == null) {
      next = meet(to, Role.PRIMARY, ctx.newLink());
    }
    node = next;
    replicas.clear();
    others.stream().filter(n -> n != node).forEach(n -> replicas.put(n.address, n));
    if (former.address.isReachable()) {
      replicas.put(former.address, former);
    } else {
      drop(former);
    }
    ctx.addressesChanged();
    next.assume(Role.PRIMARY, ctx.now);
    former.assume(Role.REPLICA, ctx.now);
    next.link.giveCredit(ctx.now);
    forgetJudgements();
    touchDurable();
    replicas.values().forEach(r -> r.recovery.beginAgain(ctx.now));
    for (DataNode replica : replicas.values()) {
      ctx.announce(Notices.node(Level.NOTICE, "+slave", this, replica));
    }
  }

  /**
   * The primary is somewhere else now, by a failover of that peer. Pointing the replicas at it is
   * the peer's task, which may take its time: parallel-syncs says how many may be copying at once.
   */
  public void moveTo(Endpoint to, Peer by) {
    moveTo(to);
    conductor = Optional.of(by.runId);
    replicas.values().forEach(r -> r.followsSince(ctx.now));
  }

  /** Whether a majority must agree to the failover although it was ordered. */
  public boolean needsVotesWhenOrdered() {
    return failover.switchover().isPresent()
        || settings.isLossless()
        || node.info().report().flatMap(Report::view).isPresent();
  }

  /** Whether the peer that carries out the last failover died, perhaps in the middle of it. */
  public boolean isAbandoned() {
    return conductor.flatMap(this::peerState).map(PeerState::isDown).orElse(false);
  }

  /** The primary stays where it is, by a newer configuration than that of the own failover. */
  public void stay() {
    if (failover instanceof Failover.Reconfiguring r) {
      r.promoted().assume(Role.REPLICA, ctx.now);
    }
    node.assume(Role.PRIMARY, ctx.now);
    node.link.giveCredit(ctx.now);
    forgetJudgements();
    touchDurable();
  }

  /** Closes every link to the data nodes. */
  void dropNodes() {
    nodes().forEach(this::drop);
  }

  private void forgetJudgements() {
    nodes().forEach(DataNode::clearTasks);
    peerStates.values().forEach(PeerState::primaryMoved);
    failover = new Failover.Idle(failover.switchover());
    objectivelyDownSince = Times.NEVER;
    guardUnsatisfied = false;
    writeRefusal = WriteRefusal.NONE;
    candidacy.crisisOver();
  }

  /** Every data node and every peer hears of the present configuration at once. */
  public void wantHello() {
    nodes().forEach(n -> n.hello.want());
    peerStates.values().forEach(o -> o.hello.want());
  }

  /** Everything that must survive a crash. */
  public DurableState.Primary durable() {
    if (durable.isEmpty()) {
      durable = Optional.of(buildDurable());
    }
    return durable.get();
  }

  private DurableState.Primary buildDurable() {
    Endpoint address = address();
    List<Endpoint> others = new ArrayList<>();
    for (DataNode replica : replicas.values()) {
      // The promoted replica is the primary already, and the former primary will be its replica.
      others.add(replica.address.equals(address) ? node.address : replica.address);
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
        settings,
        others,
        peers,
        pause.durable(),
        removals.all());
  }

  // The regular look.

  /** Everything is looked at now. */
  public void looked() {
    lookedAt = ctx.now;
    view = Optional.empty();
  }

  /**
   * Looks at everything in this step, after the event. Where that is much, a look serves the events
   * of some milliseconds, so that the work grows with the nodes and not with their square.
   */
  public void touch() {
    ctx.timers.setBy(this, Math.max(ctx.now, lookedAt + restMillis()));
  }

  /** How long an event may wait until it is looked at. */
  public long restMillis() {
    return (replicas.size() + peerStates.size()) / NODES_PER_MILLISECOND;
  }

  /** Looks at everything at this moment, unless something makes it look earlier. */
  public void wakeBy(long moment) {
    ctx.timers.setBy(this, moment);
  }

  /** How others are told of an address. */
  Endpoint spoken(Endpoint address) {
    return ctx.spoken(address);
  }

  /** Something changed that can be seen but has no consequences. */
  public void viewChanged() {
    view = Optional.empty();
  }

  /** The view made last, or a new one if anything was looked at since. */
  public SupervisorView.PrimaryView view(
      Function<WatchedPrimary, SupervisorView.PrimaryView> make) {
    if (view.isEmpty()) {
      view = Optional.of(make.apply(this));
    }
    return view.get();
  }
}
