package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.NodeInfo;

/**
 * What a protocol does even while another one applies. A setting or an INFO reply can change the
 * protocol at any time, so each keeps its state current, and finishes what it has begun. Callers
 * notify all of {@link MonitoredMaster#protocolListeners}.
 */
public interface ProtocolListener {

  // Replies and requests.

  /** A node's INFO has been applied, and nothing has drawn conclusions from it yet. */
  default void infoApplied(DataNode node, NodeInfo info, LastInfo before) {}

  /** The same INFO has reached the failover record and the guard. */
  default void infoProcessed(DataNode node) {}

  /** A node has answered a request that only a protocol sends. */
  default void nodeReplied(DataNode node, Event.OfConnection reply) {}

  /** A peer has answered INFO, or a request that only a protocol sends. */
  default void peerReplied(PeerSupervisor peer, Event.OfConnection reply) {}

  default void summaryReceived(Event.SummaryReceived request) {}

  /** Whether this replica's INFO is needed more often than usual. */
  default boolean awaitsInfo(DataNode replica) {
    return false;
  }

  /** Whether the rules must run after a hello that changes nothing. */
  default boolean awaitsHellos() {
    return false;
  }

  // Changes of the group.

  /** A peer's newer configuration is being adopted. */
  default void configurationAdopted() {}

  /** A changed {@code monitor} line has replaced the master within the same epoch. */
  default void movedByLine() {}

  /** The group's volumes have shown all its nodes. */
  default void nodesRestored() {}

  /** A replica was forgotten, because its address leads to another known node. */
  default void duplicateRemoved(Endpoint address) {}

  // Each evaluation, in this order.

  /** Continues what {@link FailoverProtocol#removeReplica} has begun. */
  void advanceRemoval();

  /** Runs before the rules for failures and failovers, even in tilt mode. */
  default void beforeRules() {}

  /** Runs the present stage of the {@link Failover}, if only this protocol has that stage. */
  default void runStage(Failover stage) {}

  /** Runs after those rules, even in tilt mode. */
  default void afterRules() {}
}
