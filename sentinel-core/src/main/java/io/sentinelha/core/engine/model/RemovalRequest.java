package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Removal;

/** A removal command whose reply is pending. */
public sealed interface RemovalRequest
    permits RemovalRequest.LeavingReplicaSet, RemovalRequest.Propagating {

  long requestId();

  /** The master of a lossless group was asked to commit a replica set without this member. */
  record LeavingReplicaSet(long requestId, Removal removal, String memberId, long until)
      implements RemovalRequest {}

  /**
   * The removal is being saved and sent to the peers.
   *
   * @param version the durable version that contains it
   * @param until when the operator is answered, even if some peers have not confirmed
   */
  record Propagating(long requestId, long version, long until) implements RemovalRequest {}
}
