package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.quorum.standby.FailoverBound;
import io.sentinelha.quorum.standby.Lineage;
import io.sentinelha.quorum.standby.LinkPermit;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.RoleReport;
import io.sentinelha.quorum.standby.SourceServer;
import io.sentinelha.quorum.standby.StandbyMemory;
import io.sentinelha.quorum.standby.SyncRule;
import io.sentinelha.quorum.standby.SyncVerdict;
import io.sentinelha.quorum.view.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The link of a simulated standby: the product's rules, fed as the proxy feeds them. It polls the
 * supervisors of its own group and the servers of the source once a second.
 */
final class SimulatedLink extends SimulatedHost {

  private static final long POLL_MILLIS = 1_000;
  private static final long REPORT_VALID_MILLIS = 3_000;
  private static final long REPLICA_POLL_DELAY_MILLIS = 20;

  private static final LinkStatus STREAMING =
      LinkStatus.of(Map.of("link-state", "streaming")).orElseThrow();

  private record Received(RoleReport report, StandbyMemory memory, long at) {}

  private record Request(Optional<Position> position, long at) {}

  /** A node of the standby that replicates through the link. */
  record Session(SimulatedDataServer server, SyncVerdict.Allowed verdict) {}

  final Map<SimulatedDataServer, Session> sessions = new LinkedHashMap<>();
  Optional<SyncVerdict> lastVerdict = Optional.empty();

  /** Redis Sentinel publishes no lineage. */
  boolean isSourcePublishing = true;

  private final SimulatedSite own;
  private final SimulatedSite source;
  private final Map<SimulatedSupervisor, Received> reports = new LinkedHashMap<>();
  private Optional<PrimaryView> sourceView = Optional.empty();
  private List<SourceServer> survey = List.of();
  private long surveyBeganAt;
  private List<Map<String, String>> published = List.of();
  private Lineage seenForks = Lineage.NONE;
  private String masterRunId = "";

  /** The proxy keeps a request until its next survey. Here the node repeats it instead. */
  private final Map<SimulatedDataServer, Request> awaitingSurvey = new LinkedHashMap<>();

  SimulatedLink(SimulatedSite own, SimulatedSite source, Endpoint address) {
    super(own.world, "link-" + own.name, address);
    world.add(this);
    this.own = own;
    this.source = source;
    world.scheduler.in(1 + 131L * index % POLL_MILLIS, this::poll);
  }

  private void poll() {
    world.scheduler.in(POLL_MILLIS, this::poll);
    if (!isRunning()) {
      return;
    }
    for (SimulatedSupervisor supervisor : own.supervisors) {
      if (reaches(supervisor)) {
        RoleReport report = supervisor.master(own.name).standby().reportAt(supervisor.localNow());
        reports.put(
            supervisor,
            new Received(
                report, supervisor.master(own.name).standby().memory(), world.scheduler.now()));
      }
    }
    reports.values().removeIf(r -> world.scheduler.now() - r.at >= REPORT_VALID_MILLIS);
    if (permit().isEmpty()) {
      List.copyOf(sessions.keySet()).forEach(this::close);
      survey = List.of();
      return;
    }
    surveySource();
  }

  private void surveySource() {
    sourceView =
        source.supervisors.stream()
            .filter(this::reaches)
            .map(supervisor -> supervisor.master(source.name))
            .max(Comparator.comparing(PrimaryView::configEpoch))
            .or(() -> sourceView);
    Optional<SimulatedDataServer> named = sourceView.flatMap(view -> world.server(view.address()));
    long began = world.scheduler.now();
    List<Map<String, String>> replies =
        source.supervisors.stream().filter(this::reaches).map(source::publishedBy).toList();
    String runId = named.map(SimulatedDataServer::runId).orElse("");
    List<SourceServer> found = new ArrayList<>();
    named.ifPresent(this::notifySurveyed);
    named.filter(s -> reaches(s) && s.isMaster()).ifPresent(s -> found.add(describe(s)));
    world.scheduler.in(
        REPLICA_POLL_DELAY_MILLIS,
        () -> {
          source.servers().stream()
              .filter(s -> !named.equals(Optional.of(s)))
              .forEach(this::notifySurveyed);
          source.servers().stream()
              .filter(s -> !named.equals(Optional.of(s)) && reaches(s) && !s.isMaster())
              .forEach(s -> found.add(describe(s)));
          survey = found;
          surveyBeganAt = began;
          published = isSourcePublishing ? replies : List.of();
          masterRunId = runId;
          found.stream()
              .filter(SourceServer::isMaster)
              .forEach(master -> seenForks = seenForks.seeing(master.state(), false));
          leaveUnfitServers();
          reportSuccessors();
        });
  }

  private void notifySurveyed(SimulatedDataServer server) {
    world.observers().forEach(observer -> observer.surveyed(server));
  }

  private void reportSuccessors() {
    SimulatedDataServer head = own.master();
    if (!head.isLinked() || !sessions.containsKey(head)) {
      return;
    }
    Map<String, String> fields =
        FailoverBound.report(
            source.servers().stream()
                .filter(s ->
                    reaches(s) && s.isLinked() && s.data().stream().equals(head.data().stream()))
                .map(SimulatedDataServer::runId));
    own.supervisors.stream()
        .filter(this::reaches)
        .forEach(s -> s.feed(new Event.LinkReported(own.name, name, STREAMING, fields)));
  }

  private void leaveUnfitServers() {
    for (SimulatedDataServer node : List.copyOf(sessions.keySet())) {
      SimulatedDataServer server = Objects.requireNonNull(sessions.get(node)).server;
      if (!node.replication().isFedBy(server) || SyncRule.mustLeave(server.name, true, survey)) {
        close(node);
      }
    }
  }

  private SourceServer describe(SimulatedDataServer server) {
    History history = server.data().history();
    return new SourceServer(
        server.name,
        server.isMaster(),
        server.isMaster()
            ? !server.guard().isOn() || server.guard().isStopped()
            : server.isLinked(),
        server.isMaster() && server.guard().isStopped(),
        history.position(),
        server.uptimeMillis() - 1_000);
  }

  private boolean reaches(SimulatedHost other) {
    return other.isRunning()
        && !world.network.isCut(this, other)
        && !world.network.isCut(other, this);
  }

  private Optional<LinkPermit> permit() {
    long now = world.scheduler.now();
    return LinkPermit.of(
        reports.values().stream().map(r -> r.report.agedBy(now - r.at)).toList(),
        reports.values().stream().map(Received::memory).toList(),
        own.supervisors.size());
  }

  /** A node sends PSYNC; returns the server that gets it. */
  Optional<SimulatedDataServer> admit(SimulatedDataServer node) {
    sessions.remove(node);
    Optional<LinkPermit> permit = permit().filter(any -> isRunning() && reaches(node));
    if (permit.isEmpty()) {
      return Optional.empty();
    }
    Optional<Position> position =
        node.isFlushed()
            ? Optional.empty()
            : Optional.of(new Position(node.data().stream(), node.data().offset()));
    Request request =
        Optional.ofNullable(awaitingSurvey.remove(node))
            .filter(earlier -> earlier.position.equals(position))
            .orElse(new Request(position, world.scheduler.now()));
    SyncVerdict verdict =
        new SyncRule(
                permit.get(),
                position,
                survey,
                surveyBeganAt > request.at,
                seenForks.withPublished(published),
                masterRunId)
            .decide();
    if (verdict == SyncVerdict.Refused.OLD_SURVEY) {
      awaitingSurvey.put(node, request);
      return Optional.empty();
    }
    lastVerdict = Optional.of(verdict);
    if (!(verdict instanceof SyncVerdict.Allowed allowed)) {
      world.journal.note(this, "refuses " + node + ": " + verdict);
      return Optional.empty();
    }
    SimulatedDataServer server =
        source.servers().stream()
            .filter(s -> s.name.equals(allowed.server().address()))
            .findFirst()
            .orElseThrow();

    world.journal.note(this, "connects " + node + " to " + server);
    sessions.put(node, new Session(server, allowed));
    return Optional.of(server);
  }

  /** The server answers the INFO that precedes PSYNC. */
  boolean admitsRole(SimulatedDataServer node, SimulatedDataServer server) {
    Session session = sessions.get(node);
    if (session == null || !session.verdict.admitsRole(server.isMaster())) {
      return false;
    }
    world.observers().forEach(observer -> observer.linked(server));
    return true;
  }

  /** The server answers with FULLRESYNC. */
  boolean admitsSnapshot(SimulatedDataServer node, Dataset snapshot) {
    Session session = sessions.get(node);
    return session != null
        && session.verdict.admitsSnapshot(new Position(snapshot.stream(), snapshot.offset()));
  }

  private void close(SimulatedDataServer node) {
    Session session = Objects.requireNonNull(sessions.remove(node));
    session.server.replication().forgetLinked(node);
    if (node.isAlive() && node.replication().isFedBy(session.server)) {
      node.replication().stopFollowing();
    }
  }

  @Override
  protected void died() {
    List.copyOf(sessions.keySet()).forEach(this::close);
    reports.clear();
    seenForks = Lineage.NONE;
    awaitingSurvey.clear();
    sourceView = Optional.empty();
    survey = List.of();
  }

  @Override
  public void restart() {
    start();
  }

  @Override
  protected void handle(SimulatedConnection from, LinkRequest request) {
    throw new InvariantViolation(world, StandbyChecker.APART, from.client + " monitors the link");
  }
}
