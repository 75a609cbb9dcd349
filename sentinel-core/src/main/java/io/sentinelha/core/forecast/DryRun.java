package io.sentinelha.core.forecast;

import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.ZoneSettings.NodeZone;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.standby.StandbyMemory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Runs a copy of the engine through the failure of a master, in simulated time that starts at the
 * failure. All other nodes and peers behave as they were last seen.
 *
 * <p>Nothing is decided until down-after expires, so that time is skipped and the copy connects
 * just before its end. The cost therefore depends on the number of nodes, not on down-after.
 */
final class DryRun {

  /** How far the failover got. */
  enum Stage {
    MARKED_DOWN,
    BLOCKED,
    ELECTION_STARTED,
    ELECTED,
    NO_GOOD_REPLICA,
    UNSAFE,
    PROMOTED
  }

  /**
   * The result of a dry run.
   *
   * @param candidacy the epoch of the election; empty if none was started
   * @param verdicts the selection result for each replica
   * @param obstacle what held back the election, with the time that was left
   */
  record End(
      Stage stage,
      Optional<Epoch> candidacy,
      PrimaryView master,
      List<Verdict> verdicts,
      Optional<Restraint> obstacle) {}

  private record Planned(long moment, long sequence, Event event) {}

  /** The simulated latency of every request and save. */
  private static final long LATENCY_MILLIS = 1;

  /** How long before down-after expires the other nodes are connected. */
  private static final long LEAD_MILLIS = 100;

  /** Longer than agreement and an election take among supervisors that answer at once. */
  private static final long DECIDED_WITHIN_MILLIS = 1_500;

  /** Ten times what a hundred replicas and twenty supervisors take. */
  private static final int MAX_STEPS = 20_000;

  private static final long NO_TILT_MILLIS = Long.MAX_VALUE / 4;
  private static final long START = 0;

  private final SupervisorEngine engine;
  private final String name;
  private final long downAfter;
  private final boolean savingFails;
  private final Map<Endpoint, SimulatedNode> nodes = new HashMap<>();
  private final Map<Endpoint, SimulatedPeer> peers = new HashMap<>();
  private final Map<LinkId, SimulatedParty> actorOf = new HashMap<>();
  private final List<Effect.Open> deferredOpens = new ArrayList<>();
  private final PriorityQueue<Planned> queue =
      new PriorityQueue<>(
          Comparator.comparingLong(Planned::moment).thenComparingLong(Planned::sequence));

  private long now = START;
  private long sequence;
  private boolean connected;
  private Stage stage = Stage.MARKED_DOWN;
  private List<Verdict> verdicts = List.of();
  private boolean ended;
  private Optional<Restraint> obstacle;

  /** Prepares the copy; the {@code lost} nodes and peers fail together with the master. */
  DryRun(SupervisorView view, PrimaryView master, Set<Endpoint> lost, long liveNow) {
    this.name = master.name();
    this.downAfter = master.settings().downAfterMillis();
    this.savingFails = view.savingFails();
    // Randomness affects only the timing, not which replica is chosen.
    RandomGenerator fixedRandom = () -> 0L;
    this.engine = new SupervisorEngine(state(view, master), 0, fixedRandom, START);
    long infoPeriod = view.periods().getOrDefault(TunablePeriod.INFO_PERIOD.wireName(), 10_000L);
    Endpoint dead = master.node().address();
    OffsetEstimator furthest = new OffsetEstimator(master.nodes().toList());
    Event.Cause end = lost.contains(dead) ? Event.Cause.UNREACHABLE : Event.Cause.REFUSED;
    nodes.put(dead, SimulatedNode.dead(master, end));
    for (NodeView replica : master.replicas()) {
      SimulatedNode actor =
          lost.contains(replica.address()) || isOutranked(master, replica)
              ? SimulatedNode.lost(replica, dead)
              : SimulatedNode.asSeen(
                  replica,
                  master.eligibilityOf(replica),
                  dead,
                  furthest,
                  master.settings(),
                  infoPeriod,
                  liveNow);
      nodes.put(replica.address(), actor);
    }
    for (PeerView peer : master.peers()) {
      peers.put(
          peer.address(),
          lost.contains(peer.address())
              ? new SimulatedPeer(false, false, false)
              : SimulatedPeer.asSeen(peer, master.settings(), liveNow));
    }
    perform(engine.step(START, new Event.Retune(0, periods(view))));
    view.electorate().ifPresent(voters -> perform(engine.step(START, new Event.Voters(voters))));
    obstacle = master.restraint().filter(r -> r.until() > liveNow).map(r -> r.countedFrom(liveNow));
    obstacle.ifPresent(r -> perform(engine.step(START, continuing(r))));
  }

  /** An operator's restraint blocks the copy too. A protective wait is reported, not repeated. */
  private Event continuing(Restraint live) {
    return live.isProtective()
        ? new Event.Set(0, name, List.of("max-failover-delay", "0"))
        : new Event.PauseFailovers(0, name, live.until(), 0, 1, live.reason());
  }

  /** An unrelated server is the last resort. The copy cannot know which one that is. */
  static boolean isOutranked(PrimaryView master, NodeView replica) {
    Predicate<NodeView> isUnrelated =
        r -> master.leftAlone().get(r.address()) == LeftAlone.UNRELATED;
    return isUnrelated.test(replica)
        && (master.eligibilityOf(replica).exclusion().isPresent()
            || master.replicas().stream()
                .anyMatch(
                    isUnrelated.negate().and(r -> master.eligibilityOf(r).exclusion().isEmpty())));
  }

  private static DurableState state(SupervisorView view, PrimaryView master) {
    return new DurableState(
        view.myId(),
        view.currentEpoch(),
        view.identity(),
        List.of(
            new DurableState.Primary(
                master.name(),
                master.node().address(),
                master.configEpoch(),
                view.currentEpoch(), // The copy must not vote again in a past epoch.
                withKnownZones(master),
                master.replicas().stream().map(NodeView::address).toList(),
                master.peers().stream()
                    .map(p -> new DurableState.Peer(p.runId(), p.address()))
                    .toList(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                new SavedRole(settled(master.standby().record()), List.of(), StandbyMemory.NONE),
                Optional.empty(),
                master.stock().map(stock -> stock.memory().vouching(true)).orElse(StockMemory.NONE),
                currentCopies(master))));
  }

  /** The copy has not watched the group, so it gets the live supervisor's judgement. */
  private static Map<Endpoint, SavedCopy> currentCopies(PrimaryView master) {
    Map<Endpoint, SavedCopy> copies = new LinkedHashMap<>();
    for (NodeView replica : master.replicas()) {
      boolean isLagging = master.eligibilityOf(replica).isLagging();
      copies.put(
          replica.address(), SavedCopy.of(isLagging ? CopyState.COVERED : CopyState.CURRENT));
    }
    return copies;
  }

  /** The simulated peers keep no record, so they could not finish a change of the role. */
  private static RoleRecord settled(RoleRecord role) {
    return RoleRecord.NONE.choose(role.chosen());
  }

  private static PrimarySettings withKnownZones(PrimaryView master) {
    List<NodeZone> known =
        master.zones().entrySet().stream()
            .map(e -> new NodeZone(e.getKey(), e.getValue()))
            .toList();
    return master.settings().withZones(master.settings().zones().withNodes(known));
  }

  /** Disables tilt mode, which the jump in simulated time would trigger. */
  private static Map<TunablePeriod, Long> periods(SupervisorView view) {
    Map<TunablePeriod, Long> periods = new EnumMap<>(TunablePeriod.class);
    view.periods()
        .forEach(
            (word, millis) -> TunablePeriod.named(word).ifPresent(p -> periods.put(p, millis)));
    periods.put(TunablePeriod.TILT_TRIGGER, NO_TILT_MILLIS);
    return periods;
  }

  /** Runs until the outcome is clear. */
  End run() {
    advanceTo(START); // Replays the last INFO of the unreachable nodes.
    // A save that ended only after the jump would look like a slow disk, and delay the election.
    for (int steps = 0; steps < MAX_STEPS && !queue.isEmpty(); steps++) {
      advanceTo(queue.element().moment);
    }
    now = Math.max(now, downAfter - Math.min(LEAD_MILLIS, downAfter / 2));
    connected = true;
    List.copyOf(deferredOpens).forEach(this::connect);
    long undecided = downAfter + DECIDED_WITHIN_MILLIS; // No election can succeed after this.
    for (int steps = 0; steps < MAX_STEPS && !ended; steps++) {
      Planned next = queue.peek();
      long moment = next == null ? engine.nextWake() : Math.min(next.moment, engine.nextWake());
      boolean hopeless = stage.compareTo(Stage.ELECTED) < 0 && moment > undecided;
      if (hopeless) {
        break;
      }
      advanceTo(Math.max(now, moment));
    }
    PrimaryView after = after();
    if (verdicts.isEmpty()) {
      verdicts = engine.rankReplicas(name);
    }
    return new End(stage, candidacy(), after, verdicts, obstacle);
  }

  private PrimaryView after() {
    return Optional.ofNullable(engine.view().primaries().get(name)).orElseThrow();
  }

  /** The epoch of the election, if one was started. */
  private Optional<Epoch> candidacy() {
    return stage.compareTo(Stage.ELECTION_STARTED) < 0
        ? Optional.empty()
        : Optional.of(engine.view().currentEpoch());
  }

  /** Delivers all events that are due at this time. */
  private void advanceTo(long moment) {
    now = moment;
    perform(engine.step(now, new Event.Tick()));
    while (!queue.isEmpty() && queue.peek().moment <= now) {
      perform(engine.step(now, queue.remove().event));
    }
  }

  private void plan(long delay, Event event) {
    queue.add(new Planned(now + delay, sequence++, event));
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.Open open) {
        open(open);
      } else if (effect instanceof Effect.Send send) {
        Optional.ofNullable(actorOf.get(send.link()))
            .flatMap(actor -> actor.answer(send, now))
            .ifPresent(answer -> plan(LATENCY_MILLIS, answer));
      } else if (effect instanceof Effect.Save save) {
        plan(
            LATENCY_MILLIS,
            savingFails
                ? new Event.SaveFailed(save.version(), "")
                : new Event.Saved(save.version()));
      } else if (effect instanceof Effect.Announce announce) {
        note(announce.notice().event());
      }
      // Other effects do not influence the outcome.
    }
  }

  private void open(Effect.Open request) {
    if (request.kind() != ChannelKind.COMMAND) {
      return; // Hellos are not simulated.
    }
    SimulatedParty actor =
        (request.audience() == Effect.Audience.PEER ? peers : nodes).get(request.address());
    if (actor == null) {
      return;
    }
    actorOf.put(request.link(), actor);
    if (!actor.isAlive()) {
      if (now == START && actor instanceof SimulatedNode node) {
        replayLastInfo(request, node);
      }
    } else if (connected) {
      connect(request);
    } else {
      deferredOpens.add(request);
    }
  }

  /** Gives the engine an unreachable node's last INFO, then closes the connection. */
  private void replayLastInfo(Effect.Open request, SimulatedNode node) {
    plan(0, new Event.ChannelOpened(request.link(), request.kind(), request.attempt(), ""));
    planInfo(request, node.earlierInfoReply());
    planInfo(request, node.lastInfoReply());
    plan(0, new Event.PingAnswered(request.link(), request.attempt(), Event.PingReply.PONG));
    plan(0, new Event.ChannelClosed(request.link(), request.kind(), request.attempt(), node.end()));
  }

  private void connect(Effect.Open request) {
    plan(0, new Event.ChannelOpened(request.link(), request.kind(), request.attempt(), ""));
    if (actorOf.get(request.link()) instanceof SimulatedNode node) {
      planInfo(request, node.earlierInfoReply());
    }
  }

  private void planInfo(Effect.Open request, Optional<NodeInfo> info) {
    if (info.isPresent()) {
      plan(0, new Event.InfoAnswered(request.link(), request.attempt(), info));
    }
  }

  /** Follows the failover's progress by the published events. */
  private void note(String event) {
    switch (event) {
      case "+failover-held-back" -> {
        stage = Stage.BLOCKED;
        awaitFailedMaster();
      }
      case "+try-failover" -> stage = Stage.ELECTION_STARTED;
      case "+elected-leader" -> stage = Stage.ELECTED;
      case "-failover-abort-not-elected", "-failover-abort-slave-timeout" -> ended = true;
      case "-failover-abort-no-good-slave" -> {
        stage = Stage.NO_GOOD_REPLICA;
        ended = true;
      }
      case "-failover-abort-unsafe" -> {
        stage = Stage.UNSAFE;
        ended = true;
      }
      case "+selected-slave" -> verdicts = engine.rankReplicas(name);
      // A lossless group may first wait for hellos or for a copy, which are not simulated.
      case "+failover-state-send-slaveof-noone", "+slave-copies", "+promoted-slave" -> {
        stage = Stage.PROMOTED;
        ended = true;
      }
      default -> {}
    }
  }

  /** Unless the live engine is blocked already, this is a wait for the master to return. */
  private void awaitFailedMaster() {
    Optional<Restraint> restraint = after().restraint();
    if (obstacle.isEmpty() && restraint.isPresent()) {
      obstacle = Optional.of(restraint.get().countedFrom(now));
      // Skip the wait, so that the cost does not depend on its length.
      plan(0, continuing(restraint.get()));
    }
  }
}
