package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * Whether another member is up or down, judged by its heartbeats.
 *
 * @param lastHeartbeatAt the time of its last heartbeat, or when tracking began
 * @param returnedAt when it last came back after being down; {@link #NEVER} if it never was
 * @param beat its last heartbeat
 */
record MemberHealth(
    long lastHeartbeatAt,
    boolean isDown,
    long returnedAt,
    Optional<ClusterMessage.Heartbeat> beat) {

  static final long NEVER = Long.MIN_VALUE;

  static MemberHealth initial(long now) {
    return new MemberHealth(now, false, NEVER, Optional.empty());
  }

  MemberHealth onHeartbeat(long now, ClusterMessage.Heartbeat heartbeat) {
    return new MemberHealth(now, false, isDown ? now : returnedAt, Optional.of(heartbeat));
  }

  MemberHealth checkTimeout(long now, long timeout) {
    return isDown || now - lastHeartbeatAt <= timeout
        ? this
        : new MemberHealth(lastHeartbeatAt, true, returnedAt, beat);
  }

  /** Restarts the timeout after this node was paused and could not receive heartbeats. */
  MemberHealth resetTimeout(long now) {
    return new MemberHealth(now, isDown, returnedAt, beat);
  }

  /** The version of its roster; 0 before its first heartbeat. */
  long version() {
    return beat.map(ClusterMessage.Heartbeat::version).orElse(0L);
  }

  long silence(long now) {
    return isDown ? now - lastHeartbeatAt : 0;
  }
}
