package io.sentinelha.proxy;

import io.netty.channel.EventLoop;
import io.sentinelha.proxy.ConfirmationRounds.Outcome;
import io.sentinelha.proxy.ServerProblems.Kind;
import io.sentinelha.proxy.config.MasterSection;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.Confirmers;
import io.sentinelha.proxy.routing.Confirmers.AnyReplica;
import io.sentinelha.proxy.session.ProxySession;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.RespValue;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Confirms the writes of all clients of one I/O thread with one PUBLISH and WAIT. The PUBLISH is
 * replicated after every write that the master has answered, and WAIT waits for it.
 *
 * <p>That holds only if both connections lead to the same process. A client's connection is
 * therefore opened after its barrier's, and a barrier reconnects only to that process.
 *
 * <p>WAIT counts every replica, and does not name them. Where only members count, it merely ends
 * the round. The proof is then in INFO: enough members have acknowledged an offset that the master
 * had reached after the write. No replica that comes or goes between two commands can fake that.
 */
final class ReplicationBarrier implements BarrierConnection.Owner {
  private static final long KEEPALIVE_MILLIS = 500;

  /** Clients wait for a new barrier, so a stalled TLS handshake is soon replaced by another. */
  private static final long FIRST_HANDSHAKE_MILLIS = 2_000;

  /** In a row, because a server may accept connections only to close them. */
  private static final int MAX_RECONNECTS = 3;

  private static final long LONGEST_PAUSE_MILLIS = 50;
  private static final int CONTENDED_ROUNDS = 16;
  private static final List<String> PUBLISH = List.of("PUBLISH", ProxySession.BARRIER_CHANNEL, "");
  private static final int PUBLISH_BYTES = RequestEncoder.encode(PUBLISH).length;

  private final MasterService service;
  private final MasterSection section;
  private final ServerProblems problems;
  private final BarrierRules rules;
  private final Supplier<BarrierConnection> connections;
  private final MemberCheck check;
  private final Runnable changed;
  private final EventLoop loop;
  private final Runnable roundTask = this::startRound;
  private final RepeatedWarning refused;
  private final ProxyResources resources;
  private final ConfirmationRounds rounds = new ConfirmationRounds();
  private BarrierConnection connection;
  private @Nullable Future<?> pause;
  private boolean roundScheduled;
  private boolean closed;
  private int reconnects;
  private long keepaliveAt;
  private long handshakeMillis;
  private long handshakeDeadline;

  /** Whether it was given up before its handshake had ended. */
  private boolean wasSlow;

  /** Whether the master has accepted the running round's PUBLISH. */
  private boolean isPublished;

  /** The rounds in a row that WAIT has ended, but that have confirmed no write. */
  private int misses;

  /**
   * So many further rounds also begin with an INFO. The offset at a round's end includes the writes
   * that the master has taken meanwhile, for which WAIT has not waited.
   */
  private int contendedRounds;

  /** Calls {@code changed} when the barrier opens or closes. */
  ReplicationBarrier(
      ProxyResources resources,
      EventLoop loop,
      MasterService service,
      Backend backend,
      RepeatedWarning refused,
      Runnable changed) {
    this.service = service;
    this.section = service.section;
    this.problems = service.problems;
    this.rules = service.rules;
    this.resources = resources;
    this.refused = refused;
    this.changed = changed;
    this.loop = loop;
    this.check = new MemberCheck(backend.socket());
    this.connections = () -> new BarrierConnection(resources, loop, service, backend, this);
    this.connection = connections.get();
  }

  /** A server that was too slow for the previous barrier's handshake gets twice the time. */
  void open(long now, @Nullable ReplicationBarrier previous) {
    handshakeMillis =
        previous != null && previous.wasSlow
            ? 2 * previous.handshakeMillis
            : FIRST_HANDSHAKE_MILLIS;
    handshakeDeadline = now + handshakeMillis;
    connection.open();
  }

  boolean isOpen() {
    return connection.isReady();
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void onProgress() {
    if (isOpen()) {
      reconnects = 0;
      scheduleRound();
    }
    changed.run();
  }

  void onRuleChanged() {
    connection.takeName();
    scheduleRound();
  }

  /**
   * Joins the next round. A blocking pop waits as long as for a silent server, because its failure
   * discards a job, and its client expects to wait.
   */
  void confirm(boolean isBlocking, Consumer<Boolean> then) {
    long millis =
        Math.max(section.waitTimeout.value(), isBlocking ? service.serverTimeoutMillis : 0);
    rounds.add(resources.nowMillis() + millis, then);
    if (!rounds.isRunning()) {
      scheduleRound();
    }
  }

  /** It starts once all ready sockets have been read, or their writes would wait for two rounds. */
  private void scheduleRound() {
    if (!roundScheduled && !loop.isShutdown()) {
      roundScheduled = true;
      loop.execute(roundTask);
    }
  }

  private void startRound() {
    roundScheduled = false;
    if (reconnects > 0 && !closed) {
      return;
    }
    OptionalLong millis = rounds.start(resources.nowMillis(), section.waitTimeout.value());
    if (millis.isEmpty()) {
      return;
    }
    if (closed) {
      finish(Outcome.FAILED);
      return;
    }
    if (pause != null) {
      pause.cancel(false);
      pause = null;
    }
    send(millis.getAsLong());
  }

  private void send(long millis) {
    boolean countsAny = connection.confirmers() instanceof AnyReplica;
    long needed = rules.confirmations();
    List<String> wait = List.of("WAIT", Long.toString(needed), Long.toString(millis));
    if (!countsAny && contendedRounds > 0) {
      contendedRounds--;
      connection.write(
          BarrierConnection.INFO,
          reply -> connection.read(reply).ifPresent(info -> rounds.place(info.offset())));
    }
    connection.write(PUBLISH, reply -> isPublished = isAccepted("PUBLISH", reply));
    if (countsAny) {
      connection.call(wait, reply -> finish(outcomeOfWait(reply, needed)));
    } else {
      Outcome[] waited = {Outcome.FAILED};
      connection.write(wait, reply -> waited[0] = outcomeOfWait(reply, needed));
      connection.call(BarrierConnection.INFO, reply -> conclude(waited[0], connection.read(reply)));
    }
  }

  private Outcome outcomeOfWait(RespValue reply, long needed) {
    if (isAccepted("WAIT", reply) && isPublished && reply instanceof RespValue.Int count) {
      problems.end(this, Kind.CONFIRMATION_REFUSED);
      return count.value() >= needed ? Outcome.CONFIRMED : Outcome.TIMED_OUT;
    }
    return Outcome.FAILED;
  }

  @Override
  public void onNewHistory() {
    rounds.failPlaced();
  }

  private void conclude(Outcome waited, Optional<ReplicationInfo> reply) {
    Confirmers confirmers = connection.confirmers();
    if (waited == Outcome.FAILED || confirmers instanceof AnyReplica) {
      finish(waited);
      return;
    }
    if (reply.isEmpty()) {
      finish(Outcome.FAILED);
      return;
    }
    ReplicationInfo info = reply.get();
    long atLeast = section.waitReplicas.value();
    // The round's writes precede its PUBLISH. This leaves out the master's request for an ACK.
    long afterWrites = info.offset() - PUBLISH_BYTES;
    if (check.confirms(confirmers, info, afterWrites, atLeast)) {
      finish(Outcome.CONFIRMED);
      return;
    }
    contendedRounds = CONTENDED_ROUNDS;
    rounds.place(afterWrites);
    if (waited == Outcome.TIMED_OUT || rounds.isWaiting()) {
      scheduleRound();
    }
    if (rounds.confirm(offset -> check.confirms(confirmers, info, offset, atLeast))) {
      misses = 0;
      problems.end(this, Kind.UNCONFIRMED);
    }
    if (rounds.finish(resources.nowMillis(), Outcome.TIMED_OUT)) {
      problems.begin(this, Kind.UNCONFIRMED, check.whyUnconfirmed(confirmers, info));
    }
    if (!roundScheduled && rounds.isWaiting()) {
      pauseBeforeRound();
    }
  }

  /**
   * A replica that does not count ends every WAIT at once, so the barrier asks again at growing
   * intervals. A WAIT for more replicas could not be ended when a member or a new rule suffices.
   */
  private void pauseBeforeRound() {
    long millis = Math.min(LONGEST_PAUSE_MILLIS, misses++ / 2);
    if (!loop.isShuttingDown()) {
      pause = loop.schedule(roundTask, millis, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public boolean isAccepted(String command, RespValue reply) {
    if (reply instanceof RespValue.ErrorReply error) {
      // Other errors, such as those of a master that is busy or demoted, are not the proxy's fault.
      if (error.message().matches("(?s)(NOAUTH|NOPERM|ERR unknown command).*")) {
        problems.begin(this, Kind.CONFIRMATION_REFUSED, error.code() + " for " + command);
      }
      refused.warn(
          "Cannot confirm writes to {}: the master answers AUTH, PUBLISH or WAIT with {}. Check"
              + " masteruser and masterauth",
          section.name,
          error.code());
      return false;
    }
    return true;
  }

  private void finish(Outcome outcome) {
    scheduleRound(); // Ahead of the replies to the clients, so that the replicas work meanwhile.
    misses = 0;
    boolean hasFailed = rounds.finish(resources.nowMillis(), outcome);
    if (outcome == Outcome.CONFIRMED) {
      problems.end(this, Kind.UNCONFIRMED);
    } else if (hasFailed && outcome == Outcome.TIMED_OUT && !closed) {
      problems.begin(this, Kind.UNCONFIRMED, MemberCheck.TOO_FEW);
    }
  }

  void tick(long now) {
    if (!closed && !isOpen() && now >= handshakeDeadline) {
      wasSlow = true;
      connection.giveUp("no handshake within " + handshakeMillis + " ms");
    }
    connection.checkTimeout(section.waitTimeout.value() + service.serverTimeoutMillis);
    if (!rounds.isRunning() && now >= keepaliveAt) {
      keepaliveAt = now + KEEPALIVE_MILLIS;
      connection.keepAlive();
      if (problems.has(this, Kind.CONFIRMATION_REFUSED) || problems.has(this, Kind.UNCONFIRMED)) {
        confirm(false, confirmed -> {}); // The report must end even if no client writes again.
      }
    }
  }

  /** The waiting writes are confirmed on the next connection, and so by the next rule. */
  @Override
  public void onClosed(boolean mayReconnect) {
    if (mayReconnect && reconnects < MAX_RECONNECTS && !loop.isShuttingDown()) {
      reconnects++;
      handshakeDeadline = resources.nowMillis() + handshakeMillis;
      rounds.finish(resources.nowMillis(), Outcome.TIMED_OUT);
      BarrierConnection former = connection;
      connection = connections.get();
      connection.openInPlaceOf(former);
    } else {
      close();
      changed.run();
    }
  }

  void close() {
    closed = true;
    problems.endAll(this);
    connection.close();
    finish(Outcome.FAILED);
  }
}
