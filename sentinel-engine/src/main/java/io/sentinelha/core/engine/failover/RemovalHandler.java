package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.Removal.Kind;
import io.sentinelha.core.engine.Removal.State;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.PendingReply;
import io.sentinelha.core.engine.model.ProtocolListener;
import java.util.Optional;

/** Executes SENTINEL REMOVE-REPLICA and REMOVE-SUPERVISOR, from the checks to the reply. */
public record RemovalHandler(EngineContext ctx, MonitoredMaster master) {

  /** How long the operator waits at most for the master, and then for the peers. */
  public static final long WAIT_MILLIS = 3_000;

  public static final long POLL_MILLIS = 100;

  public static final String NOT_LEADING =
      "NOTLEADING Only a working master can change the replica set of a lossless group: see"
          + " 'sentinel status'";

  public void execute(Event.RemoveNode command) {
    Optional<String> refusal;
    if (master.requests.removalRequestId().isPresent()) {
      refusal = Optional.of("INPROG Another removal is in progress: try again in a few seconds");
    } else if (command.kind() == Kind.REPLICA) {
      refusal = removeReplica(command);
    } else {
      refusal = removeSupervisor(command);
    }
    refusal.ifPresent(text -> ctx.refuse(command.requestId(), text));
    master.scheduleEvaluation();
  }

  /** Returns the error if the command is rejected. */
  private Optional<String> removeReplica(Event.RemoveNode command) {
    Endpoint address = master.topology.parse(command.subject()).orElse(Endpoint.NOWHERE);
    if (!master.isIdle()) {
      return Optional.of("INPROG Failover already in progress");
    }
    if (address.equals(master.node().address)) {
      return Optional.of(
          "ERR " + address + " is the master: run 'sentinel switchover " + master.name + "' first");
    }
    if (!master.topology.has(address)
        && !master.protocol().hasMember(address)
        && !new RemovalTracker(ctx, master).excludes(address)) {
      return unknown("replica", command);
    }
    Removal removal = stamped(command, ctx.announced(address).toString());
    return master.protocol().removeReplica(command.requestId(), removal, address);
  }

  private Optional<String> removeSupervisor(Event.RemoveNode command) {
    Optional<Endpoint> place = Endpoint.parse(command.subject()).map(ctx.names::placeOf);
    Optional<PeerState> found =
        master.peerStates().stream()
            .filter(p ->
                p.peer.runId.equals(command.subject())
                    || place.equals(Optional.of(ctx.names.placeOf(p.peer.address))))
            .findFirst();
    if (found.isEmpty()) {
      return unknown("other supervisor", command);
    }
    PeerState peerState = found.get();
    // It would keep voting with the old majority while the others use a smaller one.
    if (peerState.peer.link.isOpen() && !peerState.isDown()) {
      return Optional.of("ERR Supervisor " + peerState.peer.address + " is running: stop it first");
    }
    int remaining = master.voters() - 1;
    if (ctx.isVoter(peerState.peer.runId) && remaining < master.settings().quorum()) {
      return Optional.of(
          "NOQUORUM Fewer supervisors than the quorum would remain: add one, or run "
              + "'sentinel set --all %s quorum %s' first".formatted(master.name, remaining));
    }
    propagate(command.requestId(), stamped(command, peerState.peer.runId));
    return Optional.empty();
  }

  private Optional<String> unknown(String what, Event.RemoveNode command) {
    return Optional.of(
        "ERR No %s '%s' is known: see 'sentinel status %s'"
            .formatted(what, TextValidator.truncate(command.subject()), master.name));
  }

  private Removal stamped(Event.RemoveNode command, String subject) {
    long stamp = master.removals.nextStamp(command.wall());
    return new Removal(command.kind(), subject, stamp, State.REMOVED);
  }

  /** The protocol needs no further step, so the removal is saved and sent to the peers. */
  public void propagate(long requestId, Removal removal) {
    new RemovalTracker(ctx, master).add(removal);
    master.node().scheduleInfo();
    master.requests.endRemoval();
    master.requests.removalReply =
        Optional.of(new PendingReply(requestId, master.scheduleSave(), ctx.now + WAIT_MILLIS));
  }

  public void run() {
    master.protocolListeners().forEach(ProtocolListener::advanceRemoval);
    master.requests.removalReply.ifPresent(this::awaitPeers);
  }

  private void awaitPeers(PendingReply reply) {
    if (reply.isDue(ctx, master.awaitsPeer(this::hasConfirmed))) {
      reply.send(ctx, outcome());
      master.requests.removalReply = Optional.empty();
    } else {
      ctx.wakeAt(ctx.now + POLL_MILLIS); // A finished save does not wake an idle master.
    }
  }

  /** Replies to the waiting operator, if any. */
  public void refuse(String error) {
    master.requests.removalRequestId().ifPresent(id -> ctx.refuse(id, error));
    master.requests.endRemoval();
  }

  private boolean hasConfirmed(PeerState peerState) {
    return peerState.peer.isSentinelHa
        && peerState.removals.hasConfirmed(master.removals.revision());
  }

  private String outcome() {
    long confirmed = 1 + master.peerStates().stream().filter(this::hasConfirmed).count();
    long all = 1L + master.peerStates().size();
    return "Removed at %s of %s supervisors".formatted(confirmed, all)
        + (confirmed < all
            ? "; those that are down follow when they return, but a redis-sentinel needs SENTINEL RESET "
                + master.name
            : "");
  }
}
