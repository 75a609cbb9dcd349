package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.Removal.Kind;
import io.sentinelha.core.engine.Removal.State;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Directory;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import java.util.List;

/**
 * Keeps removed replicas and supervisors out of a group until they return, and sends the removal
 * records to every peer once per connection.
 */
public final class Removals {

  private Removals() {}

  /** A peer has sent its records. */
  public static void merge(Context ctx, WatchedPrimary primary, Event.RemovalsTold told) {
    boolean changed = false;
    for (Removal removal : told.removals()) {
      changed |= add(primary, removal.isInEffect() ? removal.in(State.REMOVED) : removal);
    }
    if (changed) {
      primary.node().wantInfo();
    }
    ctx.answerWhenSafe(told.requestId());
  }

  static boolean add(WatchedPrimary primary, Removal removal) {
    boolean isNews = primary.removals.merge(removal);
    if (isNews) {
      primary.touchDurable();
      primary.touch();
    }
    return isNews;
  }

  public static void answered(PeerState peerState, Event.RemovalsAnswered answer) {
    if (answer.accepted()) {
      peerState.removals.taken(answer.revision());
      peerState.primary().touch();
    }
  }

  /** Whether the replica at this address was removed and has not returned. */
  public static boolean excludes(Context ctx, WatchedPrimary primary, Endpoint address) {
    return primary.removals.all().stream()
        .anyMatch(removal -> removal.isInEffect() && isAt(ctx, removal, address));
  }

  static boolean isAt(Context ctx, Removal removal, Endpoint address) {
    return removal.kind() == Kind.REPLICA
        && Endpoint.parse(removal.subject())
            .filter(removed -> ctx.names.place(removed).equals(ctx.names.place(address)))
            .isPresent();
  }

  /** The master lists its replicas. A removed one returns by attaching after it was detached. */
  public static void masterLists(Context ctx, WatchedPrimary primary, List<Endpoint> attached) {
    for (Removal removal : primary.removals.all()) {
      boolean isListed = attached.stream().anyMatch(address -> isAt(ctx, removal, address));
      if (removal.state() == State.DETACHED && isListed) {
        add(primary, removal.in(State.RETURNED));
      } else if (removal.state() == State.REMOVED && removal.kind() == Kind.REPLICA && !isListed) {
        primary.removals.detached(removal);
        primary.touchDurable();
      }
    }
  }

  /** A supervisor that sends hellos also votes, so it must count toward the majority again. */
  public static void heardFrom(WatchedPrimary primary, String runId) {
    primary
        .removals
        .find(Kind.SUPERVISOR, runId)
        .ifPresent(removal -> add(primary, removal.in(State.RETURNED)));
  }

  public static void run(
      Context ctx, Directory directory, WatchedPrimary primary, NextDeadline deadline) {
    if (primary.removals.all().isEmpty()) {
      return;
    }
    for (PeerState peerState : List.copyOf(primary.peerStates())) {
      String id = peerState.peer.runId;
      if (primary.removals.find(Kind.SUPERVISOR, id).filter(Removal::isInEffect).isPresent()) {
        ctx.announce(Notices.peer(Level.WARNING, "-sentinel-removed", primary, peerState.peer));
        directory.forget(peerState);
      } else {
        tell(ctx, peerState, deadline);
      }
    }
    // A failover may be about to promote the replica, or to copy from it.
    if (primary.isIdle() && primary.drain() == WriteDrain.NONE) {
      for (DataNode replica : List.copyOf(primary.replicas())) {
        if (excludes(ctx, primary, replica.address)) {
          ctx.announce(Notices.node(Level.WARNING, "-slave-removed", primary, replica));
          primary.forget(replica);
        }
      }
    }
  }

  private static void tell(Context ctx, PeerState peerState, NextDeadline deadline) {
    WatchedPrimary primary = peerState.primary();
    long revision = primary.removals.revision();
    if (peerState.peer.isOurKind
        && !peerState.removals.hasTaken(revision)
        && peerState.peer.link.canSend(peerState.peer.references())
        && deadline.due(ctx.now, peerState.removals.dueAt(revision))) {
      peerState.removals.told(revision, ctx.now);
      peerState.peer.link.send(
          ctx,
          new Request.TellRemovals(primary.id, primary.name, revision, primary.removals.all()),
          primary.settings.renamedCommands());
      deadline.at(peerState.removals.dueAt(revision));
    }
  }
}
