package io.sentinelha.proxy;

import io.sentinelha.proxy.ServerProblems.Kind;
import io.sentinelha.proxy.net.AdminConnection;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.proxy.routing.ServerReport;
import io.sentinelha.proxy.session.CommandClassifier;
import io.sentinelha.proxy.session.LinkLoss;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The proxy's own connection to one server. It checks liveness, role and offset. On the master it
 * also unblocks clients and reads the commands' flags.
 *
 * <p>All clients depend on this connection, so it never carries anything that a client has sent.
 */
final class ServerProbe implements AdminConnection.Listener {
  private static final Logger log = LoggerFactory.getLogger(ServerProbe.class);
  private static final long PROBE_MILLIS = 250;
  private static final long RETRY_MILLIS = 50;
  private static final Pattern CLIENT_LINE = Pattern.compile("(?m)^id=(\\d+) addr=(\\S+)");

  /** Clients are waiting for the master, so it is asked at every tick. */
  private static final long AWAITED_MILLIS = 10;

  private static final long LOGIN_RETRY_MILLIS = 1_000;
  private static final long MODULES_MILLIS = 5_000;

  /** A shorter gap may be a restart of the master, which the supervisors notice themselves. */
  private static final long UNREACHABLE_MILLIS = 3_000;

  private final ProxyResources resources;
  private final MasterService service;
  private final HostPort address;
  private final boolean isMaster;
  private final boolean isSource;
  private final RepeatedWarning unreachable = new RepeatedWarning();
  private final RepeatedWarning refused = new RepeatedWarning();
  private final Queue<Consumer<Boolean>> unblocking = new ArrayDeque<>();
  private final CloseInquiries inquiries = new CloseInquiries();
  private final ServerScripts scripts;
  private @Nullable AdminConnection connection;
  private @Nullable Backend backend;
  private @Nullable Backend lastBackend;
  private @Nullable Backend described;
  private List<String> login = List.of();
  private boolean readOnly;
  private boolean probing;
  private long dueAt;
  private long loginRetryAt;
  private long modulesDueAt;
  private long reachedAt;
  private String loginRefusal = "";

  ServerProbe(ProxyResources resources, MasterService service, HostPort address, boolean isMaster) {
    this.resources = resources;
    this.service = service;
    this.address = address;
    this.reachedAt = resources.nowMillis();
    this.isMaster = isMaster;
    this.isSource = service.isSource(address);
    this.scripts = new ServerScripts(resources, service, isMaster);
  }

  boolean isMaster() {
    return isMaster;
  }

  /** The server, if it last reported to be a replica that refuses writes. */
  Optional<Backend> readOnlyReplica() {
    return readOnly ? Optional.ofNullable(lastBackend) : Optional.empty();
  }

  boolean leadsTo(Backend server) {
    return lastBackend != null && lastBackend.socket().equals(server.socket());
  }

  void inquire(CloseInquiries.Inquiry inquiry) {
    inquiries.add(inquiry);
    if (backend != null && !probing) {
      probe(backend);
    }
  }

  void tick(long now) {
    if (connection != null && backend != null && !login.equals(service.login(isSource))) {
      described = null;
      scripts.loadAgain();
      logIn();
    }
    if (backend != null && !loginRefusal.isEmpty() && now >= loginRetryAt) {
      logIn();
    }
    scripts.tick();
    if (connection != null) {
      connection.checkTimeout(service.serverTimeoutMillis);
    }
    if (now >= dueAt && connection == null) {
      connection = new AdminConnection(resources, resources.control, this, service.tls(isSource));
      connection.open(address);
    } else if (now >= dueAt && backend != null && !probing) {
      probe(backend);
    }
  }

  @Override
  public void onOpened(InetSocketAddress remote) {
    inquiries.onConnected(resources.nowMillis());
    logIn();
    call(
        List.of("INFO", "server"),
        reply -> {
          // A server that is too busy to say who it is must not pass for a restarted one.
          Backend found =
              isError(reply) && lastBackend != null && lastBackend.socket().equals(remote)
                  ? lastBackend
                  : backend(remote, RespClient.info(reply));
          backend = found;
          lastBackend = found;
          probe(found);
        });
  }

  private void logIn() {
    login = service.login(isSource);
    loginRetryAt = resources.nowMillis() + LOGIN_RETRY_MILLIS;
    if (login.isEmpty()) {
      loginRefusal = "";
    } else {
      call(login, this::onLogin);
    }
  }

  private void onLogin(RespValue reply) {
    String refusal = refusal("AUTH", reply);
    if (refusal.isEmpty() && !loginRefusal.isEmpty()) {
      described = null;
      scripts.loadAgain();
    }
    loginRefusal = refusal;
  }

  /** Empty unless the reply denies access. */
  private static String refusal(String command, RespValue reply) {
    return reply instanceof RespValue.ErrorReply error
            && List.of("NOAUTH", "NOPERM", "WRONGPASS").contains(error.code())
        ? error.code() + " for " + command
        : "";
  }

  /** An empty reason ends the problem. Those of a standby's source are in the link's report. */
  private void setProblem(Kind kind, String reason) {
    if (isMaster && !isSource && !reason.isEmpty()) {
      service.problems.begin(this, kind, reason);
    } else {
      service.problems.end(this, kind);
    }
  }

  /** The IP address from which the proxy reaches this server; empty without a connection. */
  String localHost() {
    return connection != null && connection.isOpen() ? connection.localHost() : "";
  }

  private void probe(Backend server) {
    probing = true;
    inquiries.onReportRequested();
    call(
        List.of("PING"),
        pong -> {
          String text = RespClient.text(pong);
          boolean ready = !text.startsWith("LOADING") && !text.startsWith("MASTERDOWN");
          Runnable askForReport =
              () -> call(List.of("INFO", "replication"), info -> report(server, ready, info));
          if (isError(pong)) {
            askForReport.run();
          } else {
            scripts.load(server, askForReport);
          }
        });
  }

  /** A module can be loaded at any time. */
  private void readModules() {
    if (isMaster && resources.nowMillis() >= modulesDueAt && !service.isHeld()) {
      modulesDueAt = resources.nowMillis() + MODULES_MILLIS;
      call(
          List.of("INFO", "modules"),
          reply -> service.modulesMayPublish = ServerModules.mayPublish(reply));
    }
  }

  /** The reply is large, so it is not asked for while a switchover waits for the proxy. */
  private void readCommandFlags(Backend server) {
    if (isMaster && connection != null && !server.equals(described) && !service.isHeld()) {
      described = server;
      connection.call(
          List.of("COMMAND"),
          reply -> {
            if (reply instanceof RespValue.ErrorReply error) {
              log.info(
                  "Server {} answers COMMAND with {}, so the proxy takes commands that it does not"
                      + " know for writes: allow COMMAND for masteruser",
                  address,
                  error.code());
            } else {
              service.commands = CommandClassifier.from(reply);
            }
          });
    }
  }

  private void report(Backend server, boolean ready, RespValue reply) {
    reachedAt = resources.nowMillis();
    setProblem(Kind.UNREACHABLE, "");
    setProblem(Kind.LOGIN_REFUSED, loginRefusal.isEmpty() ? refusal("INFO", reply) : loginRefusal);
    // After a refused AUTH, a server whose default user needs no password still confirms writes.
    boolean cannotConfirm = service.rules.waits() && refusal("INFO", reply).startsWith("NOAUTH");
    setProblem(Kind.CONFIRMATION_REFUSED, cannotConfirm ? refusal("INFO", reply) : "");
    Map<String, String> info = RespClient.info(reply);
    boolean isReplica = info.getOrDefault("role", "").equals("slave");
    String offset = info.getOrDefault(isReplica ? "slave_repl_offset" : "master_repl_offset", "");
    String good = info.getOrDefault("min_slaves_good_slaves", "");
    boolean lacksReplicas =
        good.matches("\\d{1,9}")
            && Long.parseLong(good) < Math.max(1, service.section.waitReplicas.value());
    readOnly = isReplica && info.getOrDefault("slave_read_only", "").equals("1");
    probing = false;
    dueAt =
        resources.nowMillis()
            + (isMaster && !service.isStandby() && (isReplica || !ready || lacksReplicas)
                ? AWAITED_MILLIS
                : PROBE_MILLIS);
    ServerReport report =
        new ServerReport(
            server,
            ready,
            isReplica,
            info.getOrDefault("master_replid", ""),
            offset.matches("\\d{1,18}") ? Long.parseLong(offset) : -1,
            lacksReplicas);
    service.update(router -> router.onServer(address, report));
    String role =
        isReplica
            ? "replica of " + info.get("master_host") + " " + info.get("master_port")
            : info.getOrDefault("role", "");
    inquiries.onReport(server, role, resources.nowMillis());
    if (ready) {
      readModules();
      readCommandFlags(server);
    }
    if (inquiries.needsReport()) {
      probe(server);
    }
  }

  /** Client ids are valid for one server process only, so any other backend is refused. */
  void unblock(Backend server, long clientId, Consumer<Boolean> accepted) {
    if (server.equals(backend)) {
      unblocking.add(accepted);
      call(
          List.of("CLIENT", "UNBLOCK", Long.toString(clientId), "ERROR"),
          reply -> unblocking.remove().accept(!isError(reply)));
    } else {
      accepted.accept(false);
    }
  }

  /** Gives the server's client ids by the address of each connection; none if it refuses. */
  void listClients(Consumer<Map<String, String>> then) {
    if (connection != null && backend != null) {
      connection.call(
          List.of("CLIENT", "LIST"),
          reply ->
              then.accept(
                  CLIENT_LINE
                      .matcher(RespClient.text(reply))
                      .results()
                      .collect(Collectors.toMap(m -> m.group(2), m -> m.group(1), (a, b) -> a))));
    } else {
      then.accept(Map.of());
    }
  }

  private static boolean isError(RespValue reply) {
    return reply instanceof RespValue.ErrorReply;
  }

  private void call(List<String> args, Consumer<RespValue> then) {
    if (connection != null) {
      connection.call(
          args,
          reply -> {
            warnIfRefused(args.get(0), reply);
            then.accept(reply);
          });
    }
  }

  private void warnIfRefused(String command, RespValue reply) {
    if (reply instanceof RespValue.ErrorReply error && !refusal(command, reply).isEmpty()) {
      refused.warn(
          "Server {} answers the proxy's own {} with {}. Without it, scripts are lost in a switch"
              + " and replicas are not used: check {}",
          address,
          command,
          error.code(),
          isSource ? "source-user and source-pass" : "masteruser and masterauth");
    }
  }

  @Override
  public void onClosed(String reason) {
    boolean wasUp = backend != null;
    if (!wasUp) {
      if (isMaster) {
        service.connectFailures.record(address, reason);
      } else { // A replica that is down explains no client's error.
        unreachable.warn("Cannot reach server {} of {}: {}", address, service.section.name, reason);
      }
      inquiries.answerAll(LinkLoss.CRASH);
    }
    disconnect();
    if (resources.nowMillis() - reachedAt >= UNREACHABLE_MILLIS) {
      setProblem(Kind.UNREACHABLE, reason);
    }
    connection = null;
    backend = null;
    probing = false;
    dueAt = resources.nowMillis() + (wasUp ? 0 : RETRY_MILLIS);
    service.update(router -> router.onServerDisconnected(address));
  }

  /** The server has got another role, or no longer belongs to the master. */
  void close() {
    inquiries.answerAll(LinkLoss.CRASH);
    disconnect();
  }

  private void disconnect() {
    service.problems.endAll(this);
    unblocking.forEach(accepted -> accepted.accept(false));
    unblocking.clear();
    scripts.reset();
    if (connection != null) {
      connection.close();
    }
  }

  private Backend backend(InetSocketAddress remote, Map<String, String> info) {
    String runId = info.getOrDefault("run_id", "");
    return new Backend(
        remote, runId, isSource, runId.isEmpty() || info.containsKey("java_version"));
  }
}
