package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.CopyReport;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.RoleAnswer;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.core.hello.HelloAuth;
import io.sentinelha.core.hello.HelloAuthenticator;
import io.sentinelha.core.recorder.Recorder;
import io.sentinelha.core.state.StateDelta;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** A simulated supervisor: the production engine with a simulated network, disk and timers. */
public final class SimulatedSupervisor extends SimulatedSentinel {

  /** Runs one engine step, so that tests can record it. */
  @FunctionalInterface
  interface Stepper {
    List<Effect> step(SupervisorEngine engine, long now, Event event);
  }

  final List<Account> failoverRecords = new ArrayList<>();
  private static final int LAG_PROBE_MILLIS = 90;

  private RandomGenerator random;
  private final Map<Long, SimulatedConnection> connections = new HashMap<>();
  private final Map<Long, Consumer<EngineReply>> pendingRequests = new HashMap<>();

  /** The last INFO from each server since the engine started, by host index. */
  private final Map<Integer, NodeInfo> lastInfos = new HashMap<>();

  private final DurableState firstState;
  private DurableState disk;

  /**
   * The configuration file. A start reads it and the vote file, which holds the rest of the disk.
   */
  private DurableState rewritten;

  private Map<TunablePeriod, Long> periods = Map.of();
  private SupervisorEngine engine;

  /** Apart from the run's random numbers, so that a seed's other choices stay as they are. */
  private final RandomGenerator nonces = new SplittableRandom(index);

  private HelloAuthenticator hellos;
  private long lastRequest;
  private long wakePlanned = Long.MAX_VALUE;
  private long probedAt;
  private boolean isProbing;
  private boolean diskBusy;
  private Optional<Effect.Save> waitingSave = Optional.empty();
  private UnaryOperator<SupervisorEngine> beforeStep = UnaryOperator.identity();
  private Stepper stepper = SupervisorEngine::step;

  public SimulatedSupervisor(
      SimulationRun world,
      String name,
      Endpoint address,
      DurableState initial,
      RandomGenerator random) {
    super(world, name, address);
    world.add(this);
    this.firstState = initial;
    this.disk = initial;
    this.rewritten = initial;
    this.random = random;
    this.engine = boot();
    this.hellos = authenticator(HelloAuth.OFF);
  }

  private SupervisorEngine boot() {
    return new SupervisorEngine(disk, address.port(), random, localNow());
  }

  private HelloAuthenticator authenticator(HelloAuth auth) {
    return new HelloAuthenticator(auth, disk.myId(), nonces, this::localNow);
  }

  /** Call it while the supervisor is not running. */
  public void authenticateHellos(HelloAuth auth) {
    hellos = authenticator(auth);
  }

  HelloAuthenticator hellos() {
    return hellos;
  }

  /** Sets timing overrides that are applied at every start. */
  public void tune(Map<TunablePeriod, Long> wanted) {
    periods = wanted;
  }

  /** Sets a hook that may replace the engine before each step. */
  void replaceEngineWith(UnaryOperator<SupervisorEngine> replaceEngineWith) {
    beforeStep = replaceEngineWith;
  }

  RandomGenerator random() {
    return random;
  }

  /** Records all steps. Call before the supervisor starts. */
  void recordWith(Recorder recorder) {
    random = recorder.random();
    stepper = recorder::step;
    engine = boot();
  }

  SupervisorEngine engine() {
    return engine;
  }

  @Override
  public void begin() {
    for (SimulationObserver observer : world.observers()) {
      observer.started(this, disk);
    }
    disk.primaries().forEach(master -> master.pause().ifPresent(p -> restore(master, p)));
    feed(new Event.Started());
    if (!periods.isEmpty()) {
      ask(id -> new Event.Retune(id, periods), reply -> {});
    }
  }

  /** Restores a saved pause, using simulated time as the wall clock. */
  private void restore(DurableState.Primary master, DurableState.Pause pause) {
    long left = pause.until() - world.scheduler.now();
    feed(
        new Event.PauseFailovers(
            0, master.name(), left, world.scheduler.now(), pause.stamp(), pause.reason()));
  }

  public SupervisorView view() {
    return engine.view();
  }

  public SupervisorView.PrimaryView master(String masterName) {
    return Optional.ofNullable(view().primaries().get(masterName)).orElseThrow();
  }

  public DurableState disk() {
    return disk;
  }

  /** The last INFO from a server since the engine started. */
  public Optional<NodeInfo> lastInfoOf(SimulatedDataServer node) {
    return Optional.ofNullable(lastInfos.get(node.index));
  }

  @Override
  public String runId() {
    return disk.myId();
  }

  @Override
  public Optional<Endpoint> addressOf(String masterName) {
    return Optional.ofNullable(view().primaries().get(masterName))
        .filter(master -> master.heldBackBy().isEmpty())
        .map(SupervisorView.PrimaryView::address);
  }

  @Override
  public boolean isFailingOver(String masterName) {
    return master(masterName).isFailingOver();
  }

  @Override
  public int peersOf(String masterName) {
    return master(masterName).peers().size();
  }

  @Override
  public int replicasOf(String masterName) {
    return master(masterName).replicas().size();
  }

  @Override
  public PersistedElectionState persistedState(String masterName) {
    for (DurableState.Primary p : disk.primaries()) {
      if (p.name().equals(masterName)) {
        return new PersistedElectionState(
            disk.currentEpoch().value(),
            p.leaderEpoch().value(),
            p.configEpoch().value(),
            p.address(),
            p.peers().size() + 1);
      }
    }
    throw new AssertionError(name + " does not watch " + masterName);
  }

  /** Submits a request from an operator or a peer. The reply may come later or never. */
  public void ask(LongFunction<Event> question, Consumer<EngineReply> then) {
    long id = ++lastRequest;
    pendingRequests.put(id, then);
    feed(question.apply(id));
  }

  @Override
  protected void died() {
    connections.values().forEach(SimulatedConnection::closedByClient);
    connections.clear();
    pendingRequests.clear();
    lastInfos.clear();
    wakePlanned = Long.MAX_VALUE;
    isProbing = false;
    diskBusy = false;
    waitingSave = Optional.empty();
  }

  /** Restarts from the state on disk. */
  @Override
  public void restart() {
    start();
    engine = boot();
    hellos = authenticator(hellos.auth());
    begin();
  }

  /** Restarts from its initial configuration, as if the saved state were lost. */
  void restartWithFirstState() {
    restartWith(firstState);
  }

  /** Restarts on a new disk, with a new id, and with these {@code known-replica} lines. */
  void restartOnNewDisk(List<Endpoint> replicas) {
    List<DurableState.Primary> masters =
        firstState.primaries().stream()
            .map(first ->
                new DurableState.Primary(
                    first.name(),
                    first.address(),
                    Epoch.ZERO,
                    Epoch.ZERO,
                    first.settings(),
                    replicas,
                    List.of()))
            .toList();
    restartWith(new DurableState(world.newId(), Epoch.ZERO, firstState.identity(), masters));
  }

  /** Restarts from other files, such as a backup. */
  public void restartWith(DurableState state) {
    disk = state;
    rewritten = state;
    restart();
  }

  @Override
  public void resume() {
    super.resume();
    feed(new Event.Tick());
  }

  @Override
  protected void onEvent(SimulatedConnection connection, Event event) {
    if (event instanceof Event.ChannelClosed) {
      connection.markCloseDelivered();
    }
    // The engine ignores replies that arrive after the connection has closed.
    if (event instanceof Event.InfoAnswered answer
        && answer.info().isPresent()
        && !connection.isCloseDelivered()) {
      lastInfos.put(connection.server.index, answer.info().get());
    }
    for (Event passed : hellos.incoming(event)) {
      if (event instanceof Event.HelloHeard message && passed instanceof Event.HelloHeard) {
        for (SimulationObserver observer : world.observers()) {
          observer.helloAccepted(this, message.payload());
        }
      }
      feed(passed);
    }
  }

  public void feed(Event event) {
    if (!isRunning()) {
      return;
    }
    DecisionHash.of(event, world.journal);
    engine = beforeStep.apply(engine);
    List<Effect> effects = stepper.step(engine, localNow(), event);
    engine.checkInvariants();
    for (SimulationObserver observer : world.observers()) {
      observer.stepped(this);
    }
    int incarnationAtStart = incarnation();
    for (int i = 0; i < effects.size() && incarnationAtStart == incarnation(); i++) {
      Effect effect = effects.get(i);
      DecisionHash.of(effect, world.journal);
      hellos.outgoing(effect).forEach(this::perform);
    }
    if (incarnationAtStart == incarnation()) {
      probeLag();
      planWake();
    }
  }

  /** Probes the event loop's lag, as the production shell does. */
  private void probeLag() {
    long now = localNow();
    if (!isProbing && now - probedAt >= LAG_PROBE_MILLIS) {
      isProbing = true;
      probedAt = now;
      int incarnationAtStart = incarnation();
      world.scheduler.in(
          1,
          () -> {
            if (incarnationAtStart == incarnation()) {
              receive(() -> {
                isProbing = false;
                feed(new Event.Heard(now));
              });
            }
          });
    }
  }

  private void planWake() {
    long wake = engine.nextWake();
    if (wake < wakePlanned) {
      wakePlanned = wake;
      int incarnationAtStart = incarnation();
      world.scheduler.in(untilLocal(wake), () -> wake(incarnationAtStart, wake));
    }
  }

  /** Sends the engine a tick, unless its deadline has moved meanwhile. */
  private void wake(int plannedIncarnation, long planned) {
    if (plannedIncarnation != incarnation() || wakePlanned != planned) {
      return;
    }
    wakePlanned = Long.MAX_VALUE;
    if (isPaused()) {
      return; // Resuming sends a tick.
    }
    if (engine.nextWake() > localNow()) {
      planWake();
    } else {
      feed(new Event.Tick());
    }
  }

  private static long key(LinkId link, ChannelKind kind) {
    return 2 * link.value() + (kind == ChannelKind.COMMAND ? 0 : 1);
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Send send -> {
        SimulatedConnection connection = connections.get(key(send.link(), ChannelKind.COMMAND));
        if (connection != null && connection.attempt() == send.attempt()) {
          send(connection, send.request());
        }
      }
      case Effect.Save save -> {
        for (SimulationObserver observer : world.observers()) {
          observer.saveRequested(this, save.state());
        }
        save(save);
      }
      case Effect.Answer answer -> {
        Consumer<EngineReply> then = pendingRequests.remove(answer.requestId());
        if (then != null) {
          then.accept(answer.reply());
        }
      }
      case Effect.Announce announcement -> announce(announcement.notice());
      default -> performLink(effect);
    }
  }

  private void performLink(Effect effect) {
    switch (effect) {
      case Effect.Open open -> {
        SimulatedConnection opening =
            connect(open.link(), open.kind(), open.attempt(), open.address(), open.timeoutMillis());
        SimulatedConnection former = connections.put(key(open.link(), open.kind()), opening);
        if (former != null) {
          former.closedByClient();
        }
      }
      case Effect.Close close -> {
        SimulatedConnection connection = connections.get(key(close.link(), close.kind()));
        if (connection != null && connection.attempt() == close.attempt()) {
          connections.remove(key(close.link(), close.kind()));
          connection.closedByClient();
        }
      }
      case Effect.RecordFailover chronicle -> failoverRecords.add(chronicle.account());
      case Effect.Exit _ -> kill();
      default -> throw new AssertionError("unhandled effect  " + effect);
    }
  }

  /** Runs one save at a time. A newer pending save replaces an older one. */
  private void save(Effect.Save order) {
    if (diskBusy) {
      waitingSave = Optional.of(order);
      return;
    }
    diskBusy = true;
    int incarnationAtStart = incarnation();
    world.scheduler.in(
        diskLatency(),
        () -> {
          if (incarnationAtStart == incarnation()) {
            // A crash loses a save in progress, but a paused process still completes it.
            boolean failed = diskFails();
            if (!failed) {
              write(order);
            }
            receive(() -> saved(order, failed));
          }
        });
  }

  private void write(Effect.Save order) {
    DurableState before = disk;
    DurableState state = order.state();
    Optional<StateDelta> votes =
        StateDelta.between(rewritten, state).filter(any -> !order.isRequested());
    rewritten = votes.isPresent() ? rewritten : state;
    disk = votes.map(delta -> delta.applyTo(rewritten)).orElse(state);
    for (SimulationObserver observer : world.observers()) {
      observer.saved(this, before, disk);
    }
  }

  private void saved(Effect.Save order, boolean failed) {
    diskBusy = false;
    Optional<Effect.Save> next = waitingSave;
    waitingSave = Optional.empty();
    next.ifPresent(this::save);
    feed(
        failed
            ? new Event.SaveFailed(order.version(), "disk full")
            : new Event.Saved(order.version()));
  }

  private String rememberedViews() {
    return disk.primaries().stream()
        .flatMap(m -> m.view().map(view -> "\nsentinelha_view:" + view + " " + m.name()).stream())
        .collect(Collectors.joining());
  }

  @Override
  protected void handle(SimulatedConnection from, LinkRequest request) {
    long attempt = from.attempt();
    switch (request) {
      case LinkRequest.Ping _ ->
          from.toClient(new Event.PingAnswered(from.link(), attempt, Event.PingReply.PONG));
      case LinkRequest.Info _ -> {
        Optional<NodeInfo> info =
            Optional.of(
                NodeInfo.parse(
                    "sentinelha_version:1\nsentinelha_votes:"
                        + (engine.canVote() ? 1 : 0)
                        + "\navailability_zone:"
                        + disk.identity().zone()
                        + rememberedViews()));
        from.toClient(new Event.InfoAnswered(from.link(), attempt, info));
      }
      case LinkRequest.Hello hello -> {
        feed(new Event.HelloTold(hello.payload()));
        from.toClient(new Event.HelloAnswered(from.link(), attempt, hello.masterId(), true));
      }
      case LinkRequest.IsDown question -> {
        String candidate = question.candidate().orElse("*");
        ask(
            id ->
                new Event.IsDownAsked(
                    id,
                    question.address().host(),
                    question.address().port(),
                    question.epoch(),
                    candidate,
                    question.electorate(),
                    question.ordered()),
            reply -> {
              if (reply instanceof EngineReply.DownState state) {
                answer(from, question, state);
              }
            });
      }
      case LinkRequest.SendRemovals tell ->
          ask(
              id -> new Event.RemovalsTold(id, tell.name(), tell.removals()),
              reply ->
                  from.toClient(
                      new Event.RemovalsAnswered(
                          from.link(),
                          attempt,
                          tell.masterId(),
                          tell.revision(),
                          reply.equals(EngineReply.OK))));
      case LinkRequest.SendSummary send ->
          ask(
              id -> new Event.SummaryReceived(id, send.name(), send.summary()),
              reply ->
                  from.toClient(
                      new Event.SummaryAnswered(
                          from.link(),
                          attempt,
                          send.masterId(),
                          reply instanceof EngineReply.OkWithMessage own
                              ? GroupSummary.parse(own.text())
                              : Optional.empty())));
      case LinkRequest.ReadCopies read ->
          ask(
              id -> new Event.CopiesAsked(id, read.name()),
              reply ->
                  from.toClient(
                      new Event.CopiesAnswered(
                          from.link(),
                          attempt,
                          read.masterId(),
                          reply instanceof EngineReply.OkWithMessage own
                              ? CopyReport.parse(own.text())
                              : Optional.empty())));
      case LinkRequest.TellRole tell ->
          ask(
              id -> new Event.RoleTold(id, tell.name(), tell.record()),
              reply ->
                  from.toClient(
                      new Event.RoleAnswered(
                          from.link(),
                          attempt,
                          tell.masterId(),
                          reply instanceof EngineReply.OkWithMessage told
                              ? RoleAnswer.parse(told.text())
                              : Optional.empty(),
                          reply instanceof EngineReply.Refused)));
      case LinkRequest.PauseFailovers pause ->
          ask(
              id ->
                  new Event.PauseFailovers(
                      id,
                      pause.name(),
                      pause.millis(),
                      world.scheduler.now(),
                      pause.stamp(),
                      pause.reason()),
              reply ->
                  from.toClient(
                      new Event.FailoversPaused(
                          from.link(),
                          attempt,
                          pause.masterId(),
                          pause.stamp(),
                          reply.equals(EngineReply.OK))));
      default -> throw new AssertionError("unexpected request to a supervisor:  " + request);
    }
  }
}
