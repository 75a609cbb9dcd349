package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.Removal.Kind;
import io.sentinelha.core.engine.Removal.State;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.TextRule;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.RemovalRequest;
import io.sentinelha.core.engine.model.RemovalRequest.LeavingReplicaSet;
import io.sentinelha.core.engine.model.RemovalRequest.Spreading;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.View;
import java.util.List;
import java.util.Optional;

/** Executes SENTINEL REMOVE-REPLICA and REMOVE-SUPERVISOR, from the checks to the reply. */
public final class RemovalOrders {

  /** How long the operator waits at most for the master, and then for the peers. */
  private static final long WAIT_MILLIS = 3_000;

  private static final long POLL_MILLIS = 100;

  private RemovalOrders() {}

  public static void take(Context ctx, WatchedPrimary primary, Event.RemoveNode order) {
    Optional<String> refusal;
    if (primary.removalRequest.isPresent()) {
      refusal = Optional.of("INPROG Another removal is in progress: try again in a few seconds");
    } else if (order.kind() == Kind.REPLICA) {
      refusal = removeReplica(ctx, primary, order);
    } else {
      refusal = removeSupervisor(ctx, primary, order);
    }
    refusal.ifPresent(text -> ctx.answer(order.requestId(), new Reply.Refused(text)));
    primary.touch();
  }

  /** Returns the error if the command is rejected. */
  private static Optional<String> removeReplica(
      Context ctx, WatchedPrimary primary, Event.RemoveNode order) {
    Endpoint address = Endpoint.parse(order.subject()).map(primary::known).orElse(Endpoint.NOWHERE);
    if (!primary.isIdle() || primary.drain() != WriteDrain.NONE) {
      return Optional.of("INPROG Failover already in progress");
    }
    if (address.equals(primary.node().address)) {
      return Optional.of(
          "ERR "
              + address
              + " is the master: run 'sentinel switchover "
              + primary.name
              + "' first");
    }
    Optional<View> view = ServerViews.ledBy(primary.node());
    Optional<Member> member =
        view.stream()
            .flatMap(v -> v.sets().stream())
            .flatMap(set -> set.members().stream())
            .filter(
                m -> Endpoint.parse(m.address()).map(primary::known).equals(Optional.of(address)))
            .findFirst();
    if (!primary.has(address) && member.isEmpty() && !Removals.excludes(ctx, primary, address)) {
      return unknown("replica", primary, order);
    }
    if (ServerViews.isManaged(primary) && (view.isEmpty() || !primary.node().link.canSend(2))) {
      return Optional.of(
          "NOTLEADING Only a working master can change the replica set of a lossless group: see"
              + " 'sentinel status'");
    }
    Removal removal = stamped(primary, order, ctx.spoken(address).toString());
    if (member.isEmpty()) {
      spread(ctx, primary, order.requestId(), removal);
    } else {
      // First the replica set: as long as the server is a member, a view change may need it.
      String id = member.get().id();
      primary
          .node()
          .link
          .send(ctx, new Request.RemoveMember(id), primary.settings.renamedCommands());
      primary.removalRequest =
          Optional.of(new LeavingReplicaSet(order.requestId(), removal, id, ctx.now + WAIT_MILLIS));
    }
    return Optional.empty();
  }

  private static Optional<String> removeSupervisor(
      Context ctx, WatchedPrimary primary, Event.RemoveNode order) {
    Optional<Endpoint> place = Endpoint.parse(order.subject()).map(ctx.names::place);
    Optional<PeerState> found =
        primary.peerStates().stream()
            .filter(
                p ->
                    p.peer.runId.equals(order.subject())
                        || place.equals(Optional.of(ctx.names.place(p.peer.address))))
            .findFirst();
    if (found.isEmpty()) {
      return unknown("other supervisor", primary, order);
    }
    PeerState peerState = found.get();
    // It would keep voting with the old majority while the others use a smaller one.
    if (peerState.peer.link.isOpen() && !peerState.isDown()) {
      return Optional.of("ERR Supervisor " + peerState.peer.address + " is running: stop it first");
    }
    int remaining = primary.voters() - 1;
    if (ctx.isVoter(peerState.peer.runId) && remaining < primary.settings.quorum()) {
      return Optional.of(
          "NOQUORUM Fewer supervisors than the quorum would remain: add one, or run 'sentinel set --all "
              + primary.name
              + " quorum "
              + remaining
              + "' first");
    }
    spread(ctx, primary, order.requestId(), stamped(primary, order, peerState.peer.runId));
    return Optional.empty();
  }

  private static Optional<String> unknown(
      String what, WatchedPrimary primary, Event.RemoveNode order) {
    return Optional.of(
        "ERR No %s '%s' is known: see 'sentinel status %s'"
            .formatted(what, TextRule.brief(order.subject()), primary.name));
  }

  private static Removal stamped(WatchedPrimary primary, Event.RemoveNode order, String subject) {
    long last = primary.removals.all().stream().mapToLong(Removal::stamp).max().orElse(0);
    long stamp = Math.min(Removal.HIGHEST_STAMP, Math.max(last + 1, order.wall()));
    return new Removal(order.kind(), subject, stamp, State.REMOVED);
  }

  private static void spread(Context ctx, WatchedPrimary primary, long requestId, Removal removal) {
    Removals.add(primary, removal);
    primary.node().wantInfo();
    primary.removalRequest =
        Optional.of(new Spreading(requestId, primary.touchDurable(), ctx.now + WAIT_MILLIS));
  }

  /** The master has answered REPLICATION REMOVE. */
  public static void answered(Context ctx, DataNode master, Optional<String> error) {
    if (error.isPresent()
        && master.primary.removalRequest.orElse(null) instanceof LeavingReplicaSet) {
      answer(ctx, master.primary, new Reply.Refused(error.get()));
    }
  }

  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    if (primary.removalRequest.orElse(null) instanceof LeavingReplicaSet request) {
      if (ServerViews.ledBy(primary.node())
          .filter(v -> !v.hasMember(request.memberId()))
          .isPresent()) {
        spread(ctx, primary, request.requestId(), request.removal());
      } else if (deadline.due(ctx.now, request.until())) {
        answer(
            ctx,
            primary,
            new Reply.Refused(
                "NOREPLICAS The master has not committed the smaller replica set: start the other"
                    + " replicas and repeat the command"));
      } else {
        primary.node().askInfo(ctx, POLL_MILLIS, primary.settings, deadline);
      }
    }
    if (primary.removalRequest.orElse(null) instanceof Spreading request) {
      boolean isSafe = ctx.durability.isSafe(request.version());
      boolean isKnown =
          ownKind(primary).stream()
              .allMatch(p -> hasTaken(p) || p.isDown() || !p.peer.link.isOpen());
      boolean isSettled = isSafe || ctx.durability.isFailing();
      if ((isSafe && isKnown) || (deadline.due(ctx.now, request.until()) && isSettled)) {
        answer(
            ctx,
            primary,
            isSafe ? new Reply.Told(outcome(primary)) : new Reply.Refused(Context.NOT_SAVED));
      } else {
        deadline.at(ctx.now + POLL_MILLIS); // A finished save does not wake an idle master.
      }
    }
  }

  /** Replies to the waiting operator, if any. */
  public static void answer(Context ctx, WatchedPrimary primary, Reply reply) {
    primary.removalRequest.map(RemovalRequest::requestId).ifPresent(id -> ctx.answer(id, reply));
    primary.removalRequest = Optional.empty();
  }

  private static List<PeerState> ownKind(WatchedPrimary primary) {
    return primary.peerStates().stream().filter(p -> p.peer.isOurKind).toList();
  }

  private static boolean hasTaken(PeerState peerState) {
    return peerState.removals.hasTaken(peerState.primary().removals.revision());
  }

  private static String outcome(WatchedPrimary primary) {
    long taken = 1 + ownKind(primary).stream().filter(RemovalOrders::hasTaken).count();
    long all = 1L + primary.peerStates().size();
    return "Removed at "
        + taken
        + " of "
        + all
        + " supervisors"
        + (taken < all
            ? "; those that are down follow when they return, but a redis-sentinel needs SENTINEL RESET "
                + primary.name
            : "");
  }
}
