package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.switchover.SwitchoverFacts;
import io.sentinelha.core.forecast.ForecastFields;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.forecast.ZoneLoss;
import io.sentinelha.core.history.FailoverHistory;
import io.sentinelha.core.link.Answer;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.Overview;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.ProxyHealth;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.health.GroupReadings;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.health.StartWaits;
import io.sentinelha.core.status.health.SwitchoverObjections;
import io.sentinelha.core.status.report.StatusJson;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.StopVerdict;
import io.sentinelha.core.whatif.Successors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Answers status, what-if and history queries for a running supervisor. Status and forecasts first
 * refresh stale INFO replies, and are computed on a background thread.
 */
final class LiveOverview implements Overview, AutoCloseable {

  private static final long BALANCER_MILLIS = 1_000;
  private static final long SWEEP_MILLIS = 1_000;
  private static final long FLEET_CONFIG_MILLIS = 10_000;
  private static final long SCRAPED_DRIFT_MILLIS = 60_000;
  private static final long SCRAPE_WAIT_MILLIS = 25;
  private static final long FIRST_READING_MILLIS = 1_500;

  /** Older readings prove nothing. A scrape sees the reading that an earlier scrape has started. */
  private static final long SCRAPED_EXPIRY_MILLIS = 300_000;

  private static final long EXPIRY_MILLIS = 20_000;

  /** Redis acknowledges once a second. */
  private static final long PROOF_MILLIS = Confirmations.BEHIND_MILLIS + 500;

  /** With more masters than this, the status uses their last INFO replies. */
  private static final int MAX_REFRESHED = 20;

  private final Supplier<TimedView> published;
  private final LongSupplier clock;
  private final FreshInfo fresh;
  private final FailoverHistory history;
  private final ProcessObserver process;
  private final Supplier<NodeProbe> probe;
  private final HealthProbe healthProbe;
  private final PeerSettings peerSettings;
  private final DriftProbe drift;
  final WritePathProbe writePath;
  private final AtomicLong sweepsUntil = new AtomicLong();
  private final StartWaits startWaits = new StartWaits();
  private final OffsetSampler offsets = new OffsetSampler();

  LiveOverview(
      Supplier<TimedView> published,
      Runnable requestView,
      LongSupplier clock,
      Consumer<Event> engine,
      FailoverHistory history,
      ProcessObserver process,
      Supplier<NodeProbe> probe) {
    this.published = published;

    this.clock = clock;
    this.fresh = new FreshInfo(() -> published.get().view(), requestView, clock, engine);
    this.history = history;
    this.process = process;
    this.healthProbe = new HealthProbe(probe, clock);
    this.peerSettings = new PeerSettings(healthProbe);
    this.drift = new DriftProbe(this::askForDrift, clock);
    this.probe = probe;
    this.writePath =
        new WritePathProbe(this::view, (node, words) -> probe.get().request(node, words), clock);
  }

  /** The settings that are read for the comparison also show when a node's TLS has changed. */
  private CompletableFuture<Answer<List<String>>> askForDrift(NodeView node, List<String> command) {
    boolean isAwaited = isSmall(view());
    CompletableFuture<Answer<List<String>>> reply = probe.get().ask(node, command);
    return command.get(0).equals("CONFIG")
        ? reply.thenCompose(answer ->
            process
                .onSettings(node.address(), answer.value().orElse(List.of()), isAwaited)
                .thenApply(any -> answer))
        : reply;
  }

  @Override
  public SupervisorView view() {
    return published.get().view();
  }

  @Override
  public void onUnknownGroup(String name) {
    process.selfCheck().unknownGroups.asked(name);
  }

  @Override
  public void onStartWaits(String name, Endpoint node, String cause, String remedy) {
    startWaits.add(name, node, new StartWaits.Wait(cause, remedy), clock.getAsLong());
  }

  @Override
  public void onProxyHealth(String name, String id, ProxyHealth health) {
    writePath.onReport(name, id, health);
  }

  @Override
  public OptionalLong databases(PrimaryView master) {
    return healthProbe.databases(master);
  }

  @Override
  public void refresh(String name) {
    fresh.refreshIfOlder(name, BALANCER_MILLIS);
  }

  @Override
  public CompletableFuture<String> status(Optional<String> name) {
    Collection<String> names = name.map(Set::of).orElseGet(() -> view().primaries().keySet());
    return readUnknownSettings(names).thenCompose(any -> statusOf(names));
  }

  /** Waits without the background thread, which hooks and switchovers need too. */
  private CompletableFuture<?> readUnknownSettings(Collection<String> names) {
    long age = DriftProbe.scaled(FLEET_CONFIG_MILLIS, names.size());
    List<PrimaryView> unknown =
        select(view(), names).stream().filter(group -> !drift.wasRead(group, age)).toList();
    return drift
        .refresh(view(), unknown, 0, () -> process.observe(view(), Map.of(), false))
        .completeOnTimeout(null, FIRST_READING_MILLIS, TimeUnit.MILLISECONDS);
  }

  private CompletableFuture<String> statusOf(Collection<String> names) {
    return fresh.afterInfo(
        names.size() <= MAX_REFRESHED ? names : List.of(),
        () ->
            StatusJson.of(
                health(names, FreshInfo.LONGEST_WAIT_MILLIS, true),
                evidence(view(), names),
                writePath::proxies,
                process.version(),
                System.currentTimeMillis()));
  }

  /** For metrics, whose thread also serves health checks: it waits briefly and reads no file. */
  HealthReport healthWithoutAdvice() {
    return health(view().primaries().keySet(), SCRAPE_WAIT_MILLIS, false);
  }

  /**
   * Judges these masters from their last INFO replies, and the probe's replies that come in time.
   */
  private HealthReport health(Collection<String> names, long waitMillis, boolean withAdvice) {
    long maxAge = names.size() <= MAX_REFRESHED ? FreshInfo.FRESH_MILLIS : FLEET_CONFIG_MILLIS;
    var voters = healthProbe.voters(view(), FreshInfo.FRESH_MILLIS);
    CompletableFuture.allOf(
            voters,
            drift.refresh(
                view(),
                select(view(), names),
                withAdvice ? maxAge : SCRAPED_DRIFT_MILLIS,
                () -> process.observe(view(), Map.of(), false)),
            writePath.refresh(select(view(), names), withAdvice ? maxAge : SCRAPED_DRIFT_MILLIS),
            healthProbe.readMinReplicas(select(view(), names), maxAge),
            peerSettings.refresh(
                view(), isSmall(view()) ? select(view(), names) : List.of(), maxAge),
            healthProbe.resolveMasters(withAdvice ? select(view(), names) : List.of()),
            healthProbe.recheck(process.refusals(), maxAge))
        .completeOnTimeout(null, waitMillis, TimeUnit.MILLISECONDS)
        .join();
    TimedView seen = published.get().map(voters.getNow(UnaryOperator.identity()));
    SupervisorView current = seen.view();
    Observations observed =
        process.observe(current, Map.of(), withAdvice).with(evidence(current, names));
    long expiry =
        DriftProbe.scaled(withAdvice ? EXPIRY_MILLIS : SCRAPED_EXPIRY_MILLIS, names.size());
    return SelfCheck.withoutOtherGroups(
        HealthChecks.report(
            current,
            select(current, names),
            seen.at(),
            observed,
            group -> readings(group, seen, observed, expiry)));
  }

  private GroupReadings readings(
      PrimaryView group, TimedView seen, Observations observed, long expiryMillis) {
    List<Finding> probed = new ArrayList<>(drift.findings(group));
    probed.addAll(process.reconnects(group, observed));
    probed.addAll(writePath.findings(group, observed));
    probed.addAll(process.rejectedHellos(group));
    if (isSmall(seen.view())) {
      RemedyCommands commands = new RemedyCommands(group.name(), group.settings().auth(), observed);
      probed.addAll(peerSettings.findings(group, commands));
    }
    return new GroupReadings(
        startWaits.waiting(group, seen.at()), probed, drift.notCompared(group, expiryMillis));
  }

  /** Call it every second: a status needs the offsets from before it was asked for. */
  void sampleOffsets() {
    offsets.sampleAll(view());
  }

  private Confirmations.Evidence evidence(SupervisorView current, Collection<String> names) {
    return new Confirmations.Evidence(
        offsets.sample(select(current, names)), healthProbe.minReplicas());
  }

  private Confirmations.Evidence evidence(SupervisorView current, String name) {
    healthProbe.readMinReplicas(select(current, List.of(name)), BALANCER_MILLIS).join();
    return evidence(current, List.of(name));
  }

  @Override
  public CompletableFuture<Optional<Confirmations>> confirmations(String name) {
    return fresh.afterInfo(List.of(name), () -> confirmations(published.get(), name));
  }

  private Optional<Confirmations> confirmations(TimedView seen, String name) {
    return Optional.ofNullable(seen.view().primaries().get(name))
        .map(master -> new Confirmations(master, evidence(seen.view(), name), seen.at()));
  }

  @Override
  public CompletableFuture<Optional<StopVerdict>> canStop(String name, Optional<Endpoint> node) {
    return canStop(name, node, clock.getAsLong());
  }

  private CompletableFuture<Optional<StopVerdict>> canStop(
      String name, Optional<Endpoint> node, long asked) {
    return fresh
        .afterInfo(List.of(name), () -> judge(name, node, asked))
        .thenCompose(judged ->
            judged.isFinal()
                ? CompletableFuture.completedFuture(judged.verdict())
                : FreshInfo.afterFreshness().thenCompose(any -> canStop(name, node, asked)));
  }

  private record Judged(Optional<StopVerdict> verdict, boolean isFinal) {}

  /** A yes needs proof from after the question. Until that is overdue, its absence is not a no. */
  private Judged judge(String name, Optional<Endpoint> node, long asked) {
    TimedView seen = withCurrentVoters().join();
    Optional<Confirmations> group = confirmations(seen, name);
    Optional<StopVerdict> likely = group.flatMap(g -> verdict(seen.view(), g, node));
    if (likely.map(StopVerdict::isNo).orElse(true)) {
      return new Judged(likely, true);
    }
    Optional<StopVerdict> proven =
        group.flatMap(g -> verdict(seen.view(), g.provenSince(asked), node));
    return new Judged(proven, proven.equals(likely) || clock.getAsLong() >= asked + PROOF_MILLIS);
  }

  private static Optional<StopVerdict> verdict(
      SupervisorView view, Confirmations group, Optional<Endpoint> node) {
    return node.isEmpty()
        ? Optional.of(StopVerdict.ofAnyServer(view, group))
        : group
            .master()
            .nodes()
            .filter(known -> known.address().toString().equalsIgnoreCase(node.get().toString()))
            .findFirst()
            .map(known -> StopVerdict.of(view, group, known));
  }

  private static boolean isSmall(SupervisorView view) {
    return view.primaries().size() <= MAX_REFRESHED;
  }

  private static List<PrimaryView> select(SupervisorView view, Collection<String> names) {
    return view.primaries().values().stream().filter(p -> names.contains(p.name())).toList();
  }

  @Override
  public CompletableFuture<SupervisorView> viewWithCurrentVoters() {
    return withCurrentVoters().thenApply(TimedView::view);
  }

  private CompletableFuture<TimedView> withCurrentVoters() {
    return healthProbe
        .voters(view(), FreshInfo.FRESH_MILLIS)
        .thenApply(answers -> published.get().map(answers));
  }

  @Override
  public CompletableFuture<Optional<Map<String, Object>>> forecast(String name) {
    return forecast(
        name,
        seen ->
            WhatIf.of(seen.view(), name, evidence(seen.view(), name), seen.at())
                .map(ForecastFields::of));
  }

  private <T> CompletableFuture<T> forecast(String name, Function<TimedView, T> answer) {
    // Waiting for INFO would make a sweep over hundreds of masters take minutes.
    long now = clock.getAsLong();
    boolean isSweep =
        now < sweepsUntil.getAndSet(now + SWEEP_MILLIS)
            && view().primaries().size() > MAX_REFRESHED;
    return fresh.afterInfo(
        isSweep ? List.of() : List.of(name), () -> answer.apply(withCurrentVoters().join()));
  }

  @Override
  public CompletableFuture<Optional<Map<String, Object>>> forecastZoneLoss(
      String name, String zone) {
    return forecast(
        name,
        seen ->
            Optional.ofNullable(seen.view().primaries().get(name))
                .map(master ->
                    new ZoneLoss(seen.view(), master, zone, evidence(seen.view(), name), seen.at())
                        .fields()));
  }

  @Override
  public CompletableFuture<List<Precheck.Item>> precheck(PrimaryView master) {
    Observations observed = process.observe(view(), Map.of(), false);
    return new PrecheckProbe(probe.get()::ask)
        .precheck(master, observed)
        .thenCombine(
            drift.precheck(master, observed),
            (logins, settings) -> Stream.concat(logins.stream(), settings.stream()).toList());
  }

  /** A group's facts with the checks' results, from fresh replies; empty if it is unknown. */
  @SuppressWarnings("FutureReturnValueIgnored") // thenCompose returns the inner future.
  CompletableFuture<Optional<SwitchoverFacts>> checkedFacts(String name) {
    return fresh
        .afterInfo(List.of(name), () -> checkedFacts(published.get(), name))
        .thenCompose(facts -> facts);
  }

  private CompletableFuture<Optional<SwitchoverFacts>> checkedFacts(TimedView seen, String name) {
    PrimaryView master = seen.view().primaries().get(name);
    if (master == null) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    Confirmations.Evidence evidence = evidence(seen.view(), name);
    Observations observed = process.observe(seen.view(), Map.of(), false).with(evidence);
    SwitchoverFacts facts = new Successors(new Confirmations(master, evidence, seen.at())).facts();
    return precheck(master)
        .thenApply(
            items -> SwitchoverObjections.of(seen.view(), master, seen.at(), observed, items))
        .thenApply(objections -> Optional.of(facts.checked(objections)));
  }

  @Override
  public List<Map<String, String>> history(String name, int count, boolean withReelections) {
    return history.list(name, count, withReelections);
  }

  @Override
  public List<Map<String, String>> history(int count, boolean withReelections) {
    return history.list(count, withReelections);
  }

  @Override
  public Runnable onOrder(String name, String who) {
    return history.expectOrder(name, who);
  }

  @Override
  public Optional<String> account(String name, Optional<String> id) {
    return history.json(name, id);
  }

  @Override
  public void close() {
    fresh.close();
  }
}
