package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.SessionContext.NEVER;

import io.netty.buffer.Unpooled;
import io.sentinelha.proxy.session.LinkState.Unlinked;
import io.sentinelha.proxy.session.ServerLink.Phase;
import io.sentinelha.resp.RequestEncoder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides when a session's next request goes to the server, and in which form. */
final class RequestDispatcher {
  private final SessionContext session;
  private final LocalResponder responder;
  private final LinkRecovery recovery;
  private final SubscriberHandover subscriber;
  private final PipelineWindow window = new PipelineWindow();
  private final RequestLog requests;
  private final ScriptRegistry scripts;

  /** Requests from this offset on are not served, because the proxy is stopping. */
  private long stopAt = NEVER;

  /** The offset of the last SCAN for which the session has changed its server. */
  private long soughtFor = NEVER;

  RequestDispatcher(
      SessionContext session,
      LocalResponder responder,
      LinkRecovery recovery,
      SubscriberHandover subscriber,
      ScriptRegistry scripts) {
    this.session = session;
    this.responder = responder;
    this.recovery = recovery;
    this.subscriber = subscriber;
    this.scripts = scripts;
    this.requests = session.requests;
  }

  void stop() {
    stopAt(requests.end());
  }

  private void stopAt(long offset) {
    stopAt = Math.min(stopAt, offset);
    session.notices.cancelMove();
  }

  /** Sends and answers all that is possible now, and writes to both sides. */
  void advance() {
    boolean progress = true;
    while (progress && !session.isEnded()) {
      progress = step();
    }
    if (!session.isEnded()) {
      if (requests.answered() == requests.end()) {
        window.onIdle(session.effects);
      }
      requests.flush();
      long needed =
          session.transaction.isOpen() ? session.transaction.bodyStart() : requests.answered();
      requests.trim(
          requests.isKept(needed) ? needed : requests.answered(), session.exclusive == null);
      session.notices.update();
      session.replies.flush();
    }
  }

  void unblockIfNeeded() {
    ServerLink link = session.link();
    if (link != null
        && (session.held || link.isLeaving() || stopAt != NEVER)
        && session.isBlockedWrite()) {
      link.unblock(session.effects);
    }
  }

  /** Takes one step if one is possible. */
  private boolean step() {
    ServerLink server = session.link();
    if (server == null) {
      return stepTowardsServing(null);
    }
    if (server.phase == Phase.CLOSED) {
      return false;
    }
    subscriber.catchUp(server);
    if (server.runInternals(session.effects)) {
      return false;
    }
    return switch (server.phase) {
      case RESTORING -> {
        server.phase = Phase.SERVING;
        yield true;
      }
      case SERVING -> stepTowardsServing(server);
      case PASSING_THROUGH -> {
        passThrough(server);
        yield false;
      }
      case LEAVING, FLUSHING -> stepTowardsLeaving(server);
      case FINISHED, CLOSED -> false;
    };
  }

  private boolean stepTowardsServing(@Nullable ServerLink server) {
    CommandKind kind = requests.next();
    if (session.notices.isMoveDue() && session.isIdle()) {
      if (session.notices.canMove()) {
        session.notices.tryMove(kind);
      } else {
        stop();
      }
    }
    if (kind != null && !session.notices.admits(kind)) {
      stopAt(requests.sent());
    }
    if (mustEnd(kind)) {
      session.close();
      return false;
    }
    if (server == null && (session.state.isSubscribed() || session.state.isTracking())) {
      connect();
    }
    if (kind == null || session.exclusive != null || isStopped()) {
      return false;
    }
    if (kind.isLocal()) {
      return session.isIdle() && responder.handleLocally(kind);
    }
    boolean awaitsSubscribers = session.publishingHeld && requests.nextConcernsSubscribers();
    if (server == null || session.held || awaitsSubscribers) {
      session.waitingSince = Math.min(session.waitingSince, session.effects.nowMillis());
      session.delayed |= session.isSuspended() || awaitsSubscribers;
      connect();
      return false;
    }
    if (server.info.has(ServerInfo.Trait.SCAN_ONLY) && requests.sent() != soughtFor) {
      server.phase = Phase.LEAVING;
      return true;
    }
    if (server.sharing.isAwaited() || !server.writable || !hasRoom()) {
      return false;
    }
    if (server.gate != null
        && (kind == CommandKind.WRITE || kind == CommandKind.MULTI)
        && stopAt == NEVER
        && server.sharing.trySend(session, server.info)) {
      return true;
    }
    if (kind == CommandKind.SCAN) {
      return sendScan(server);
    }
    if (kind == CommandKind.SCRIPT_EXISTS && server.info.has(ServerInfo.Trait.SOURCE)) {
      return sendScriptExists();
    }
    if (!isExclusive(kind)) {
      requests.send(kind);
      sendOrdinaryRequests();
      return true;
    }
    return session.isIdle() && sendExclusive(kind, server);
  }

  /** A fast path for pipelines: sending a request changes nothing else that a step checks. */
  private void sendOrdinaryRequests() {
    CommandKind kind = requests.next();
    while ((kind == CommandKind.READ || kind == CommandKind.WRITE)
        && !session.publishingHeld
        && requests.sent() < stopAt
        && hasRoom()) {
      requests.send(kind);
      kind = requests.next();
    }
  }

  private boolean hasRoom() {
    if (session.notices.isMoveDue() && requests.inFlight() > 0) {
      return false; // Only replies tell whether a transaction is open.
    }
    // A client that writes a whole pipeline before it reads would otherwise fill the proxy.
    return (!session.clientReads || window.hasRoom(requests, session.effects))
        && requests.reserveSlot();
  }

  private void connect() {
    if (session.linkState == Unlinked.IDLE) {
      session.linkState = Unlinked.CONNECTING;
      session.effects.connect();
    }
  }

  private void passThrough(ServerLink server) {
    if (server.writable) {
      requests.sendRaw();
    }
    if (stopAt != NEVER || (session.inputEnded && requests.unsentBytes() == 0)) {
      session.close();
    }
  }

  /** A WAIT belongs to the writes before it, which Redisson repeats unless it is answered. */
  private boolean isStopped() {
    return requests.sent() >= stopAt
        && !(session.isIdle()
            && (session.transaction.isInUse() || requests.next() == CommandKind.WAIT));
  }

  private boolean mustEnd(@Nullable CommandKind next) {
    if (!session.inputEnded && stopAt == NEVER) {
      return false;
    }
    if (!session.isIdle()) {
      return session.inputEnded
          ? session.isBlockedRead() || session.isBlockedWrite()
          : session.isBlockedRead() && requests.kind(0) != CommandKind.WAIT;
    }
    // A client that has hung up may repeat its requests elsewhere, so they must not run later.
    return isStopped()
        || (session.inputEnded && (session.isSuspended() || session.delayed))
        || (next == null
            ? session.inputEnded
            : stopAt != NEVER
                && next.blocks()
                && next != CommandKind.WAIT
                && !session.transaction.isOpen());
  }

  private boolean stepTowardsLeaving(ServerLink server) {
    if (!session.isIdle() && !session.isBlockedRead()) {
      return false;
    }
    if (session.state.isSubscribed() && session.isIdle() && server.phase == Phase.LEAVING) {
      server.phase = Phase.FLUSHING;
      subscriber.ping(server);
    } else {
      recovery.dropLink(LinkLoss.SWITCH);
    }
    return true;
  }

  private boolean sendScan(ServerLink server) {
    List<String> args = requests.nextArguments();
    String tag = ScanCursors.tagIn(args);
    if (tag.isEmpty()) {
      requests.send(CommandKind.SCAN);
      return true;
    }
    boolean isForeign = !tag.equals(ScanCursors.tagOf(server.info.id()));
    if (!session.isIdle()) {
      return false; // Only replies tell whether a transaction is open.
    }
    if (session.transaction.isOpen()) {
      session.transaction.bindToServer();
    } else if (isForeign
        && soughtFor != requests.sent()
        && session.state.isMovable()
        && !session.state.isSubscribed()
        && session.effects.seek(tag)) {
      // A pool that alternates between replicas would otherwise restart for ever.
      soughtFor = requests.sent();
      server.phase = Phase.LEAVING;
      return true;
    }
    requests.take(CommandKind.SCAN);
    toServer(RequestEncoder.encode(ScanCursors.forServer(args, server.info.id())));
    return true;
  }

  private boolean sendScriptExists() {
    if (!session.isIdle()) {
      return false; // The registry learns of an earlier SCRIPT LOAD from its reply.
    }
    List<String> args = requests.nextArguments();
    requests.take(CommandKind.SCRIPT_EXISTS);
    toServer(RequestEncoder.encode(scripts.hideUnknown(args)));
    return true;
  }

  private boolean isExclusive(CommandKind kind) {
    return switch (kind) {
      case READ, WRITE -> false;
      case NOTIFICATIONS -> true;
      case MULTI -> !session.transaction.isPermitted();
      case EXEC -> session.transaction.isWatchLost();
      default -> kind.blocks() || kind.changesSession();
    };
  }

  private boolean sendExclusive(CommandKind kind, ServerLink server) {
    List<String> args = requests.nextArguments();
    boolean queued = session.transaction.isOpen() && kind.isQueued();
    if (kind == CommandKind.PASS_THROUGH
        || (kind == CommandKind.SUBSCRIPTION && session.isReplySkipped())
        || (queued
            && (kind == CommandKind.LOGIN
                || kind == CommandKind.SUBSCRIPTION
                || kind == CommandKind.SKIP_REPLY))) {
      beginPassingThrough(server);
    } else if (kind.blocks() && !queued) {
      sendBlocking(kind, args, server);
    } else if (kind == CommandKind.EXEC && session.transaction.isOpen()) {
      sendInstead(CommandKind.DISCARD, args, RequestEncoder.encode(List.of("DISCARD")));
    } else if (kind == CommandKind.NOTIFICATIONS && session.notices.configure(args)) {
      requests.take(kind);
      session.answer(ProxyReplies.OK);
      session.acknowledge(kind, false);
    } else if (kind == CommandKind.SKIP_REPLY) {
      // The server checks the permission, and the proxy drops both replies.
      sendInstead(kind, args, RequestEncoder.encode(List.of("CLIENT", "REPLY", "ON")));
    } else {
      int expected = kind == CommandKind.SUBSCRIPTION ? session.state.confirmations(args) : 1;
      session.exclusive = new ExclusiveRequest(args, expected);
      requests.send(kind);
    }
    return true;
  }

  private void beginPassingThrough(ServerLink server) {
    if (server.gate != null) {
      session.reject(ProxyReplies.CANNOT_CONFIRM);
      return;
    }
    if (session.isReplySkipped()) {
      toServer(RequestEncoder.encode(List.of("CLIENT", "REPLY", "SKIP")));
    }
    server.phase = Phase.PASSING_THROUGH;
    session.replies.passRaw();
  }

  private void toServer(byte[] request) {
    session.effects.toServer(Unpooled.wrappedBuffer(request));
  }

  private void sendInstead(CommandKind kind, List<String> args, byte[] replacement) {
    session.exclusive = new ExclusiveRequest(args, 1);
    requests.take(kind);
    toServer(replacement);
  }

  private void sendBlocking(CommandKind kind, List<String> args, ServerLink server) {
    if (kind == CommandKind.WAIT && session.unwaited.mayBeLost()) {
      // This server would count replicas that may never have had the writes.
      requests.take(kind);
      session.answer(ProxyReplies.noCopies(CommandClassifier.keyword(args, 0)));
      session.acknowledge(kind, false);
      return;
    }
    if (session.blocking == null) {
      session.blocking = new BlockingRequest(args, session.effects.nowMillis());
      session.blocking.resolveLastIds(server.internals);
    }
    if (kind == CommandKind.BLOCKING_WRITE) {
      server.askClientId();
    } else if (kind == CommandKind.WAIT) {
      session.unwaited.prepareWait(server.internals);
    }
    if (server.internals.isEmpty()) {
      session.waitingSince = NEVER;
      sendInstead(kind, args, session.blocking.encode(session.effects.nowMillis()));
    }
  }
}
