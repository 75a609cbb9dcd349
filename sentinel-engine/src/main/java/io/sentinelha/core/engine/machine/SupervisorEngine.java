package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.account.FailoverRecorder;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Assessor;
import io.sentinelha.core.engine.failover.ProxyCoordinator;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.failover.VoteHandler;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.standby.LinkWatch;
import io.sentinelha.core.engine.watch.HelloHandler;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The state machine of one supervisor. A single thread feeds it timestamped events and carries out
 * the returned effects in order.
 *
 * <pre>
 * event ──→ state ──→ what is due now ──→ what must be saved ──→ effects
 * </pre>
 */
public final class SupervisorEngine {

  /** The longest time between steps; a much longer gap triggers tilt mode. */
  private static final long HEARTBEAT_MILLIS = 100;

  private final EngineContext ctx;
  private final MasterRegistry registry;

  /**
   * Creates an engine from the saved state.
   *
   * @param listenPort the port announced to peers unless another one is configured
   * @param random the engine's only source of randomness, for backoff jitter and term nonces
   * @param now the caller's monotonic clock, in milliseconds; not negative
   */
  public SupervisorEngine(DurableState loaded, int listenPort, RandomGenerator random, long now) {
    this.ctx = new EngineContext(loaded, listenPort, random);
    this.ctx.now = now;
    this.registry = new MasterRegistry(ctx, new Protocols());
    loaded.primaries().forEach(master -> registry.add(master, FailoverRecorder::new));
    ctx.durability.forgetChanges(); // Loading is not a change.
  }

  /**
   * Processes one event.
   *
   * @param now never less than in the previous call
   * @return the effects to carry out, in order
   */
  public List<Effect> step(long now, Event event) {
    ctx.now = Math.max(ctx.now, now);
    switch (ctx.tilt.observe(ctx.now, ctx.tuning, ctx::announce)) {
      case ENDED -> registry.masters().forEach(MonitoredMaster::scheduleEvaluation);
      case SLOW_START -> new OperatorCommands(ctx, registry).resetDownTimers();
      case NOTHING -> {}
    }
    ctx.throttle.update(ctx.now, registry.masters().size(), registry::countDown);
    dispatch(event);
    ctx.runTimers(new RuleRunner(ctx, registry)::evaluate);
    ctx.durability.flush(ctx.now, this::durable, ctx.pending());
    return ctx.drain();
  }

  /**
   * Completes an engine that was read from a checkpoint, which has all fields but transient ones.
   */
  public void restoredWith(RandomGenerator random) {
    ctx.random = random;
  }

  /** When to send a {@link Event.Tick} unless another event comes first. */
  public long nextWake() {
    long soonest = Math.min(ctx.timers.next(), ctx.durability.next());
    return Math.max(ctx.now, Math.min(soonest, ctx.now + HEARTBEAT_MILLIS));
  }

  /** The current epoch; this supervisor has not voted in a later one. */
  public Epoch epoch() {
    return ctx.currentEpoch;
  }

  /** The same as {@link SupervisorView#canVote}, without building a snapshot. */
  public boolean canVote() {
    return !ctx.tilt.isActive() && !ctx.durability.isFailing();
  }

  /** Throws if the state is impossible. Tests and the simulation call this after every step. */
  public void checkInvariants() {
    registry.masters().forEach(MonitoredMaster::checkInvariants);
  }

  /** A snapshot of the state. Cheap if little has changed since the last call. */
  public SupervisorView view() {
    return new SupervisorViewBuilder(ctx, registry).build();
  }

  /** Runs replica selection now, without acting on it; empty if the master is unknown. */
  public List<Account.Verdict> rankReplicas(String masterName) {
    return registry
        .master(masterName)
        .map(p -> Assessor.assess(ctx, p).selection())
        .map(c -> ReplicaSelection.verdicts(c.replicas(), c))
        .orElse(List.of());
  }

  private DurableState durable() {
    return new DurableState(
        ctx.myId,
        ctx.currentEpoch,
        ctx.identity,
        registry.masters().stream().map(MonitoredMaster::durable).toList(),
        ctx.names.remembered(registry.addresses()));
  }

  private void dispatch(Event event) {
    OperatorCommands commands = new OperatorCommands(ctx, registry);
    switch (event) {
      case Event.OfConnection e -> dispatchToLink(e);
      case Event.Tick _ -> {}
      case Event.Heard e -> ctx.loopLag.caughtUpTo(e.until());
      case Event.HelloTold e -> new HelloHandler(ctx, registry).receive(e.payload());
      case Event.IsDownAsked e -> new VoteHandler(ctx, registry).asked(e);
      case Event.ProxyReported e -> proxiesOf(e.name()).ifPresent(proxies -> proxies.reported(e));
      case Event.ProxyProgressed e ->
          proxiesOf(e.name()).ifPresent(proxies -> proxies.progressed(e));
      case Event.ProxyCounts e -> proxiesOf(e.name()).ifPresent(proxies -> proxies.counts(e));
      case Event.ProxyLeft e -> proxiesOf(e.name()).ifPresent(proxies -> proxies.left(e.id()));
      case Event.LinkReported e ->
          registry.master(e.name()).ifPresent(master -> new LinkWatch(ctx, master).reported(e));
      case Event.Saved e -> new SaveResultHandler(ctx, registry).done(e);
      case Event.SaveFailed e -> new SaveResultHandler(ctx, registry).failed(e);
      case Event.Started _ -> commands.start();
      case Event.LookedUp e -> commands.lookedUp(e);
      case Event.Refresh e -> commands.refresh(e);
      case Event.Voters e -> commands.voters(e.electorate());
      case Event.Request e -> commands.execute(e);
    }
  }

  private Optional<ProxyCoordinator> proxiesOf(String name) {
    return registry.master(name).map(master -> new ProxyCoordinator(ctx, master));
  }

  /** Drops the events of an earlier connection or a removed node. */
  private void dispatchToLink(Event.OfConnection event) {
    registry
        .nodes()
        .find(event.link())
        .filter(node -> node.link.isCurrent(event))
        .ifPresent(
            node -> new NodeEvents(ctx, registry, registry.masterOf(node), node).handle(event));
    registry
        .peerOf(event.link())
        .filter(peer -> peer.link.isCurrent(event))
        .ifPresent(peer -> new PeerEvents(ctx, registry, peer).handle(event));
  }
}
