package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import java.util.Optional;

/**
 * The state of a full sync that a replica has not finished. The replica's INFO is not enough to
 * know it: Redis reports a sync as soon as it has sent SYNC, even if the master then refuses, and
 * stops reporting one that broke off.
 */
public enum FullSync {
  NONE,
  /** The replica reported a sync, and the master's INFO has not confirmed or refuted it yet. */
  REQUESTED,
  /** The master listed the replica during the sync. */
  ACCEPTED;

  /** The state after a reply of the replica, whose previous reply was {@code before}. */
  static FullSync after(LastInfo before, NodeInfo reply, Endpoint replica, LastInfo master) {
    FullSync state = hasEnded(before, reply) ? NONE : before.fullSync();
    if (state == REQUESTED && master.receivedAt() >= before.receivedAt()) {
      if (master.attached().contains(replica)) {
        state = ACCEPTED;
      } else if (haveSameReplicationId(master, before)) {
        state = NONE;
      }
    }
    return state == NONE && reply.isSyncing() ? REQUESTED : state;
  }

  /** A sync that finished between two replies has changed the replication ID or the offset. */
  private static boolean hasEnded(LastInfo before, NodeInfo reply) {
    return reply.role().equals(Optional.of(Role.PRIMARY))
        || reply.linkUp().orElse(false)
        || !reply.history().equals(before.history());
  }

  /** A master with another ID may have restarted, and forgotten a sync that it had accepted. */
  private static boolean haveSameReplicationId(LastInfo master, LastInfo replica) {
    return master.history().map(History::id).equals(replica.history().map(History::id));
  }
}
