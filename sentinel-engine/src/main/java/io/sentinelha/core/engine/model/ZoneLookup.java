package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.ZoneSettings.NodeZone;

/** Finds the zone of a node or a peer: the one in its INFO, or else the one in node-zones. */
public final class ZoneLookup {

  private ZoneLookup() {}

  /** Empty if the zone is not known. */
  public static String of(MonitoredMaster master, DataNode node) {
    return of(master, node.address, node.info().server().zone());
  }

  /** Empty if the zone is not known. */
  public static String of(MonitoredMaster master, PeerState peerState) {
    return of(master, peerState.peer.address, peerState.peer.zone);
  }

  private static String of(MonitoredMaster master, Endpoint address, String reported) {
    if (!reported.isEmpty()) {
      return reported;
    }
    for (NodeZone configured : master.settings().zones().nodes()) {
      if (master.topology.canonicalAddress(configured.address()).equals(address)) {
        return configured.zone();
      }
    }
    return "";
  }
}
