package io.sentinelha.proxy;

import io.netty.channel.EventLoop;
import io.sentinelha.proxy.ConfirmationRounds.Outcome;
import io.sentinelha.proxy.ServerProblems.Kind;
import io.sentinelha.proxy.net.AdminConnection;
import io.sentinelha.proxy.net.Channels;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.session.ProxySession;
import io.sentinelha.resp.RespValue;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Confirms the writes of all clients of one I/O thread with one PUBLISH and WAIT. The PUBLISH is
 * replicated after every write that the master has answered, and WAIT waits for it.
 *
 * <p>That holds only if both connections lead to the same process. A client's connection is
 * therefore opened after its barrier's, and a barrier never reconnects.
 */
final class ReplicationBarrier implements AdminConnection.Listener {
  private static final long KEEPALIVE_MILLIS = 500;

  /** Clients wait for a new barrier, so a stalled TLS handshake is soon replaced by another. */
  private static final long FIRST_HANDSHAKE_MILLIS = 2_000;

  private final MasterSection section;
  private final ConnectFailures connectFailures;
  private final ServerProblems problems;
  private final Backend backend;
  private final AdminConnection connection;
  private final Runnable changed;
  private final EventLoop loop;
  private final Runnable roundTask = this::startRound;
  private final RepeatedWarning refused;
  private final LongSupplier clock;
  private final ConfirmationRounds rounds = new ConfirmationRounds();
  private List<String> login = List.of();
  private boolean isLoginRefused;
  private boolean wasOpen;
  private boolean roundScheduled;
  private boolean closed;
  private long keepaliveAt;
  private long handshakeMillis;
  private long handshakeDeadline;

  /** Whether it was given up before its handshake had ended. */
  private boolean wasSlow;

  /** Calls {@code changed} when the barrier opens or closes. */
  ReplicationBarrier(
      ProxyResources resources,
      EventLoop loop,
      MasterService service,
      Backend backend,
      RepeatedWarning refused,
      Runnable changed) {
    this.section = service.section;
    this.connectFailures = service.connectFailures;
    this.problems = service.problems;
    this.backend = backend;
    this.clock = resources::nowMillis;
    this.refused = refused;
    this.changed = changed;
    this.loop = loop;
    this.connection = new AdminConnection(resources, loop, this);
  }

  /** A server that was too slow for the previous barrier's handshake gets twice the time. */
  void open(long now, @Nullable ReplicationBarrier previous) {
    handshakeMillis =
        previous != null && previous.wasSlow
            ? 2 * previous.handshakeMillis
            : FIRST_HANDSHAKE_MILLIS;
    handshakeDeadline = now + handshakeMillis;
    connection.open(backend.socket());
  }

  /** Before its TLS handshake is complete, it could not confirm the writes that it admits. */
  boolean isOpen() {
    return connection.isEstablished();
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void onOpened(InetSocketAddress remote) {
    wasOpen = true;
    logIn();
    changed.run();
  }

  @Override
  public void onSecured() {
    changed.run();
  }

  private void logIn() {
    if (connection.isOpen() && (isLoginRefused || !login.equals(section.serverLogin()))) {
      login = section.serverLogin();
      if (!login.isEmpty()) {
        connection.call(login, reply -> isLoginRefused = !isAccepted("AUTH", reply));
      }
    }
  }

  /**
   * Joins the next round. A blocking pop waits as long as for a silent server, because its failure
   * discards a job, and its client expects to wait.
   */
  void confirm(boolean isBlocking, Consumer<Boolean> then) {
    long millis =
        Math.max(section.waitTimeout.value(), isBlocking ? section.serverTimeout.value() : 0);
    rounds.add(clock.getAsLong() + millis, then);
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
    OptionalLong millis = rounds.start(clock.getAsLong(), section.waitTimeout.value());
    if (millis.isEmpty()) {
      return;
    }
    if (closed) {
      finish(Outcome.FAILED);
      return;
    }
    long needed = section.waitReplicas.value();
    boolean[] published = {false};
    connection.write(
        List.of("PUBLISH", ProxySession.BARRIER_CHANNEL, ""),
        reply -> published[0] = isAccepted("PUBLISH", reply));
    connection.call(
        List.of("WAIT", Long.toString(needed), Long.toString(millis.getAsLong())),
        reply -> {
          if (isAccepted("WAIT", reply) && published[0] && reply instanceof RespValue.Int count) {
            problems.end(this, Kind.CONFIRMATION_REFUSED);
            finish(count.value() >= needed ? Outcome.CONFIRMED : Outcome.TIMED_OUT);
          } else {
            finish(Outcome.FAILED);
          }
        });
  }

  private boolean isAccepted(String command, RespValue reply) {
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
    boolean hasFailed = rounds.finish(clock.getAsLong(), outcome);
    if (outcome == Outcome.CONFIRMED) {
      problems.end(this, Kind.UNCONFIRMED);
    } else if (hasFailed && outcome == Outcome.TIMED_OUT && !closed) {
      problems.begin(this, Kind.UNCONFIRMED, "too few replicas answer within wait-timeout");
    }
  }

  void tick(long now) {
    if (!closed && !isOpen() && now >= handshakeDeadline) {
      wasSlow = true;
      connection.fail("no handshake within " + handshakeMillis + " ms");
    }
    connection.checkTimeout(section.waitTimeout.value() + section.serverTimeout.value());
    if (!rounds.isRunning() && now >= keepaliveAt) { // The server may close idle connections.
      keepaliveAt = now + KEEPALIVE_MILLIS;
      logIn();
      connection.call(List.of("PING"), reply -> {});
      if (problems.has(this, Kind.CONFIRMATION_REFUSED) || problems.has(this, Kind.UNCONFIRMED)) {
        confirm(false, confirmed -> {}); // The report must end even if no client writes again.
      }
    }
  }

  @Override
  public void onClosed(String reason) {
    if (!wasOpen) {
      connectFailures.record(Channels.text(backend.socket()), reason);
    }
    close();
    changed.run();
  }

  void close() {
    closed = true;
    problems.endAll(this);
    connection.close();
    finish(Outcome.FAILED);
  }
}
