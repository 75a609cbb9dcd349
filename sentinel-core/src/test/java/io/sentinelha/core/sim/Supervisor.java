package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.Engine;
import io.sentinelha.core.recorder.Recorder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** A simulated supervisor: the production engine with a simulated network, disk and timers. */
public final class Supervisor extends Member {

  /** Runs one engine step, so that tests can record it. */
  @FunctionalInterface
  interface Stepper {
    List<Effect> step(Engine engine, long now, Event event);
  }

  final List<Account> accounts = new ArrayList<>();
  private static final int SOUNDING_MILLIS = 90;

  private RandomGenerator random;
  private final Map<Long, Connection> connections = new HashMap<>();
  private final Map<Long, Consumer<Reply>> questions = new HashMap<>();

  /** The last INFO from each server since the engine started, by host index. */
  private final Map<Integer, NodeInfo> reports = new HashMap<>();

  private final DurableState firstState;
  private DurableState disk;
  private Map<Period, Long> periods = Map.of();
  private Engine engine;
  private long lastRequest;
  private long wakePlanned = Long.MAX_VALUE;
  private long soundedAt;
  private boolean isSounding;
  private boolean diskBusy;
  private Optional<Effect.Save> waitingSave = Optional.empty();
  private UnaryOperator<Engine> beforeStep = UnaryOperator.identity();
  private Stepper stepper = Engine::step;

  public Supervisor(
      World world, String name, Endpoint address, DurableState initial, RandomGenerator random) {
    super(world, name, address);
    world.add(this);
    this.firstState = initial;
    this.disk = initial;
    this.random = random;
    this.engine = boot();
  }

  private Engine boot() {
    return new Engine(disk, address.port(), random, localNow());
  }

  /** Sets timing overrides that are applied at every start. */
  public void tune(Map<Period, Long> wanted) {
    periods = wanted;
  }

  /** Sets a hook that may replace the engine before each step. */
  void exchange(UnaryOperator<Engine> exchange) {
    beforeStep = exchange;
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

  Engine engine() {
    return engine;
  }

  @Override
  public void begin() {
    for (Observer observer : world.observers()) {
      observer.started(this, disk);
    }
    disk.primaries().forEach(primary -> primary.pause().ifPresent(p -> restore(primary, p)));
    feed(new Event.Started());
    if (!periods.isEmpty()) {
      ask(id -> new Event.Retune(id, periods), reply -> {});
    }
  }

  /** Restores a saved pause, using simulated time as the wall clock. */
  private void restore(DurableState.Primary primary, DurableState.Pause pause) {
    long left = pause.until() - world.scheduler.now();
    feed(
        new Event.PauseFailovers(
            0, primary.name(), left, world.scheduler.now(), pause.stamp(), pause.reason()));
  }

  public SupervisorView view() {
    return engine.view();
  }

  public SupervisorView.PrimaryView primary(String primaryName) {
    return Optional.ofNullable(view().primaries().get(primaryName)).orElseThrow();
  }

  public DurableState disk() {
    return disk;
  }

  /** The last INFO from a server since the engine started. */
  public Optional<NodeInfo> reportOf(DataServer node) {
    return Optional.ofNullable(reports.get(node.index));
  }

  @Override
  public String runId() {
    return disk.myId();
  }

  @Override
  public Optional<Endpoint> addressOf(String primaryName) {
    return Optional.ofNullable(view().primaries().get(primaryName))
        .map(SupervisorView.PrimaryView::address);
  }

  @Override
  public boolean isFailingOver(String primaryName) {
    return primary(primaryName).isFailingOver();
  }

  @Override
  public int peersOf(String primaryName) {
    return primary(primaryName).peers().size();
  }

  @Override
  public int replicasOf(String primaryName) {
    return primary(primaryName).replicas().size();
  }

  @Override
  public Promises promises(String primaryName) {
    for (DurableState.Primary p : disk.primaries()) {
      if (p.name().equals(primaryName)) {
        return new Promises(
            disk.currentEpoch().value(),
            p.leaderEpoch().value(),
            p.configEpoch().value(),
            p.address(),
            p.peers().size() + 1);
      }
    }
    throw new AssertionError(name + " does not watch " + primaryName);
  }

  /** Submits a request from an operator or a peer. The reply may come later or never. */
  public void ask(LongFunction<Event> question, Consumer<Reply> then) {
    long id = ++lastRequest;
    questions.put(id, then);
    feed(question.apply(id));
  }

  @Override
  protected void died() {
    connections.values().forEach(Connection::closedByClient);
    connections.clear();
    questions.clear();
    reports.clear();
    wakePlanned = Long.MAX_VALUE;
    isSounding = false;
    diskBusy = false;
    waitingSave = Optional.empty();
  }

  /** Restarts from the state on disk. */
  @Override
  public void restart() {
    start();
    engine = boot();
    begin();
  }

  /** Restarts from its initial configuration, as if the saved state were lost. */
  void restartWithFirstState() {
    disk = firstState;
    restart();
  }

  @Override
  public void resume() {
    super.resume();
    feed(new Event.Tick());
  }

  @Override
  protected void heard(Connection connection, Event event) {
    if (event instanceof Event.ChannelClosed) {
      connection.bury();
    }
    // The engine ignores replies that arrive after the connection has closed.
    if (event instanceof Event.InfoAnswered answer
        && answer.info().isPresent()
        && !connection.isBuried()) {
      reports.put(connection.server.index, answer.info().get());
    }
    feed(event);
  }

  void feed(Event event) {
    if (!isRunning()) {
      return;
    }
    Digest.of(event, world.journal);
    engine = beforeStep.apply(engine);
    List<Effect> effects = stepper.step(engine, localNow(), event);
    int thisLife = life();
    for (int i = 0; i < effects.size() && thisLife == life(); i++) {
      Effect effect = effects.get(i);
      Digest.of(effect, world.journal);
      perform(effect);
    }
    if (thisLife == life()) {
      sound();
      planWake();
    }
  }

  /** Probes the event loop's lag, as the production shell does. */
  private void sound() {
    long now = localNow();
    if (!isSounding && now - soundedAt >= SOUNDING_MILLIS) {
      isSounding = true;
      soundedAt = now;
      int thisLife = life();
      world.scheduler.in(
          1,
          () -> {
            if (thisLife == life()) {
              receive(
                  () -> {
                    isSounding = false;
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
      int thisLife = life();
      world.scheduler.in(untilLocal(wake), () -> wake(thisLife, wake));
    }
  }

  /** Sends the engine a tick, unless its deadline has moved meanwhile. */
  private void wake(int thatLife, long planned) {
    if (thatLife != life() || wakePlanned != planned) {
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
    if (effect instanceof Effect.Send send) {
      Connection connection = connections.get(key(send.link(), ChannelKind.COMMAND));
      if (connection != null && connection.attempt() == send.attempt()) {
        send(connection, send.request());
      }
    } else if (effect instanceof Effect.Save save) {
      for (Observer observer : world.observers()) {
        observer.wantsSaved(this, save.state());
      }
      save(save);
    } else if (effect instanceof Effect.Answer answer) {
      Consumer<Reply> then = questions.remove(answer.requestId());
      if (then != null) {
        then.accept(answer.reply());
      }
    } else if (effect instanceof Effect.Announce said) {
      announce(said.notice());
    } else {
      performLink(effect);
    }
  }

  private void performLink(Effect effect) {
    if (effect instanceof Effect.Open open) {
      Connection opening =
          connect(open.link(), open.kind(), open.attempt(), open.address(), open.timeoutMillis());
      Connection former = connections.put(key(open.link(), open.kind()), opening);
      if (former != null) {
        former.closedByClient();
      }
    } else if (effect instanceof Effect.Close close) {
      Connection connection = connections.get(key(close.link(), close.kind()));
      if (connection != null && connection.attempt() == close.attempt()) {
        connections.remove(key(close.link(), close.kind()));
        connection.closedByClient();
      }
    } else if (effect instanceof Effect.Chronicle chronicle) {
      accounts.add(chronicle.account());
    } else if (effect instanceof Effect.Exit) {
      kill();
    } else {
      throw new AssertionError("unhandled effect  " + effect);
    }
  }

  /** Runs one save at a time. A newer pending save replaces an older one. */
  private void save(Effect.Save order) {
    if (diskBusy) {
      waitingSave = Optional.of(order);
      return;
    }
    diskBusy = true;
    int thisLife = life();
    world.scheduler.in(
        diskLatency(),
        () -> {
          if (thisLife == life()) {
            // A crash loses a save in progress, but a paused process still completes it.
            boolean failed = diskFails();
            if (!failed) {
              write(order.state());
            }
            receive(() -> saved(order, failed));
          }
        });
  }

  private void write(DurableState state) {
    DurableState before = disk;
    disk = state;
    for (Observer observer : world.observers()) {
      observer.saved(this, before, state);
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

  @Override
  protected void handle(Connection from, Request request) {
    long attempt = from.attempt();
    if (request instanceof Request.Ping) {
      from.back(new Event.PingAnswered(from.link(), attempt, Event.PingReply.PONG));
    } else if (request instanceof Request.Info) {
      Optional<NodeInfo> info =
          Optional.of(
              NodeInfo.parse(
                  "sentinelha_version:1\nsentinelha_votes:"
                      + (engine.view().canVote() ? 1 : 0)
                      + "\navailability_zone:"
                      + disk.identity().zone()));
      from.back(new Event.InfoAnswered(from.link(), attempt, info));
    } else if (request instanceof Request.Hello hello) {
      feed(new Event.HelloTold(hello.payload()));
      from.back(new Event.HelloAnswered(from.link(), attempt, hello.primaryId(), true));
    } else if (request instanceof Request.IsDown question) {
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
            if (reply instanceof Reply.DownState state) {
              answer(from, question, state);
            }
          });
    } else if (request instanceof Request.TellRemovals tell) {
      ask(
          id -> new Event.RemovalsTold(id, tell.name(), tell.removals()),
          reply ->
              from.back(
                  new Event.RemovalsAnswered(
                      from.link(), attempt, tell.primaryId(), tell.revision(), reply == Reply.OK)));
    } else if (request instanceof Request.PauseFailovers pause) {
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
              from.back(
                  new Event.FailoversPaused(
                      from.link(), attempt, pause.primaryId(), pause.stamp(), reply == Reply.OK)));
    } else {
      throw new AssertionError("unexpected request to a supervisor:  " + request);
    }
  }
}
