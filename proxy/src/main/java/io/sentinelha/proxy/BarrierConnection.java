package io.sentinelha.proxy;

import io.netty.channel.EventLoop;
import io.sentinelha.proxy.ServerProblems.Kind;
import io.sentinelha.proxy.net.AdminConnection;
import io.sentinelha.proxy.net.Channels;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.Confirmers;
import io.sentinelha.quorum.stock.BarrierName;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One connection of a {@link ReplicationBarrier}, and the rule that applies on it. Where only
 * members count, it takes a name before the supervisors are asked, so that a leader can close every
 * connection whose rule may be out of date.
 */
final class BarrierConnection implements AdminConnection.Listener {
  static final List<String> INFO = List.of("INFO", "replication");

  /** Unlike CLIENT SETNAME, HELLO needs no permission. */
  private static final List<String> SET_NAME = List.of("HELLO", "2", "SETNAME", BarrierName.VALUE);

  private static final long NO_TICKET = Long.MAX_VALUE;

  interface Owner {
    /** {@link #isReady} may have changed. */
    void onProgress();

    /** Called once, unless {@link #close} came first. */
    void onClosed(boolean mayReconnect);

    /** Reports the reply if it is an error. */
    boolean isAccepted(String command, RespValue reply);

    /** The master's history is no longer the one that earlier offsets belong to. */
    void onNewHistory();
  }

  private final ProxyResources resources;
  private final MasterService service;
  private final Backend backend;
  private final Owner owner;
  private final AdminConnection connection;
  private List<String> login = List.of();
  private boolean isLoginRefused;
  private boolean wasOpen;
  private boolean isGivenUp;

  /** Whether it replaces another, and has yet to show that it leads to the same master. */
  private boolean isUnverified;

  private String replicationId = "";

  private boolean isNamedOrAsked;
  private long ticket = NO_TICKET;

  BarrierConnection(
      ProxyResources resources,
      EventLoop loop,
      MasterService service,
      Backend backend,
      Owner owner) {
    this.resources = resources;
    this.service = service;
    this.backend = backend;
    this.owner = owner;
    this.connection = new AdminConnection(resources, loop, this);
  }

  void open() {
    connection.open(backend.socket());
  }

  void openInPlaceOf(BarrierConnection former) {
    replicationId = former.replicationId;
    isUnverified = true;
    open();
  }

  /** Before its TLS handshake is complete, it could not confirm the writes that it admits. */
  boolean isReady() {
    return connection.isEstablished() && !isUnverified;
  }

  Confirmers confirmers() {
    return service.rules.forConnection(ticket);
  }

  @Override
  public void onOpened(InetSocketAddress remote) {
    wasOpen = true;
    logIn();
    takeName();
    if (isUnverified) {
      verify();
    }
    owner.onProgress();
  }

  @Override
  public void onSecured() {
    owner.onProgress();
  }

  private boolean isRuled() {
    return service.rules.whyAnyReplicaCounts().isEmpty();
  }

  private void logIn() {
    List<String> wanted = service.section.serverLogin();
    if (connection.isOpen() && (isLoginRefused || !login.equals(wanted))) {
      login = wanted;
      if (!login.isEmpty()) {
        connection.call(login, reply -> isLoginRefused = !owner.isAccepted("AUTH", reply));
      }
    }
  }

  void takeName() {
    if (!isNamedOrAsked && connection.isOpen() && isRuled()) {
      isNamedOrAsked = true;
      connection.call(SET_NAME, this::onNamed);
      if (replicationId.isEmpty()) {
        connection.call(INFO, this::read); // Without the ID, no other connection could follow it.
      }
    }
  }

  /** A connection that can never be named still counts only members, but none may leave. */
  private void onNamed(RespValue reply) {
    Optional<String> denial = denial("HELLO", reply);
    if (reply instanceof RespValue.ErrorReply && denial.isEmpty()) {
      isNamedOrAsked = false;
      return;
    }
    denial.ifPresent(why -> service.problems.begin(connection, Kind.COUNTS_ANY_REPLICA, why));
    ticket = service.rules.drawTicket();
    if (!resources.control.isShuttingDown()) {
      resources.control.execute(service::askSupervisors);
    }
  }

  private static Optional<String> denial(String command, RespValue reply) {
    return reply instanceof RespValue.ErrorReply error
            && error.message().matches("(?s)(NOPERM|ERR unknown command).*")
        ? Optional.of("the master refuses its " + command)
        : Optional.empty();
  }

  /** A process that has the run ID now has had the address since before the first connection. */
  private void verify() {
    boolean[] isSameProcess = {false};
    connection.write(
        List.of("INFO", "server"),
        reply -> isSameProcess[0] = backend.runId().equals(RespClient.info(reply).get("run_id")));
    connection.call(
        INFO,
        reply -> {
          Optional<String> id =
              ReplicationInfo.parse(RespClient.text(reply)).map(ReplicationInfo::replicationId);
          if (isSameProcess[0] && id.equals(Optional.of(replicationId))) {
            isUnverified = false;
            owner.onProgress();
          } else {
            giveUp("the server has restarted, or changed its role");
          }
        });
  }

  /** Takes the reply to {@link #INFO}; empty unless it is that of a master. */
  Optional<ReplicationInfo> read(RespValue reply) {

    Optional<ReplicationInfo> info = ReplicationInfo.parse(RespClient.text(reply));
    if (reply instanceof RespValue.ErrorReply error && denial("INFO", error).isPresent()) {
      service.problems.begin(this, Kind.CONFIRMATION_REFUSED, error.code() + " for INFO");
    } else if (info.isPresent()) {
      service.problems.end(this, Kind.CONFIRMATION_REFUSED);
      if (!replicationId.equals(info.get().replicationId())) {
        replicationId = info.get().replicationId();
        owner.onNewHistory();
      }
    }
    return info;
  }

  /** The server may close idle connections, and its first replica gives it a new ID. */
  void keepAlive() {
    logIn();
    takeName();
    if (isRuled()) {
      connection.call(INFO, this::read);
    } else {
      connection.call(List.of("PING"), reply -> {});
    }
  }

  void write(List<String> args, Consumer<RespValue> then) {
    connection.write(args, then);
  }

  void call(List<String> args, Consumer<RespValue> then) {
    connection.call(args, then);
  }

  void checkTimeout(long millis) {
    if (connection.isOverdue(millis)) {
      giveUp("no reply within " + millis + " ms");
    }
  }

  void giveUp(String reason) {
    isGivenUp = true;
    connection.fail(reason);
  }

  @Override
  public void onClosed(String reason) {
    if (!wasOpen) {
      service.connectFailures.record(Channels.text(backend.socket()), reason);
    }
    close();
    // A leader closes only connections that have a name.
    owner.onClosed(!isGivenUp && isNamedOrAsked && !replicationId.isEmpty());
  }

  void close() {
    service.problems.endAll(this);
    service.problems.endAll(connection);
    connection.close();
  }
}
