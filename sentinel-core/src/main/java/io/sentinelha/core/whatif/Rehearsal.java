package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.ZoneSettings.NodeZone;
import io.sentinelha.core.engine.machine.Engine;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a copy of the engine through the failure of a master, in simulated time that starts at the
 * failure. All other nodes and peers behave as they were last seen.
 *
 * <p>Nothing is decided until down-after expires, so that time is skipped and the copy connects
 * just before its end. The cost therefore depends on the number of nodes, not on down-after.
 */
final class Rehearsal {

  /** How far the failover got. */
  enum Stage {
    FOUND_DOWN,
    HELD_BACK,
    STOOD,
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
   * @param awaitedMillis how long the election waited for the failed master to return
   */
  record End(
      Stage stage,
      Optional<Epoch> candidacy,
      PrimaryView primary,
      Map<Endpoint, Verdict> verdicts,
      long awaitedMillis) {}

  private record Planned(long moment, long sequence, Event event) {}

  /** The simulated latency of every request and save. */
  private static final long LATENCY_MILLIS = 1;

  /** How long before down-after expires the other nodes are connected. */
  private static final long LEAD_MILLIS = 100;

  /** Longer than agreement and an election take among supervisors that answer at once. */
  private static final long DECIDED_WITHIN_MILLIS = 1_500;

  /** Ten times what a hundred replicas and twenty supervisors take. */
  private static final int MOST_STEPS = 20_000;

  private static final long NO_TILT_MILLIS = Long.MAX_VALUE / 4;
  private static final long START = 0;

  private final Engine engine;
  private final String name;
  private final long downAfter;
  private final boolean savingFails;
  private final Map<Endpoint, NodeActor> nodes = new HashMap<>();
  private final Map<Endpoint, PeerActor> peers = new HashMap<>();
  private final Map<LinkId, Actor> actorOf = new HashMap<>();
  private final List<Effect.Open> heldBack = new ArrayList<>();
  private final PriorityQueue<Planned> queue =
      new PriorityQueue<>(
          (a, b) ->
              a.moment != b.moment
                  ? Long.compare(a.moment, b.moment)
                  : Long.compare(a.sequence, b.sequence));

  private long now = START;
  private long sequence;
  private boolean connected;
  private Stage stage = Stage.FOUND_DOWN;
  private Map<Endpoint, Verdict> verdicts = Map.of();
  private boolean ended;
  private final boolean isPaused;

  /** The time after which no election can succeed any more. */
  private long undecided;

  private long awaitedMillis;

  /** Prepares the copy; the {@code lost} nodes and peers fail together with the master. */
  Rehearsal(SupervisorView view, PrimaryView primary, Set<Endpoint> lost, long liveNow) {
    this.name = primary.name();
    this.downAfter = primary.settings().downAfterMillis();
    this.savingFails = view.savingFails();
    // Randomness affects only the timing, not which replica is chosen.
    RandomGenerator noChance = () -> 0L;
    this.engine = new Engine(state(view, primary), 0, noChance, START);
    long infoPeriod = view.periods().getOrDefault(Period.INFO_PERIOD.wireName(), 10_000L);
    Endpoint dead = primary.node().address();
    Furthest furthest = Furthest.among(primary);
    Event.Cause end = lost.contains(dead) ? Event.Cause.UNREACHABLE : Event.Cause.REFUSED;
    nodes.put(dead, NodeActor.dead(primary, end));
    for (NodeView replica : primary.replicas()) {
      NodeActor actor =
          lost.contains(replica.address())
              ? NodeActor.lost(replica, dead)
              : NodeActor.asSeen(
                  replica,
                  primary.eligibilityOf(replica),
                  dead,
                  furthest,
                  primary.settings(),
                  infoPeriod,
                  liveNow);
      nodes.put(replica.address(), actor);
    }
    primary
        .peers()
        .forEach(
            peer -> peers.put(peer.address(), PeerActor.asSeen(peer, primary.settings(), liveNow)));
    peers.replaceAll(
        (address, peer) -> lost.contains(address) ? new PeerActor(false, false) : peer);
    perform(engine.step(START, new Event.Retune(0, periods(view))));
    view.electorate().ifPresent(voters -> perform(engine.step(START, new Event.Voters(voters))));
    Optional<Restraint> restraint =
        primary
            .restraint()
            .filter(r -> r.until() > liveNow)
            .filter(r -> !r.reason().equals(Restraint.REPLICAS_RECEIVE_WRITES));
    this.isPaused = restraint.isPresent();
    restraint.ifPresent(r -> perform(engine.step(START, pause(r, liveNow))));
  }

  private Event pause(Restraint restraint, long liveNow) {
    long left = restraint.until() - liveNow;
    return new Event.PauseFailovers(0, name, left, 0, 1, restraint.reason());
  }

  private static DurableState state(SupervisorView view, PrimaryView primary) {
    return new DurableState(
        view.myId(),
        view.currentEpoch(),
        view.identity(),
        List.of(
            new DurableState.Primary(
                primary.name(),
                primary.node().address(),
                primary.configEpoch(),
                view.currentEpoch(), // The copy must not vote again in a past epoch.
                withKnownZones(primary),
                primary.replicas().stream().map(NodeView::address).toList(),
                primary.peers().stream()
                    .map(p -> new DurableState.Peer(p.runId(), p.address()))
                    .toList())));
  }

  private static PrimarySettings withKnownZones(PrimaryView primary) {
    List<NodeZone> known =
        primary.zones().entrySet().stream()
            .map(e -> new NodeZone(e.getKey(), e.getValue()))
            .toList();
    return primary.settings().withZones(primary.settings().zones().withNodes(known));
  }

  /** Disables tilt mode, which the jump in simulated time would trigger. */
  private static Map<Period, Long> periods(SupervisorView view) {
    Map<Period, Long> periods = new EnumMap<>(Period.class);
    view.periods()
        .forEach((word, millis) -> Period.named(word).ifPresent(p -> periods.put(p, millis)));
    periods.put(Period.TILT_TRIGGER, NO_TILT_MILLIS);
    return periods;
  }

  /** Runs until the outcome is clear. */
  End run() {
    work(START); // Replays the last INFO of the unreachable nodes.
    now = Math.max(START, downAfter - Math.min(LEAD_MILLIS, downAfter / 2));
    connected = true;
    List.copyOf(heldBack).forEach(this::connect);
    undecided = downAfter + DECIDED_WITHIN_MILLIS;
    for (int steps = 0; steps < MOST_STEPS && !ended; steps++) {
      Planned next = queue.peek();
      long moment = next == null ? engine.nextWake() : Math.min(next.moment, engine.nextWake());
      boolean hopeless = stage.compareTo(Stage.ELECTED) < 0 && moment > undecided;
      if (hopeless) {
        break;
      }
      work(Math.max(now, moment));
    }
    PrimaryView after = after();
    if (verdicts.isEmpty()) {
      verdicts = judge();
    }
    return new End(stage, candidacy(), after, verdicts, awaitedMillis);
  }

  private PrimaryView after() {
    return Optional.ofNullable(engine.view().primaries().get(name)).orElseThrow();
  }

  /** The epoch of the election, if one was started. */
  private Optional<Epoch> candidacy() {
    return stage.compareTo(Stage.STOOD) < 0
        ? Optional.empty()
        : Optional.of(engine.view().currentEpoch());
  }

  /** Delivers all events that are due at this time. */
  private void work(long moment) {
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

  private void open(Effect.Open order) {
    if (order.kind() != ChannelKind.COMMAND) {
      return; // Hellos are not simulated.
    }
    Optional<Actor> actor = actorAt(order);
    if (actor.isEmpty()) {
      return;
    }
    actorOf.put(order.link(), actor.get());
    if (!actor.get().isAlive()) {
      if (now == START) {
        lastWords(order, actor.get());
      }
    } else if (connected) {
      connect(order);
    } else {
      heldBack.add(order);
    }
  }

  private Optional<Actor> actorAt(Effect.Open order) {
    return order.audience() == Effect.Audience.PEER
        ? Optional.ofNullable(peers.get(order.address()))
        : Optional.ofNullable(nodes.get(order.address()));
  }

  /** Gives the engine an unreachable node's last INFO, then closes the connection. */
  private void lastWords(Effect.Open order, Actor actor) {
    if (actor instanceof NodeActor node) {
      plan(0, new Event.ChannelOpened(order.link(), order.kind(), order.attempt(), ""));
      Stream.concat(node.earlierReport().stream(), node.lastReport().stream())
          .forEach(
              info ->
                  plan(
                      0, new Event.InfoAnswered(order.link(), order.attempt(), Optional.of(info))));
      plan(0, new Event.PingAnswered(order.link(), order.attempt(), Event.PingReply.PONG));
      plan(0, new Event.ChannelClosed(order.link(), order.kind(), order.attempt(), node.end()));
    }
  }

  private void connect(Effect.Open order) {
    plan(0, new Event.ChannelOpened(order.link(), order.kind(), order.attempt(), ""));
    if (actorOf.get(order.link()) instanceof NodeActor node && node.earlierReport().isPresent()) {
      plan(0, new Event.InfoAnswered(order.link(), order.attempt(), node.earlierReport()));
    }
  }

  /** Follows the failover's progress by the published events. */
  private void note(String event) {
    switch (event) {
      case "+failover-held-back" -> {
        stage = Stage.HELD_BACK;
        waitForTheDead();
      }
      case "+try-failover" -> stage = Stage.STOOD;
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
      case "+selected-slave" -> verdicts = judge();
      case "+promoted-slave" -> {
        stage = Stage.PROMOTED;
        ended = true;
      }
      default -> {}
    }
  }

  /** Without a pause, the failover is blocked only while it waits for the master to return. */
  private void waitForTheDead() {
    Optional<Restraint> restraint = after().restraint();
    if (!isPaused && restraint.isPresent()) {
      awaitedMillis = restraint.get().until() - now;
      undecided = restraint.get().until() + DECIDED_WITHIN_MILLIS;
    }
  }

  private Map<Endpoint, Verdict> judge() {
    return engine.judgeReplicas(name).stream()
        .collect(
            Collectors.toMap(
                Verdict::replica, Function.identity(), (a, b) -> a, LinkedHashMap::new));
  }
}
