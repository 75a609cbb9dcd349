package io.sentinelha.proxy.link;

import io.sentinelha.proxy.net.Transport;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.quorum.standby.DiscardConsent;
import io.sentinelha.quorum.standby.FailoverBound;
import io.sentinelha.quorum.standby.Generations;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.Lineage;
import io.sentinelha.quorum.standby.LinkBriefing;
import io.sentinelha.quorum.standby.LinkHealth;
import io.sentinelha.quorum.standby.LinkPermit;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.LinkStatus.State;
import io.sentinelha.quorum.standby.SourceFacts;
import io.sentinelha.quorum.standby.SourceLineage;
import io.sentinelha.quorum.standby.SourceServer;
import io.sentinelha.quorum.standby.SyncRule;
import io.sentinelha.quorum.standby.SyncVerdict;
import io.sentinelha.quorum.view.Position;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One master's link, on the control thread: it surveys the source, admits and ends the {@link
 * LinkSession}s by the rules of {@link SyncRule}, {@link SyncAdmission} and {@link YieldRule}, and
 * measures the lag.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A survey handles its own failure.
public final class StandbyLink {

  private static final Logger log = LoggerFactory.getLogger(StandbyLink.class);
  private static final long SURVEY_MILLIS = 250;

  /** A primary needs the survey only for the checks of {@code standby follow}. */
  private static final long IDLE_SURVEY_MILLIS = 1_000;

  /** A node asks again every second. */
  private static final long REFUSAL_SHOWN_MILLIS = 3_000;

  /** A source sends a line end every second while it prepares a snapshot. */
  private static final long SILENT_MILLIS = 3_000;

  private static final int MAX_SAMPLES = 4_000;
  private static final String CLOSED = "no majority of the supervisors reports the role standby";

  private record Sample(long at, long offset) {}

  private record Refusal(State state, String reason, long at) {}

  final SyncAdmission admission = new SyncAdmission();
  final Transport transport;
  final SourceSection source;
  final Set<LinkSession> sessions = ConcurrentHashMap.newKeySet();

  /** The group's own master, which checks the logins; for any thread. */
  public volatile Optional<HostPort> head = Optional.empty();

  private final String name;
  private final Supplier<Optional<LinkPermit>> permit;
  private final SourceWatcher watcher;
  private final SourceMatch match = new SourceMatch();
  private final Map<HostPort, LinkBriefing> briefings = new HashMap<>();
  private final Map<LinkSession, SyncAttempt> attempts = new HashMap<>();

  /** The offsets of the source's master that the head has yet to acknowledge. */
  private final Deque<Sample> unacknowledged = new ArrayDeque<>();

  private final List<Runnable> awaitingSurvey = new ArrayList<>();

  /** For a source that publishes none. */
  private Lineage seenForks = Lineage.NONE;

  private SourceSurvey survey;
  private Optional<Refusal> refusal = Optional.empty();
  private Optional<SyncVerdict.Refused> divergence = Optional.empty();
  private long completeAt = -1;
  private long surveyedAt = -IDLE_SURVEY_MILLIS;
  private boolean isSurveying;
  private boolean hasSurveyed;

  public StandbyLink(
      Transport transport,
      String name,
      SourceSection source,
      Supplier<Optional<LinkPermit>> permit) {
    this.transport = transport;
    this.source = source;
    this.name = name;
    this.permit = permit;
    source.refreshTls();
    this.watcher = new SourceWatcher(transport, source);
    this.survey = watcher.unknown();
  }

  /** Where the source's master is; empty until the link could tell a wrong source. */
  public Optional<HostPort> sourceMaster() {
    return survey.master().filter(any -> hasSurveyed);
  }

  /** See {@link SourceMatch}. */
  public boolean hasWrongSource() {
    return match.isWrong();
  }

  public void onBriefing(HostPort supervisor, LinkBriefing briefing) {
    briefings.put(supervisor, briefing);
    admission.onBriefings(briefings.values());
  }

  public void onSupervisorLost(HostPort supervisor) {
    briefings.remove(supervisor);
  }

  /** Applies the supervisors' latest reports. */
  public void onReports() {
    permit
        .get()
        .ifPresent(consent -> {
          admission.onRole(consent.role());
          List<String> followed =
              briefings.values().stream()
                  .map(LinkBriefing::followed)
                  .filter(s -> !s.isEmpty())
                  .toList();
          match.update(consent, followed, survey);
        });
  }

  public void tick(long now, boolean isStandby, long roleEpoch) {
    watcher.tick();
    if (!isSurveying && now - surveyedAt >= (isStandby ? SURVEY_MILLIS : IDLE_SURVEY_MILLIS)) {
      isSurveying = true;
      Set<String> inUse =
          sessions.stream().flatMap(s -> s.server().stream()).collect(Collectors.toSet());
      watcher
          .survey(roleEpoch, inUse)
          .whenComplete((found, failure) -> onSurvey(Optional.ofNullable(found), failure));
    }
    if (!sessions.isEmpty() && permit.get().isEmpty()) {
      sessions.stream().filter(s -> s.server().isPresent()).forEach(s -> s.fail(CLOSED));
    }
    if (!isStandby) {
      completeAt = -1;
      admission.onRole(GroupRole.NONE);
    }
  }

  private void onSurvey(Optional<SourceSurvey> found, @Nullable Throwable failure) {
    isSurveying = false;
    surveyedAt = transport.nowMillis();
    if (found.isEmpty()) {
      log.error("Cannot survey the source of {}", name, failure);
      return;
    }
    survey = found.get();
    seenForks = master().map(master -> seenForks.seeing(master.state(), false)).orElse(seenForks);
    hasSurveyed = true;
    admission.onSurvey(survey, surveyedAt);
    attempts.values().forEach(attempt -> attempt.review(survey, completeAt, surveyedAt));
    for (LinkSession session : sessions) {
      boolean isSilent = surveyedAt - session.receivedAt > SILENT_MILLIS;
      session
          .server()
          .filter(address -> SyncRule.mustLeave(address, isSilent, survey.servers()))
          .ifPresent(address -> session.fail(address + " is no longer the right server"));
    }
    measureLag();
    List<Runnable> requests = List.copyOf(awaitingSurvey);
    awaitingSurvey.clear();
    requests.forEach(Runnable::run);
  }

  private void measureLag() {
    Optional<LinkSession> session = leading().filter(s -> s.acknowledged >= 0);
    if (session.isEmpty()) {
      unacknowledged.clear();
      return;
    }
    master()
        .filter(master -> master.state().id().equals(session.get().history))
        .filter(master -> unacknowledged.size() < MAX_SAMPLES)
        .ifPresent(master -> unacknowledged.add(new Sample(survey.at(), master.state().offset())));
    while (!unacknowledged.isEmpty()
        && unacknowledged.element().offset <= session.get().acknowledged) {
      completeAt = unacknowledged.remove().at;
    }
  }

  private Optional<SourceServer> master() {
    return survey.masterServer();
  }

  /** A former head may be connected too, until the supervisors repoint it. */
  private Optional<LinkSession> leading() {
    return sessions.stream()
        .filter(LinkSession::isRelaying)
        .max(Comparator.comparingLong(session -> session.acknowledged));
  }

  /** A node whose login is valid has sent PSYNC. */
  void request(LinkSession session, Optional<Position> position) {
    decide(session, position, transport.nowMillis());
  }

  private void decide(LinkSession session, Optional<Position> position, long askedAt) {
    Optional<LinkPermit> consent = permit.get();
    if (consent.isEmpty()) {
      refuse(session, State.WAITING, CLOSED);
      return;
    }
    SourceLineage lineage = seenForks.withPublished(survey.published());
    Function<List<SourceServer>, SyncVerdict> rule =
        servers ->
            new SyncRule(
                    consent.get(),
                    position,
                    servers,
                    survey.at() > askedAt,
                    lineage,
                    survey.facts().runId())
                .decide();
    // The rule sees all servers first, so that no wait hides a refusal that needs an operator.
    SyncVerdict verdict = rule.apply(survey.servers());
    if (verdict instanceof SyncVerdict.Allowed || verdict == SyncVerdict.Refused.BEHIND) {
      ServerChoice.Offer offer = admission.offer(survey, position, transport.nowMillis());
      if (!offer.obstacle().isEmpty()) {
        refuse(session, State.WAITING, offer.obstacle());
        return;
      }
      verdict = rule.apply(offer.servers());
    }
    if (verdict instanceof SyncVerdict.Allowed allowed) {
      begin(session, admission.plan(allowed, survey, position));
    } else if (verdict == SyncVerdict.Refused.OLD_SURVEY) {
      awaitingSurvey.add(() -> decide(session, position, askedAt));
    } else if (verdict instanceof SyncVerdict.Refused refused && refused.isDiverged()) {
      divergence = Optional.of(refused);
      refuse(session, State.DIVERGED, refused.text());
    } else if (verdict instanceof SyncVerdict.Refused refused) {
      String problem = survey.facts().problem();
      refuse(session, State.WAITING, problem.isEmpty() ? refused.text() : problem);
    }
  }

  private void begin(LinkSession session, SyncPlan plan) {
    if (sessions.contains(session)) {
      attempts.put(session, new SyncAttempt(session, plan, admission, transport.nowMillis()));
      session.connect(plan);
    }
  }

  /** The node has sent its first acknowledgement. */
  void onSynced(LinkSession session) {
    Optional.ofNullable(attempts.get(session))
        .ifPresent(attempt -> attempt.onSynced(transport.nowMillis()));
  }

  void onEnded(LinkSession session) {
    Optional.ofNullable(attempts.remove(session))
        .ifPresent(attempt -> attempt.onEnded(survey, transport.nowMillis()));
  }

  private void refuse(LinkSession session, State state, String reason) {
    note(state, reason);
    session.refuse(reason);
  }

  /** Records why a node got no sync, and logs each new reason. */
  void note(State state, String reason) {
    if (refusal.filter(last -> last.reason.equals(reason)).isEmpty()) {
      log.warn(
          "The link of {} does not replicate: {}. See 'sentinel status'{}",
          name,
          reason,
          state == State.DIVERGED ? "; the standby keeps its data" : "");
    }
    refusal = Optional.of(new Refusal(state, reason, transport.nowMillis()));
  }

  void onRelaying(String server, boolean isFullSync) {
    refusal = Optional.empty();
    divergence = Optional.empty();
    admission.onAccepted(server);
    log.info(
        "The link of {} began a {} sync from {}", name, isFullSync ? "full" : "partial", server);
  }

  /** The names and values of SENTINEL PROXY LINK. */
  public Map<String, String> report() {
    LinkHealth health =
        new LinkHealth(
            admission.copy(),
            watcher.loginFailure(),
            admission.choice(survey).fullSyncObstacle(),
            admission.backoff.problem(),
            match.isWrong());
    Map<String, String> fields = new LinkedHashMap<>(status(health).fields());
    fields.putAll(health.fields());
    fields.putAll(watcher.traits.fields());
    fields.putAll(FailoverBound.report(successors()));
    divergence.ifPresent(why -> fields.putAll(why.fields()));
    fields.putAll(Generations.report(survey.published()));
    master().ifPresent(master -> fields.putAll(DiscardConsent.report(master.state())));
    return fields;
  }

  /** The run IDs of the source's replicas that receive the same stream as the head. */
  private Stream<String> successors() {
    Optional<String> stream = leading().map(session -> session.history);
    return survey.infos().stream()
        .filter(info -> info.field("master_link_status").equals("up"))
        .filter(info -> stream.equals(Optional.of(info.position().history())))
        .map(info -> info.field("run_id"));
  }

  private LinkStatus status(LinkHealth health) {
    long now = transport.nowMillis();
    long lagMillis = completeAt < 0 ? -1 : now - completeAt;
    Optional<LinkSession> session = leading();
    if (session.isPresent()) {
      long acknowledged = session.get().acknowledged;
      long lagBytes =
          master()
              .filter(m -> acknowledged >= 0 && m.state().id().equals(session.get().history))
              .map(m -> Math.max(0, m.state().offset() - acknowledged))
              .orElse(-1L);
      State state = acknowledged < 0 ? State.SYNCING : State.STREAMING;
      String server = session.get().server().orElse("");
      return new LinkStatus(state, server, lagBytes, lagMillis, source.ports(), survey.facts());
    }
    // A standby may never need another sync, but a group that is about to follow does.
    SourceFacts facts =
        admission.isStandby()
            ? survey.facts()
            : survey
                .facts()
                .orProblem(watcher.isLockedOut() ? health.loginFailure() : "")
                .orProblem(health.fullSyncObstacle());
    Refusal last =
        refusal
            .filter(recent -> now - recent.at < REFUSAL_SHOWN_MILLIS)
            .orElse(
                attempts.isEmpty()
                    ? new Refusal(State.IDLE, "no node has asked it for a sync", now)
                    : new Refusal(State.WAITING, "the source has yet to begin the sync", now));
    return new LinkStatus(last.state, last.reason, -1, lagMillis, source.ports(), facts);
  }

  public void close() {
    watcher.close();
    sessions.forEach(session -> session.refuse("the proxy stops"));
  }
}
