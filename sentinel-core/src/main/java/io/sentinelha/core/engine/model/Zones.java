package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.ZoneSettings.NodeZone;

/** Finds the zone of a node or a peer: the one in its INFO, or else the one in node-zones. */
public final class Zones {

  private Zones() {}

  /** Empty if the zone is not known. */
  public static String of(DataNode node) {
    return of(node.primary, node.address, node.info().zone());
  }

  /** Empty if the zone is not known. */
  public static String of(PeerState peerState) {
    return of(peerState.primary(), peerState.peer.address, peerState.peer.zone);
  }

  private static String of(WatchedPrimary primary, Endpoint address, String reported) {
    if (!reported.isEmpty()) {
      return reported;
    }
    for (NodeZone configured : primary.settings.zones().nodes()) {
      if (primary.known(configured.address()).equals(address)) {
        return configured.zone();
      }
    }
    return "";
  }
}
