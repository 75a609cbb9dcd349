package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.standby.GroupRole;
import java.util.Optional;

/** Why this supervisor runs a failover. */
public sealed interface FailoverReason
    permits FailoverReason.Automatic,
        FailoverReason.Forced,
        FailoverReason.Coordinated,
        FailoverReason.Planned {

  /** The request id if no client waits for a reply. */
  long NO_CLIENT = 0;

  /** The client that waits for a reply. */
  default long requestId() {
    return NO_CLIENT;
  }

  /** The same reason after the client has had its reply. */
  default FailoverReason answered() {
    return this;
  }

  /** Whether the attempt is aborted unless a replica gets all writes of the paused master. */
  default boolean mustCatchUp() {
    return this instanceof Coordinated || this instanceof SwitchoverRequest;
  }

  /** The node whose data an operator has chosen to keep, at the cost of all other copies. */
  default Optional<Endpoint> keep() {
    return Optional.empty();
  }

  /** The quorum has marked the master as down. */
  record Automatic() implements FailoverReason {}

  /**
   * An operator sent SENTINEL FAILOVER. It needs other votes only in a lossless group.
   *
   * @param keep the node that is to be the master; empty for the best replica
   */
  record Forced(Optional<Endpoint> keep) implements FailoverReason {}

  /** The same with COORDINATED, whose reply waits until writes are paused. */
  record Coordinated(long requestId) implements FailoverReason {

    @Override
    public Coordinated answered() {
      return new Coordinated(NO_CLIENT);
    }
  }

  /** The master need not be down, but a majority must vote, and no write may be lost. */
  sealed interface Planned extends FailoverReason permits SwitchoverRequest, Reelection {

    /** When the attempt is given up, and writes must resume. */
    long until();

    /** The time limit of each step that cannot be undone. */
    long millis();
  }

  /**
   * Another node is to take over.
   *
   * @param to the requested replica; empty for the best one
   */
  record SwitchoverRequest(long requestId, Optional<Endpoint> to, long until, long millis)
      implements Planned {

    @Override
    public SwitchoverRequest answered() {
      return new SwitchoverRequest(NO_CLIENT, to, until, millis);
    }
  }

  /** The master is to be confirmed in a newer epoch, which supersedes an unfinished failover. */
  record Reelection(long until, long millis, Optional<ModeRequest> mode) implements Planned {}

  /**
   * An operator changes the group's mode.
   *
   * @param version the change is dropped unless the group still has this one
   */
  record ModeRequest(GroupRole.Kind kind, long version) {}
}
