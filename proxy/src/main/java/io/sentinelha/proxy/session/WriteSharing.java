package io.sentinelha.proxy.session;

import io.sentinelha.resp.ProtocolException;
import java.util.Set;

/**
 * Decides which requests on one {@link ServerLink} may take a connection that other clients share.
 * The proxy and the master then need one system call for many writes. No client may notice that, so
 * every other request keeps the client's own connection.
 */
final class WriteSharing {
  /**
   * The writes whose reply is a number, a status or an error. A long reply could not wait in the
   * server for a slow client. A script is left out too: some servers let its error contain a line
   * break, which would put a false reply in front of the next client's.
   */
  private static final Set<String> WITH_SHORT_REPLY =
      Set.of(
          """
          append copy decr decrby del expire expireat geoadd hdel hexpire hincrby hincrbyfloat hmset
          hpexpire hset hsetex hsetnx incr incrby incrbyfloat linsert lpush lpushx lrem lset ltrim
          mset msetnx persist pexpire pexpireat pfadd psetex rename renamenx rpush rpushx sadd set
          setbit setex setnx setrange smove srem unlink xack xadd xdel xtrim zadd zincrby zrem
          zremrangebylex zremrangebyrank zremrangebyscore
          """
              .strip()
              .split("\\s+"));

  private static final int MAX_REQUESTS = 64;

  /** A server's {@code timeout} is at least a second, and applies to the client's connection. */
  static final long MAX_IDLE_MILLIS = 500;

  /** A server closes the connection at a long request of a client that has not logged in. */
  private boolean hasWritten;

  /** A transaction that did not end would take in the writes of other clients. */
  private boolean hasExecuted;

  private long ownUsedAt = Long.MIN_VALUE;
  private boolean isAwaited;

  /** The server has carried out a write or a transaction of the present user. */
  void onWritten(CommandKind kind) {
    hasWritten = true;
    hasExecuted |= kind == CommandKind.EXEC;
  }

  void userChanged() {
    hasWritten = false;
    hasExecuted = false;
  }

  /** Whether later requests must wait, because they could overtake the shared ones. */
  boolean isAwaited() {
    return isAwaited;
  }

  void onAnswered() {
    isAwaited = false;
  }

  /** Sends all unsent requests on a shared connection, or none. Returns whether it has. */
  boolean trySend(SessionContext session, ServerInfo server) {
    if (!hasWritten || !isPlain(session)) {
      return false;
    }
    SharedLogin login = session.state.sharedLogin();
    int count = login == null ? 0 : countUnsent(session, server);
    if (login == null || count == 0 || keepsAlive(session) || !session.effects.mayShare(login)) {
      return false;
    }
    isAwaited = true;
    session.unwaited.onShared();
    session.effects.toShared(session.requests.takeAll(), count);
    return true;
  }

  private static boolean isPlain(SessionContext session) {
    return session.isIdle()
        && session.clientReads
        && !session.publishingHeld
        && !session.transaction.isInUse()
        && !session.unwaited.usesWait()
        && session.requests.unsentBytes() <= SharedStream.MAX_TURN_BYTES;
  }

  private boolean keepsAlive(SessionContext session) {
    long now = session.effects.nowMillis();
    boolean isDue = ownUsedAt <= now - MAX_IDLE_MILLIS;
    ownUsedAt = isDue ? now : ownUsedAt;
    return isDue;
  }

  /** Returns 0 unless they are all complete writes with a short reply, or transactions of such. */
  private int countUnsent(SessionContext session, ServerInfo server) {
    RequestLog requests = session.requests;
    RequestScanner ahead = requests.lookAhead();
    boolean mayBegin =
        hasExecuted
            && session.transaction.isPermitted()
            && !server.has(ServerInfo.Trait.MAY_BE_BUNDLED);
    boolean isOpen = false;
    int count = 0;
    try {
      for (long at = requests.sent(); at < requests.end(); count++) {
        ahead.seek(at);
        at = ahead.scan();
        if (at == RequestScanner.INCOMPLETE || count == MAX_REQUESTS) {
          return 0;
        }
        CommandKind kind = ahead.kind();
        if (kind == (isOpen ? CommandKind.EXEC : CommandKind.MULTI)
            && mayBegin
            && ahead.argumentCount() == 1) {
          isOpen = !isOpen;
        } else if (kind != CommandKind.WRITE || !hasShortReply(ahead)) {
          return 0;
        }
      }
    } catch (ProtocolException e) {
      return 0; // The request is rejected when its turn comes.
    }
    return isOpen ? 0 : count;
  }

  private static boolean hasShortReply(RequestScanner request) {
    String name = request.name();
    if (name.equals("set") && request.argumentCount() > 3) {
      return !request.hasOption(3, "get");
    }
    return WITH_SHORT_REPLY.contains(name);
  }
}
