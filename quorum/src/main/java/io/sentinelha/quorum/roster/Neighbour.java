package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * Whether another member is up or down, judged by its heartbeats.
 *
 * @param heardAt the time of its last heartbeat, or when tracking began
 * @param returnedAt when it last came back after being down; {@link #NEVER} if it never was
 * @param beat its last heartbeat
 */
record Neighbour(long heardAt, boolean isDown, long returnedAt, Optional<Message.Beat> beat) {

  static final long NEVER = Long.MIN_VALUE;

  static Neighbour unheard(long now) {
    return new Neighbour(now, false, NEVER, Optional.empty());
  }

  Neighbour heard(long now, Message.Beat said) {
    return new Neighbour(now, false, isDown ? now : returnedAt, Optional.of(said));
  }

  Neighbour judged(long now, long patience) {
    return isDown || now - heardAt <= patience
        ? this
        : new Neighbour(heardAt, true, returnedAt, beat);
  }

  /** Restarts the timeout after this node was paused and could not receive heartbeats. */
  Neighbour forgiven(long now) {
    return new Neighbour(now, isDown, returnedAt, beat);
  }

  long silence(long now) {
    return isDown ? now - heardAt : 0;
  }
}
