package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongFunction;

/** Drives one engine in a test: feeds events, collects effects and simulates the disk. */
public final class EngineFixture {

  public static final String ME = "0".repeat(40);
  public static final Endpoint MASTER = new Endpoint("10.0.0.1", 6379);
  public static final String NAME = "p";

  public final List<Effect> effects = new ArrayList<>();
  private final SupervisorEngine engine;
  private boolean diskAnswers = true;
  private boolean isAlone;
  private long now;
  private long lastRequest;

  public EngineFixture(DurableState loaded) {
    engine = new SupervisorEngine(loaded, 26379, new SplittableRandom(1), now);
    feed(new Event.Started());
  }

  public static EngineFixture fresh() {
    return new EngineFixture(state(Epoch.ZERO, Epoch.ZERO));
  }

  /** A state with one master and no replicas or peers. */
  public static DurableState state(Epoch current, Epoch leader) {
    return state(current, leader, 1_000);
  }

  public static DurableState state(long downAfterMillis) {
    return state(Epoch.ZERO, Epoch.ZERO, downAfterMillis);
  }

  public static DurableState state(Endpoint master) {
    return state(master, Epoch.ZERO, Epoch.ZERO, downAfter(1_000), List.of());
  }

  /** A state with one master, these settings and peers, and no replicas. */
  public static DurableState state(PrimarySettings settings, List<DurableState.Peer> peers) {
    return state(MASTER, Epoch.ZERO, Epoch.ZERO, settings, peers);
  }

  private static DurableState state(Epoch current, Epoch leader, long downAfterMillis) {
    return state(MASTER, current, leader, downAfter(downAfterMillis), List.of());
  }

  private static DurableState state(
      Endpoint master,
      Epoch current,
      Epoch leader,
      PrimarySettings settings,
      List<DurableState.Peer> peers) {
    return new DurableState(
        ME,
        current,
        DurableState.Identity.DEFAULT,
        List.of(
            new DurableState.Primary(
                NAME, master, Epoch.ZERO, leader, settings, List.of(), peers)));
  }

  private static PrimarySettings downAfter(long millis) {
    return PrimarySettings.defaults(2).withDownAfterMillis(millis);
  }

  /** From now on saves stay unanswered until {@link #saved} or {@link #saveFailed}. */
  public EngineFixture withSlowDisk() {
    diskAnswers = false;
    return this;
  }

  /** Makes every connection attempt fail. */
  public EngineFixture alone() {
    isAlone = true;
    List.copyOf(effects).forEach(this::refuse);
    return this;
  }

  private void refuse(Effect effect) {
    if (effect instanceof Effect.Open open) {
      closed(open, Event.Cause.UNREACHABLE);
    }
  }

  public void feed(Event event) {
    List<Effect> out = engine.step(now, event);
    engine.checkInvariants();
    effects.addAll(out);
    if (isAlone) {
      out.forEach(this::refuse);
    }
    if (diskAnswers) {
      for (Effect effect : out) {
        if (effect instanceof Effect.Save save) {
          feed(new Event.Saved(save.version()));
        }
      }
    }
  }

  /** Advances time like the runtime, waking the engine at its deadlines. */
  public void advance(long millis) {
    long end = now + millis;
    while (now < end) {
      now = Math.min(end, Math.max(now + 1, engine.nextWake()));
      feed(new Event.Tick());
    }
  }

  public long now() {
    return now;
  }

  /** Advances time without waking the engine, as when the process is stalled. */
  public void stall(long millis) {
    now += millis;
    feed(new Event.Tick());
  }

  /** Sends a command and returns its reply, if that is immediate. */
  public Optional<EngineReply> ask(LongFunction<Event> question) {
    long id = ++lastRequest;
    feed(question.apply(id));
    return answer(id);
  }

  public Optional<EngineReply> answer(long id) {
    return effects.stream()
        .filter(e -> e instanceof Effect.Answer a && a.requestId() == id)
        .map(e -> ((Effect.Answer) e).reply())
        .findFirst();
  }

  /** Asks for a vote as a peer does. */
  public Optional<EngineReply> askVote(long epoch, String candidate) {
    return ask(
        id -> new Event.IsDownAsked(id, MASTER.host(), MASTER.port(), epoch, candidate, 0, false));
  }

  public Effect.Save lastSave() {
    return effects.stream()
        .filter(Effect.Save.class::isInstance)
        .map(Effect.Save.class::cast)
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  public void saved() {
    feed(new Event.Saved(lastSave().version()));
  }

  public void saveFailed() {
    feed(new Event.SaveFailed(lastSave().version(), "disk full"));
  }

  /** The names and payloads of the published events, in order. */
  public List<String> announced() {
    return effects.stream()
        .filter(Effect.Announce.class::isInstance)
        .map(e -> ((Effect.Announce) e).notice())
        .map(n -> n.event() + " " + n.details())
        .toList();
  }

  /** The last effect that opens a command connection to a node. */
  public Effect.Open channel(Endpoint node) {
    return effects.stream()
        .filter(Effect.Open.class::isInstance)
        .map(Effect.Open.class::cast)
        .filter(open -> open.kind() == ChannelKind.COMMAND && open.address().equals(node))
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  public void connect(Endpoint node) {
    opened(channel(node));
  }

  /** Connects, and answers the first PING, after which the node counts as running. */
  public void reach(Endpoint node) {
    connect(node);
    Effect.Open open = channel(node);
    feed(new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG));
  }

  public void opened(Effect.Open open) {
    feed(new Event.ChannelOpened(open.link(), open.kind(), open.attempt(), "10.0.0.8"));
  }

  public void closed(Effect.Open open, Event.Cause cause) {
    feed(new Event.ChannelClosed(open.link(), open.kind(), open.attempt(), cause));
  }

  /** Replies to INFO on behalf of a node. */
  public void answerInfo(Endpoint node, String info) {
    Effect.Open open = channel(node);
    Optional<NodeInfo> report = Optional.of(NodeInfo.parse(info + "\r\n"));
    feed(new Event.InfoAnswered(open.link(), open.attempt(), report));
  }

  /** The result of replica selection at this moment. */
  public List<Account.Verdict> verdicts() {
    return engine.rankReplicas(NAME);
  }

  public SupervisorView view() {
    return engine.view();
  }

  public SupervisorView.PrimaryView master() {
    return Optional.ofNullable(view().primaries().get(NAME)).orElseThrow();
  }
}
