package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.Removal.Kind;
import io.sentinelha.core.engine.Removal.State;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import java.util.List;

/**
 * Keeps removed replicas and supervisors out of a group until they return, and sends the removal
 * records to every peer once per connection.
 */
public record RemovalTracker(EngineContext ctx, MonitoredMaster master) {

  /** A peer has sent its records. */
  public void merge(Event.RemovalsTold event) {
    boolean changed = false;
    for (Removal removal : event.removals()) {
      changed |= add(removal.isInEffect() ? removal.in(State.REMOVED) : removal);
    }
    if (changed) {
      master.node().scheduleInfo();
    }
    ctx.answerWhenSaved(event.requestId());
  }

  public boolean add(Removal removal) {
    boolean isNew = master.removals.merge(removal);
    if (isNew) {
      master.scheduleSave();
      master.scheduleEvaluation();
    }
    return isNew;
  }

  /** Whether the replica at this address was removed and has not returned. */
  public boolean excludes(Endpoint address) {
    return master.removals.all().stream()
        .anyMatch(removal -> removal.isInEffect() && isAt(removal, address));
  }

  /** Begins to monitor a replica that a server has named, once its address is resolved. */
  public void addUnlessRemoved(Endpoint address) {
    if (!master.topology.has(address)
        && ctx.resolveIfNeeded(address.host(), master.name)
        && !excludes(address)) {
      master.addReplica(address);
      master.replica(address).ifPresent(added -> master.events.publish(EventName.SLAVE, added));
    }
  }

  boolean isAt(Removal removal, Endpoint address) {
    return removal.kind() == Kind.REPLICA
        && Endpoint.parse(removal.subject())
            .filter(removed -> ctx.names.placeOf(removed).equals(ctx.names.placeOf(address)))
            .isPresent();
  }

  /** The master lists its replicas. A removed one returns by attaching after it was detached. */
  public void masterLists(List<Endpoint> attached) {
    for (Removal removal : master.removals.all()) {
      boolean isListed = attached.stream().anyMatch(address -> isAt(removal, address));
      if (removal.state() == State.DETACHED && isListed) {
        add(removal.in(State.RETURNED));
      } else if (removal.state() == State.REMOVED && removal.kind() == Kind.REPLICA && !isListed) {
        master.removals.detached(removal);
        master.scheduleSave();
      }
    }
  }

  /** Ends the removal of a replica that is known to belong to the group again. */
  public void readmit(Endpoint address) {
    for (Removal removal : master.removals.all()) {
      if (removal.isInEffect() && isAt(removal, address)) {
        add(removal.in(State.RETURNED));
      }
    }
  }

  /** A supervisor that sends hellos also votes, so it must count toward the majority again. */
  public void helloReceived(String runId) {
    master
        .removals
        .find(Kind.SUPERVISOR, runId)
        .ifPresent(removal -> add(removal.in(State.RETURNED)));
  }

  public void run(MasterRegistry registry) {
    if (master.removals.all().isEmpty()) {
      return;
    }
    for (PeerState peerState : List.copyOf(master.peerStates())) {
      String id = peerState.peer.runId;
      if (master.removals.find(Kind.SUPERVISOR, id).filter(Removal::isInEffect).isPresent()) {
        master.events.publish(EventName.SENTINEL_REMOVED, peerState.peer);
        registry.removePeer(master, peerState);
      } else if (peerState.removals.begin(ctx, peerState.peer, master.removals.revision())) {
        peerState.peer.link.send(
            new LinkRequest.SendRemovals(
                master.id, master.name, master.removals.revision(), master.removals.all()),
            master.settings().renamedCommands());
      }
    }
    // A failover may be about to promote the replica, or to copy from it.
    if (master.isIdle()) {
      for (DataNode replica : List.copyOf(master.replicas())) {
        if (excludes(replica.address)) {
          master.events.publish(EventName.SLAVE_REMOVED, replica);
          master.removeReplica(replica);
        }
      }
    }
  }
}
