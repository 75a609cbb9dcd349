package io.sentinelha.proxy.session;

import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The part of a session's state that ends with its server connection. */
final class ServerLink implements LinkState {
  enum Phase {
    /** Gets the session's state replayed. */
    RESTORING,
    /** Takes the client's requests. */
    SERVING,
    /** Relays bytes, because requests and replies no longer pair up. */
    PASSING_THROUGH,
    /** Ends as soon as nothing is outstanding. */
    LEAVING,
    /** A leaving subscriber has asked for the end of its messages. */
    FLUSHING,
    /** Ends after the current reply. */
    FINISHED,
    /** The server has closed the connection, and the reason is not yet known. */
    CLOSED
  }

  private static final long NOT_ASKED = 0;
  private static final long UNKNOWN = -1;

  /** How long an UNBLOCKED error is attributed to the proxy's own CLIENT UNBLOCK. */
  private static final long UNBLOCK_MILLIS = 5_000;

  final ServerInfo info;

  /** Null unless writes wait for replicas. */
  final @Nullable WriteGate gate;

  /** Sent one at a time and before any client request, because each may depend on the last. */
  final Deque<InternalCommand> internals = new ArrayDeque<>(1);

  final WriteSharing sharing = new WriteSharing();

  boolean writable = true;

  Phase phase = Phase.RESTORING;

  /** Where the latest reply begins in the server's stream. All earlier messages have arrived. */
  long repliedAt;

  private @Nullable InternalCommand running;
  private long clientId = NOT_ASKED;
  private boolean unblockPending;
  private boolean unblockRefused;
  private long unblockUntil = Long.MIN_VALUE;

  ServerLink(ServerInfo info, long streamOffset) {
    this.repliedAt = streamOffset;
    this.info = info;
    this.gate = info.has(ServerInfo.Trait.CONFIRMS_WRITES) ? new WriteGate() : null;
    if (info.has(ServerInfo.Trait.SAW_CERTIFICATE) && !info.has(ServerInfo.Trait.PREPARED)) {
      CertificateLogout.addTo(internals);
    }
  }

  boolean isLeaving() {
    return phase == Phase.LEAVING || phase == Phase.FLUSHING;
  }

  boolean hasInternals() {
    return running != null || !internals.isEmpty();
  }

  /** Sends the next internal command if it is due. Returns whether one is outstanding. */
  boolean runInternals(SessionEffects effects) {
    if (running == null && !internals.isEmpty()) {
      running = internals.remove();
      effects.toServer(Unpooled.wrappedBuffer(running.request()));
    }
    return running != null;
  }

  @Nullable InternalCommand running() {
    return running;
  }

  void internalAnswered() {
    running = null;
  }

  /** Asks for the id that CLIENT UNBLOCK needs, once per connection and user. */
  void askClientId() {
    if (clientId == NOT_ASKED) {
      clientId = UNKNOWN;
      internals.add(InternalCommand.query(this::setClientId, "CLIENT", "ID"));
    }
  }

  private void setClientId(ReplyRelay reply) {
    if (reply.type() == ':' && reply.firstText().matches("\\d{1,18}")) {
      clientId = Long.parseLong(reply.firstText());
    }
  }

  void userChanged() {
    clientId = NOT_ASKED;
    sharing.userChanged();
  }

  boolean canUnblock() {
    return clientId > 0 && !unblockRefused;
  }

  /** May be repeated: a CLIENT UNBLOCK that overtakes the blocking command has no effect. */
  void unblock(SessionEffects effects) {
    if (canUnblock() && !unblockPending) {
      unblockPending = true;
      unblockUntil = effects.nowMillis() + UNBLOCK_MILLIS;
      effects.unblock(clientId);
    }
  }

  void unblockAnswered(boolean accepted) {
    unblockPending = false;
    unblockRefused = !accepted;
  }

  void forgetUnblockRefusal() {
    unblockRefused = false;
  }

  boolean expectsUnblock(long now) {
    return unblockPending || now < unblockUntil;
  }
}
