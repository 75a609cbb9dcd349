package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HandoverRequest;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.NodeFacts.Handover;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.switchover.SwitchoverFacts;
import io.sentinelha.core.engine.switchover.SwitchoverPlan;
import io.sentinelha.core.engine.switchover.TargetRequest;
import io.sentinelha.core.engine.switchover.Waiver;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.StopVerdict;
import io.sentinelha.core.whatif.Successors;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers the facts for a {@link SwitchoverPlan}, before the engine gets a switchover from a client
 * or from a bundled master that is stopping.
 */
final class SwitchoverPlanner {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  private static final long INFO_TIMEOUT_MILLIS = 1_000;

  private static final SwitchoverFacts NO_FACTS = SwitchoverFacts.unchecked(Endpoint.NOWHERE);

  private final LiveOverview overview;
  private final Supplier<NodeProbe> nodes;
  private final LongSupplier clock;
  private final Consumer<Event> engine;
  private final boolean verifiesHandovers;

  /** The links whose request for a handover is being prepared. */
  private final Set<LinkId> stopping = ConcurrentHashMap.newKeySet();

  SwitchoverPlanner(
      LiveOverview overview,
      Supplier<NodeProbe> nodes,
      LongSupplier clock,
      Consumer<Event> engine,
      boolean verifiesHandovers) {
    this.overview = overview;
    this.nodes = nodes;
    this.clock = clock;
    this.engine = engine;
    this.verifiesHandovers = verifiesHandovers;
  }

  /** Passes an event on to the engine, with a target if it needs one. Never blocks. */
  void post(Event event) {
    if (event instanceof Event.Switchover request) {
      switchOver(request);
    } else if (event instanceof Event.PrimaryLeaves request
        && request.farewell().supervisor().equals(overview.view().myId())) {
      if (stopping.add(request.link())) {
        verify(request, clock.getAsLong());
      }
    } else if (!(event instanceof Event.PrimaryLeaves && verifiesHandovers)) {
      engine.accept(event);
    }
  }

  /** Any client can publish such a request, and a server has no secret to sign it with. */
  @SuppressWarnings("FutureReturnValueIgnored") // It ends with an event, or with none.
  private void verify(Event.PrimaryLeaves request, long asked) {
    PrimaryView master = overview.view().primaries().get(request.farewell().primaryName());
    if (!verifiesHandovers || master == null) {
      handOver(request, asked);
      return;
    }
    CompletableFuture<Optional<List<String>>> info = new CompletableFuture<>();
    nodes.get().send(master.address(), List.of("INFO", "replication"), info::complete);
    info.completeOnTimeout(Optional.empty(), INFO_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
        .thenAccept(reply -> {
          if (NodeInfo.parse(String.join("\n", reply.orElse(List.of())))
              .handover()
              .millisLeft()
              .isPresent()) {
            handOver(request, asked);
          } else {
            stopping.remove(request.link());
          }
        });
  }

  /** Runs the checks on the group's nodes, and plans with their results. Never blocks. */
  CompletableFuture<SwitchoverPlan> check(String name, TargetRequest request) {
    PrimaryView master = overview.view().primaries().get(name);
    SwitchoverFacts unchecked =
        master == null ? NO_FACTS : SwitchoverFacts.unchecked(master.address());
    return overview
        .checkedFacts(name)
        .exceptionally(failure -> Optional.empty())
        .thenApply(facts -> SwitchoverPlan.of(request, facts.orElse(unchecked)));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The engine replies.
  private void switchOver(Event.Switchover request) {
    // Without the checks, no fact could change a target that is named.
    CompletableFuture<Optional<Confirmations>> known =
        request.to().isPresent()
            ? CompletableFuture.completedFuture(Optional.empty())
            : confirmations(request.name());
    known.thenAccept(group ->
        engine.accept(
            new Event.Switchover(
                request.requestId(),
                request.name(),
                uncheckedTarget(request.to(), group),
                request.timeoutMillis())));
  }

  /** Waits while the master could not stop, but not beyond its patience: it stops in any case. */
  @SuppressWarnings("FutureReturnValueIgnored") // It ends with an event.
  private void handOver(Event.PrimaryLeaves request, long asked) {
    HandoverRequest wanted = request.farewell();
    PrimaryView master = overview.view().primaries().get(wanted.primaryName());
    if (master == null || master.isFailingOver()) {
      // During this supervisor's own write pause, a PUBLISH would block its connection.
      stopping.remove(request.link());
      return;
    }
    nodes
        .get()
        .send(
            master.address(),
            List.of("PUBLISH", HelloMessage.CHANNEL, wanted.waitMessage()),
            reply -> {});
    confirmations(wanted.primaryName())
        .thenAccept(group -> {
          if (group.filter(g -> isWorthWaiting(g, asked)).isPresent()) {
            FreshInfo.afterFreshness().thenRun(() -> handOver(request, asked));
            return;
          }
          group.map(this::verdict).filter(StopVerdict::isNo).ifPresent(no -> warn(wanted, no));
          stopping.remove(request.link());
          engine.accept(
              new Event.PrimaryLeaves(
                  request.link(),
                  request.attempt(),
                  wanted.withTarget(uncheckedTarget(Optional.empty(), group))));
        });
  }

  /**
   * SENTINEL SWITCHOVER, the HTTP API and a handover waive the checks. Stop hooks depend on that,
   * and the command line has made its own plan by then.
   */
  private static Optional<Endpoint> uncheckedTarget(
      Optional<Endpoint> to, Optional<Confirmations> group) {
    SwitchoverFacts facts = group.map(known -> new Successors(known).facts()).orElse(NO_FACTS);
    return SwitchoverPlan.of(TargetRequest.of(to, Waiver.ALL_CHECKS), facts).target();
  }

  private boolean isWorthWaiting(Confirmations group, long asked) {
    NodeView master = group.master().node();
    boolean isRunning = master.link().connected() && !master.isDown();
    Handover handover = master.info().handover();
    // An INFO from before the request does not show the master's patience yet.
    boolean isPatient =
        master.info().receivedAt() < asked
            ? handover.isEnabled()
            : handover.millisLeft().orElse(0) > 0;
    return isRunning && isPatient && verdict(group.provenSince(asked)).isNo();
  }

  private StopVerdict verdict(Confirmations group) {
    return StopVerdict.of(overview.view(), group, group.master().node());
  }

  private static void warn(HandoverRequest request, StopVerdict verdict) {
    log.atWarn()
        .addKeyValue("master", request.primaryName())
        .addKeyValue("reason", verdict.reason())
        .log("the master is stopping, although that may stop writes");
  }

  /** If too many queries are queued, the engine chooses alone. */
  private CompletableFuture<Optional<Confirmations>> confirmations(String name) {
    return overview.confirmations(name).exceptionally(failure -> Optional.empty());
  }
}
