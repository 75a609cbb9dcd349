package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.CommandClassifier.keyword;

import io.sentinelha.proxy.session.ServerLink.Phase;
import java.util.List;
import java.util.Optional;

/**
 * The pushes for a client that has sent CLIENT MAINT_NOTIFICATIONS ON. They make it relax its
 * timeouts while its requests wait, and reconnect before the proxy stops. Some libraries accept
 * only exactly these elements.
 */
final class MaintenanceNotices {
  private enum State {
    OFF,
    ON,
    FAILING_OVER,
    MOVING
  }

  private static final String SHARDS = "+[\"1\"]\r\n";

  private final SessionContext session;
  private State state = State.OFF;
  private boolean needsAddress;
  private long sequence;

  MaintenanceNotices(SessionContext session) {
    this.session = session;
  }

  /** Returns false if the request is left to the server, which refuses it. */
  boolean configure(List<String> args) {
    String mode = keyword(args, 2);
    if (!session.state.isResp3() || session.transaction.isOpen() || !mode.matches("on|off")) {
      return false;
    }
    needsAddress = args.size() > 4 && !keyword(args, 4).equals("none");
    if (mode.equals("off") || state == State.OFF) {
      state = mode.equals("on") ? State.ON : State.OFF;
    }
    return true;
  }

  /** Tells the client when its requests begin or cease to wait. */
  void update() {
    if (state == State.OFF) {
      return;
    }
    if (!session.state.isResp3()) {
      state = State.OFF;
      return;
    }
    boolean waits = session.isSuspended();
    if (state == State.ON && waits && session.waitingSince != SessionContext.NEVER && canPush()) {
      state = State.FAILING_OVER;
      long seconds = (session.limits.holdMillis().getAsLong() + 999) / 1_000;
      push(">4\r\n+FAILING_OVER", ":" + seconds + "\r\n" + SHARDS);
    } else if (state == State.FAILING_OVER && !waits && session.isIdle() && canPush()) {
      state = State.ON;
      push(">3\r\n+FAILED_OVER", SHARDS);
    }
  }

  /** Asks the client to reconnect. Returns whether it is expected to. */
  boolean askToMove(long seconds, Optional<String> address) {
    // node-redis ends its process if it has asked for an address and gets none.
    if (state == State.OFF
        || (needsAddress && address.isEmpty())
        || !canPush()
        || session.blocking != null) {
      return false;
    }
    state = State.MOVING;
    String target = needsAddress ? "+" + address.orElseThrow() : "_";
    push(">4\r\n+MOVING", ":" + seconds + "\r\n" + target + "\r\n");
    return true;
  }

  private boolean canPush() {
    return !session.replies.isMidReply()
        && !session.state.isSubscribed()
        && !session.isIn(Phase.PASSING_THROUGH);
  }

  private void push(String head, String tail) {
    session.replies.inject(head + "\r\n:" + ++sequence + "\r\n" + tail);
  }
}
