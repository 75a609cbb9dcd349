package io.sentinelha.proxy.session;

import io.sentinelha.proxy.session.ServerLink.Phase;

/**
 * Decides whether a subscriber can change its server without missing a message. It can only while
 * the publishers are held, and only if it has all messages of the former server.
 *
 * <p>A reply proves that, because it follows every earlier message. But the former master closes
 * its connections when it is demoted, often before the proxy learns of the switch. The subscriber
 * then has everything if little has arrived since the last reply: a server keeps messages back only
 * when the socket is full.
 */
final class SubscriberHandover {
  /** Fits into the buffers of any TCP connection. */
  private static final int UNBLOCKED_BYTES = 32 << 10;

  /** How long a switch waits for a subscriber that does not read. */
  private static final long CATCH_UP_MILLIS = 300;

  private final SessionContext session;
  private long heldSince;

  SubscriberHandover(SessionContext session) {
    this.session = session;
  }

  void onHold() {
    heldSince = session.effects.nowMillis();
  }

  /** Asks for a reply during a hold if many messages have arrived since the last one. */
  void catchUp(ServerLink link) {
    if (session.held
        && link.phase == Phase.SERVING
        && session.state.isSubscribed()
        && !link.hasInternals()
        && session.requests.inFlight() == 0
        && !session.transaction.isOpen()
        && sinceLastReply(link) > UNBLOCKED_BYTES / 4) {
      ping(link);
    }
  }

  void ping(ServerLink link) {
    link.internals.add(InternalCommand.query(reply -> {}, "PING"));
  }

  boolean isTooSlow() {
    return session.state.isSubscribed()
        && !session.clientReads
        && session.effects.nowMillis() - heldSince >= CATCH_UP_MILLIS;
  }

  /** Whether the end of this connection would leave a gap in the client's messages. */
  boolean wouldMissMessages(ServerLink link) {
    if (!session.state.isSubscribed()) {
      return false;
    }
    if (!session.held || session.replies.offset() < session.replies.end()) {
      return true;
    }
    return switch (link.phase) {
      case FLUSHING -> link.hasInternals();
      case CLOSED -> sinceLastReply(link) > UNBLOCKED_BYTES;
      case LEAVING, FINISHED -> sinceLastReply(link) > UNBLOCKED_BYTES || !session.clientReads;
      case RESTORING, SERVING, PASSING_THROUGH -> true;
    };
  }

  /** Whether publishers could now reach a server on which the client is not subscribed. */
  boolean isLeftBehind() {
    ServerLink link = session.link();
    return session.state.isSubscribed()
        && (link == null
            || link.phase == Phase.RESTORING
            || link.phase == Phase.CLOSED
            || link.isLeaving());
  }

  private long sinceLastReply(ServerLink link) {
    return session.replies.end() - link.repliedAt;
  }
}
