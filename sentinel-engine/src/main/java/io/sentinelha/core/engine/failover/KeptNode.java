package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/**
 * The node that an operator names in SENTINEL FAILOVER KEEP. Its data, role, priority and zone do
 * not matter, and no other node is promoted in its place.
 */
public record KeptNode(EngineContext ctx, MonitoredMaster master) {

  /** Empty unless the attempt names a node that is still in the group. */
  public Optional<DataNode> of(Failover.Active stage) {
    return stage.reason().keep().flatMap(this::find);
  }

  /** Accepts the address by which the node is known, and the one that is announced for it. */
  Optional<DataNode> find(Endpoint address) {
    Endpoint known = master.topology.canonicalAddress(address);
    return master.nodes().stream()
        .filter(node -> node.address.equals(known) || ctx.announced(node.address).equals(address))
        .findFirst();
  }

  /** Why the node cannot become the master now, and what to do; empty if it can. */
  Optional<String> obstacle(Endpoint address) {
    return find(address)
        .map(this::obstacle)
        .orElse(Optional.of("is not a node of this group: use an address from 'sentinel status'"))
        .map(why -> address + " " + why);
  }

  private Optional<String> obstacle(DataNode node) {
    // A master also counts as down for its role or its data.
    if (!(node == master.node() ? master.answers() : node.isReachable())
        || node.info().runId().isEmpty()) {
      return Optional.of("does not answer this supervisor: start it, or repair the connection");
    }
    if (node.info().isLoading()) {
      return Optional.of("is loading its data: repeat the command when that has ended");
    }
    if (node.info().server().isInCluster()) {
      return Optional.of("is in cluster mode, which does not allow REPLICAOF: name another node");
    }
    if (node != master.node() && node.isAliasOf(master.node())) {
      return Optional.of("leads to the master itself: name " + ctx.announced(master.address()));
    }
    return master.topology.isUnrelated(node)
        ? Optional.of("seems to be an unrelated server: to use its data, monitor it instead")
        : Optional.empty();
  }

  /** The leader's choice. The node may have failed since the command. */
  void select(Selecting stage, Endpoint address) {
    Optional<String> obstacle = obstacle(address);
    if (obstacle.isPresent()) {
      new FailoverAbort(ctx, master).abort(EventName.ABORT_NO_GOOD_SLAVE, obstacle.get());
    } else {
      master.protocol().strategy().promoteKept(stage, find(address).orElseThrow());
    }
  }

  /** If the master itself is kept, no reconfiguration follows, so the others are attached here. */
  public void attachOthers() {
    RoleCommands commands = new RoleCommands(ctx, master);
    for (DataNode node : master.replicas()) {
      if (!node.isReplicaOfMaster()
          && node.link.canSend(1)
          && commands.replicaOf(node, master.node())) {
        commands.announce(
            node, node.countsAsMaster() ? EventName.CONVERT_TO_SLAVE : EventName.FIX_SLAVE_CONFIG);
      }
    }
  }

  /** The choice and its price, for the failover record. */
  public void record(DataNode node) {
    master.observer.assessed(
        "an operator has chosen to keep the data of "
            + ctx.announced(node.address)
            + ", and to erase the other copies");
  }
}
