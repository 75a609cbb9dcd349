package io.sentinelha.core.forecast;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.FileSettings;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeFacts.Link;
import io.sentinelha.core.engine.NodeFacts.Replicas;
import io.sentinelha.core.engine.NodeFacts.Replication;
import io.sentinelha.core.engine.NodeFacts.Server;
import io.sentinelha.core.engine.NodeFacts.Sync;
import io.sentinelha.core.engine.NodeFacts.Upstream;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.whatif.Responsiveness;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.Term;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A simulated data node that repeats its last INFO, with the predictable changes: a connected
 * replica receives writes until the master fails, then loses its link, and accepts a promotion.
 */
final class SimulatedNode implements SimulatedParty {

  private static final int REPORTS_EXPECTED_WITHIN = 3;
  private static final long MILLIS_PER_SECOND = 1_000;

  private final Optional<NodeInfo> last;
  private final Endpoint dead;
  private final Event.Cause end;
  private boolean alive;
  private boolean reports;
  private long reportAge;
  private long connectedOffset;
  private Optional<NodeInfo> earlier = Optional.empty();
  private boolean promoted;
  private Optional<Endpoint> pointedAt = Optional.empty();
  private Optional<Endpoint> demotedFor = Optional.empty();
  private Optional<LinkRequest.FetchStream> fetched = Optional.empty();
  private Optional<Term> promised = Optional.empty();
  private long fencedIn;
  private boolean leading;

  private SimulatedNode(NodeView node, boolean inFullSync, Endpoint dead, Event.Cause end) {
    this.last =
        node.info().receivedAt() < 0
            ? Optional.empty()
            : Optional.of(
                infoOf(
                    node,
                    node.follows(),
                    node.info().status().isUp(),
                    node.info().history(),
                    inFullSync));
    this.dead = dead;
    this.end = end;
  }

  /** The master that dies. */
  static SimulatedNode dead(PrimaryView master, Event.Cause end) {
    NodeView node = master.node();
    SimulatedNode actor = new SimulatedNode(node, false, node.address(), end);
    // An earlier offset, which only the current replicas have reached, replaces the offset log.
    actor.earlier =
        node.info()
            .history()
            .map(own ->
                new History(own.id(), own.previousId(), currentFrom(master, own), own.forkedAt()))
            .map(then -> infoOf(node, node.follows(), false, Optional.of(then), false));
    return actor;
  }

  private static long currentFrom(PrimaryView primary, History master) {
    return primary.replicas().stream()
        .filter(r -> !r.isDown() && !primary.eligibilityOf(r).isLagging())
        .filter(r -> r.info().history().map(History::id).equals(Optional.of(master.id())))
        .mapToLong(replica -> replica.info().offset())
        .reduce(master.offset(), Math::min);
  }

  /** A replica that becomes unreachable when the master dies. */
  static SimulatedNode lost(NodeView node, Endpoint master) {
    return new SimulatedNode(node, false, master, Event.Cause.UNREACHABLE);
  }

  /**
   * A replica as it was last seen.
   *
   * @param dead the master that fails
   * @param furthest estimates the offset of a connected replica
   */
  static SimulatedNode asSeen(
      NodeView node,
      Eligibility eligibility,
      Endpoint dead,
      OffsetEstimator furthest,
      PrimarySettings settings,
      long infoPeriod,
      long liveNow) {
    SimulatedNode actor =
        new SimulatedNode(node, eligibility.inFullSync(), dead, Event.Cause.UNREACHABLE);
    actor.alive =
        Responsiveness.answers(node.link(), node.isDown(), settings.downAfterMillis(), liveNow);
    actor.reportAge = liveNow - node.info().receivedAt();
    actor.reports =
        node.info().receivedAt() >= 0 && actor.reportAge <= REPORTS_EXPECTED_WITHIN * infoPeriod;
    actor.connectedOffset = eligibility.isLagging() ? node.info().offset() : furthest.of(node);
    if (actor.reports && node.hasFollowed() && !node.info().status().isUp()) {
      actor.earlier =
          Optional.of(infoOf(node, Optional.of(dead), true, node.info().history(), false));
    }
    return actor;
  }

  /** The node's last INFO, without the replicas and the zone, which the dry run already knows. */
  private static NodeInfo infoOf(
      NodeView node,
      Optional<Endpoint> follows,
      boolean isLinked,
      Optional<History> history,
      boolean inFullSync) {
    LastInfo info = node.info();
    return info.reply()
        .with(
            new Server(
                info.runId(),
                "",
                Optional.empty(),
                Optional.empty(),
                List.of(),
                0,
                Optional.empty(),
                info.server().isInCluster(),
                false),
            new Replication(
                Optional.of(node.reportedRole()),
                history,
                OptionalLong.empty(),
                List.of(),
                Replicas.NONE,
                false),
            new Upstream(
                // The dry run covers the master's failure, not its return.
                new Link(
                    follows,
                    Optional.of(isLinked),
                    info.linkDownMillis() / MILLIS_PER_SECOND,
                    false,
                    false),
                Optional.empty(),
                OptionalInt.of(info.priority()),
                OptionalLong.of(info.offset()),
                Optional.of(info.status().announced()),
                false,
                info.isIncomplete(),
                new Sync(inFullSync, 0, 0)),
            info.keyspace(),
            info.lossless().with(info.report(), 0));
  }

  @Override
  public boolean isAlive() {
    return alive;
  }

  /** How its connections fail if it is not alive. */
  Event.Cause end() {
    return end;
  }

  /** Its last real INFO; empty if there was none. */
  Optional<NodeInfo> lastInfoReply() {
    return last;
  }

  /**
   * For a disconnected replica, an INFO from when it was connected: after a restart from a file
   * without a replication ID, nothing else shows whose data it has. For the master, see {@link
   * #dead}.
   */
  Optional<NodeInfo> earlierInfoReply() {
    return earlier;
  }

  @Override
  public Optional<Event> execute(Effect.Send send, long now) {
    LinkRequest request = send.request();
    if (request instanceof LinkRequest.Info || request instanceof LinkRequest.FullInfo) {
      return last.filter(info -> reports || promoted)
          .map(info ->
              new Event.InfoAnswered(send.link(), send.attempt(), Optional.of(report(info, now))));
    }
    if (request instanceof LinkRequest.ChangeRole change) {
      promoted = change.master().isEmpty();
      pointedAt = change.master();
      return Optional.of(
          new Event.RoleChangeAnswered(send.link(), send.attempt(), Optional.empty()));
    }
    if (request instanceof LinkRequest.ReadFileSettings) {
      // A rewrite can only delay the promotion, so the copy does not wait for its end.
      return Optional.of(
          new Event.FileSettingsRead(send.link(), send.attempt(), Optional.of(FileSettings.NONE)));
    }
    if (request instanceof LinkRequest.ReadGuard
        || request instanceof LinkRequest.ReadConfig
        || request instanceof LinkRequest.DisconnectReplicas
        || request instanceof LinkRequest.AddMember) {
      return Optional.empty(); // No choice depends on the answer.
    }
    if (applyProtocolRequest(request)) {
      return Optional.of(
          new Event.ProtocolAnswered(send.link(), send.attempt(), 0, Optional.empty()));
    }
    if (request instanceof LinkRequest.CloseBarriers) {
      return Optional.of(new Event.BarriersClosed(send.link(), send.attempt(), Optional.empty()));
    }
    if (request instanceof LinkRequest.KillScript) {
      return Optional.of(new Event.KillScriptAnswered(send.link(), send.attempt()));
    }
    throw new AssertionError("unexpected request to a replica: " + request);
  }

  /** Returns false unless it is a request of the lossless protocol. */
  private boolean applyProtocolRequest(LinkRequest request) {
    switch (request) {
      case LinkRequest.FenceReplica fence -> fencedIn = fence.fenced() ? fence.epoch() : 0;
      case LinkRequest.Demote demote -> {
        demotedFor = Optional.of(demote.master());
        fencedIn = demote.epoch();
      }
      case LinkRequest.FetchStream fetch -> fetched = Optional.of(fetch);
      case LinkRequest.Promise promise -> promised = Optional.of(promise.term());
      case LinkRequest.Lead _ -> leading = true;
      default -> {
        return false;
      }
    }
    return true;
  }

  /** The last protocol state, plus the promise and the writes received until the master fails. */
  private Report advance(Report last, NodeInfo info) {
    long offset = offset(info).orElse(last.position().offset());
    String history =
        fetched
            .map(LinkRequest.FetchStream::history)
            .filter(h -> !h.isEmpty())
            .orElse(last.position().history());
    boolean grows = info.upstream().link().isUp() && !last.rank().equals(Rank.NONE);
    return new Report(
        last.id(),
        promised.orElse(last.promised()),
        last.view(),
        grows ? last.rank().at(offset) : last.rank(),
        new Position(history, offset),
        last.witness(),
        leading);
  }

  private NodeInfo report(NodeInfo info, long now) {
    Link before = info.upstream().link();
    Link link =
        new Link(
            demotedFor.or(() -> pointedAt).or(before::master),
            before.up().map(up -> up && !replicatesFromFailed(info)),
            demotedFor.isPresent() ? -1 : linkDownSeconds(info, now),
            false,
            false);
    Optional<Role> role =
        promoted
            ? Optional.of(Role.PRIMARY)
            : demotedFor.map(_ -> Role.REPLICA).or(info.replication()::role);
    return info.with(
        info.server(),
        info.replication().with(role, info.history().map(own -> advance(own, info))),
        info.upstream().with(link, offset(info)),
        info.keyspace(),
        info.lossless().with(info.report().map(last -> advance(last, info)), fencedIn));
  }

  private History advance(History own, NodeInfo info) {
    long offset = Math.max(own.offset(), offset(info).orElse(0));
    return new History(own.id(), own.previousId(), offset, own.forkedAt());
  }

  private OptionalLong offset(NodeInfo info) {
    if (fetched.isPresent()) {
      return OptionalLong.of(fetched.get().offset());
    }
    boolean connected = info.upstream().link().isUp() && replicatesFromFailed(info);
    return connected ? OptionalLong.of(connectedOffset) : info.upstream().offset();
  }

  private boolean replicatesFromFailed(NodeInfo info) {
    return info.upstream().link().master().equals(Optional.of(dead));
  }

  private long linkDownSeconds(NodeInfo info, long now) {
    if (info.upstream().link().downSeconds() < 0) {
      return info.upstream().link().downSeconds(); // It has never connected, and now cannot.
    }
    if (info.upstream().link().isUp()) {
      return replicatesFromFailed(info) ? now / MILLIS_PER_SECOND : 0;
    }
    return info.isReplica()
        ? info.upstream().link().downSeconds() + (reportAge + now) / MILLIS_PER_SECOND
        : info.upstream().link().downSeconds();
  }
}
