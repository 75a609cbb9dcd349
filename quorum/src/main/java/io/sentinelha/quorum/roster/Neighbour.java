package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * Another member as this one hears it.
 *
 * @param heardAt when it last said anything; or when this node began to listen
 * @param isDown whether that is too long ago
 * @param returnedAt when it came back after having been down; {@link #NEVER} if it was not
 * @param beat what it said last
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

  /** After this node itself was away: nobody's silence counts that it could not have heard. */
  Neighbour forgiven(long now) {
    return new Neighbour(now, isDown, returnedAt, beat);
  }

  long silence(long now) {
    return isDown ? now - heardAt : 0;
  }
}
