package io.sentinelha.proxy.session;

import java.util.Collection;

/** A client's writes since its last WAIT. A server's WAIT covers only those of one connection. */
final class UnwaitedWrites {
  /** From best to worst. */
  private enum Fate {
    NONE,
    ON_THIS_CONNECTION,
    MOVED,
    POSSIBLY_LOST
  }

  private Fate fate = Fate.NONE;

  /** Whether a shared connection has carried one of them. */
  private boolean isShared;

  private boolean usesWait;

  /** Such a client keeps its own connection, which spares each WAIT a round trip. */
  boolean usesWait() {
    return usesWait;
  }

  void onShared() {
    isShared = true;
  }

  boolean mayBeLost() {
    return fate == Fate.POSSIBLY_LOST;
  }

  void onWrite() {
    if (!mayBeLost()) {
      fate = Fate.ON_THIS_CONNECTION;
    }
  }

  void onConnectionEnded(boolean planned) {
    if (fate != Fate.NONE && !mayBeLost()) {
      fate = planned ? Fate.MOVED : Fate.POSSIBLY_LOST;
    }
  }

  /** Makes the next WAIT cover the shared writes, and those from before a planned switch. */
  void prepareWait(Collection<InternalCommand> into) {
    usesWait = true;
    if (fate == Fate.MOVED || isShared) {
      boolean needsProof = isShared;
      fate = Fate.ON_THIS_CONNECTION;
      isShared = false;
      into.add(
          InternalCommand.query(
              reply -> fate = needsProof && reply.isError() ? Fate.POSSIBLY_LOST : fate,
              "PUBLISH",
              ProxySession.BARRIER_CHANNEL,
              ""));
    }
  }

  void onWaitAnswered() {
    fate = Fate.NONE;
  }
}
