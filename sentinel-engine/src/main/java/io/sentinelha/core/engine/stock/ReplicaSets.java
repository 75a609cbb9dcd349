package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.ServerSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads and saves the {@link ReplicaSetRecord}. Without one, all known servers count. */
record ReplicaSets(EngineContext ctx, MonitoredMaster master) {

  ServerSet known() {
    return known(new PeerReports(master).ownConfirmations());
  }

  private ServerSet known(int confirmations) {
    return new ServerSet(master.nodes().stream().map(ReplicaSets::name).toList(), confirmations);
  }

  /** The servers that the proxies count. */
  ServerSet confirming() {
    return own().map(ReplicaSetRecord::confirming).map(this::here).orElseGet(this::known);
  }

  /** The servers that count in a failover. A master that is no member came from another leader. */
  ServerSet forFailover() {
    PeerReports peers = new PeerReports(master);
    ServerSet known = known(peers.confirmations());
    // Until a record is saved, nothing shows that k was not lower a moment ago.
    ServerSet unsaved = peers.includePeerWithoutReplicaSet() ? known : known(1);
    ServerSet deciding =
        here(ReplicaSetRecord.forFailover(peers.replicaSets(), master.voters(), unsaved));
    ServerSet remaining =
        new ServerSet(
            deciding.members().stream().filter(name -> !isRemoved(name)).toList(),
            deciding.confirmations());
    if (!remaining.canConfirm() && !remaining.equals(deciding)) {
      // No record settles with so few members. The removal has waited until they had all writes.
      return remaining.union(known);
    }
    return deciding.contains(name(master.node())) ? deciding : deciding.union(known);
  }

  /**
   * A set under this supervisor's addresses. An unknown member may be any known server under
   * another address, so those take its place. A member that an operator has removed stays, because
   * only a settled record ends its part in failovers.
   */
  ServerSet here(ServerSet set) {
    List<String> members = canonical(set).members();
    ServerSet placed =
        new ServerSet(
            members.stream().filter(name -> isKnown(name) || isRemoved(name)).toList(),
            set.confirmations());
    return placed.members().equals(members) ? placed : placed.union(known(set.confirmations()));
  }

  private boolean isKnown(String name) {
    return master.topology.parse(name).filter(master.topology::has).isPresent();
  }

  boolean isRemoved(String name) {
    return master
        .topology
        .parse(name)
        .filter(new RemovalTracker(ctx, master)::excludes)
        .isPresent();
  }

  ServerSet canonical(ServerSet set) {
    return new ServerSet(
        set.members().stream()
            .map(name -> master.topology.parse(name).map(Endpoint::toString).orElse(name))
            .toList(),
        set.confirmations());
  }

  /** That a record is settled is a fact, whoever reports it. */
  void learn(ReplicaSetRecord ofPeer) {
    if (own().map(ReplicaSetRecord::settled).equals(Optional.of(ofPeer))) {
      save(ofPeer);
    }
  }

  void save(ReplicaSetRecord next) {
    ServerSet before = own().map(ReplicaSetRecord::deciding).orElseGet(this::known);
    master.remember(master.stock.memory().withReplicaSet(Optional.of(next)));
    if (!canonical(before).equals(canonical(next.deciding()))) {
      String members =
          next.deciding().members().stream()
              .map(name ->
                  Endpoint.parse(name).map(ctx::announced).map(Endpoint::toString).orElse(name))
              .collect(Collectors.joining(","));
      master.events.publish(EventName.REPLICA_SET, " members " + members);
    }
  }

  boolean isSaved() {
    return ctx.durability
        .savedMaster(master.name)
        .flatMap(saved -> saved.stock().replicaSet())
        .map(ReplicaSetRecord::version)
        .equals(own().map(ReplicaSetRecord::version));
  }

  Optional<ReplicaSetRecord> own() {
    return master.stock.memory().replicaSet();
  }

  static String name(DataNode node) {
    return node.address.toString();
  }
}
