package io.sentinelha.proxy;

import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.proxy.routing.ServerReport;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The proxy's own connection to one server. It checks liveness, role and offset; on the master it
 * also loads the known scripts before the first client arrives, and unblocks clients.
 */
final class ServerProbe implements AdminConnection.Listener {
  private static final long PROBE_MILLIS = 250;
  private static final long RETRY_MILLIS = 50;

  /** Clients are waiting for the master, so it is asked at every tick. */
  private static final long AWAITED_MILLIS = 10;

  private final ProxyResources resources;
  private final MasterService service;
  private final HostPort address;
  private final boolean isMaster;
  private final RepeatedWarning unreachable = new RepeatedWarning();
  private final RepeatedWarning refused = new RepeatedWarning();
  private final Queue<Consumer<Boolean>> unblocking = new ArrayDeque<>();
  private @Nullable AdminConnection connection;
  private @Nullable Backend backend;
  private @Nullable Backend lastBackend;
  private boolean scriptsLoaded;
  private boolean probing;
  private long dueAt;

  ServerProbe(ProxyResources resources, MasterService service, HostPort address, boolean isMaster) {
    this.resources = resources;
    this.service = service;
    this.address = address;
    this.isMaster = isMaster;
  }

  boolean isMaster() {
    return isMaster;
  }

  void tick(long now) {
    if (connection != null) {
      connection.checkTimeout(service.section.serverTimeout.value());
    }
    if (now >= dueAt && connection == null) {
      connection = new AdminConnection(resources, resources.control, this);
      connection.open(address);
    } else if (now >= dueAt && backend != null && !probing) {
      probe(backend);
    }
  }

  @Override
  public void onOpened(InetSocketAddress remote) {
    List<String> login = service.section.serverLogin();
    if (!login.isEmpty()) {
      call(login, reply -> {});
    }
    call(
        List.of("INFO", "server"),
        reply -> {
          // A server that is too busy to say who it is must not pass for a restarted one.
          Backend found =
              isError(reply) && lastBackend != null && lastBackend.socket().equals(remote)
                  ? lastBackend
                  : new Backend(remote, RespClient.info(reply).getOrDefault("run_id", ""));
          backend = found;
          lastBackend = found;
          probe(found);
        });
  }

  private void probe(Backend server) {
    probing = true;
    call(
        List.of("PING"),
        pong -> {
          boolean ready = !RespClient.text(pong).startsWith("LOADING");
          if (isMaster && !scriptsLoaded && !isError(pong)) {
            scriptsLoaded = true;
            service.scripts.bodies().forEach(b -> call(List.of("SCRIPT", "LOAD", b), reply -> {}));
          }
          call(List.of("INFO", "replication"), info -> report(server, ready, info));
        });
  }

  private void report(Backend server, boolean ready, RespValue reply) {
    Map<String, String> info = RespClient.info(reply);
    boolean isReplica = info.getOrDefault("role", "").equals("slave");
    String offset = info.getOrDefault(isReplica ? "slave_repl_offset" : "master_repl_offset", "");
    String good = info.getOrDefault("min_slaves_good_slaves", "");
    boolean lacksReplicas =
        good.matches("\\d{1,9}")
            && Long.parseLong(good) < Math.max(1, service.section.waitReplicas.value());
    probing = false;
    dueAt =
        resources.nowMillis()
            + (isMaster && (isReplica || !ready || lacksReplicas) ? AWAITED_MILLIS : PROBE_MILLIS);
    service.onServer(
        address,
        new ServerReport(
            server,
            ready,
            isReplica,
            info.getOrDefault("master_replid", ""),
            offset.matches("\\d{1,18}") ? Long.parseLong(offset) : -1,
            lacksReplicas));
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
    if (reply instanceof RespValue.ErrorReply error
        && List.of("NOAUTH", "NOPERM", "WRONGPASS").contains(error.code())) {
      refused.warn(
          "Server {} answers the proxy's own {} with {}. Without it, scripts are lost in a switch"
              + " and replicas are not used: check masteruser and masterauth",
          address,
          command,
          error.code());
    }
  }

  @Override
  public void onClosed(String reason) {
    boolean wasUp = backend != null;
    if (!wasUp) {
      unreachable.warn("Cannot reach server {} of {}: {}", address, service.section.name, reason);
    }
    close();
    connection = null;
    backend = null;
    scriptsLoaded = false;
    probing = false;
    dueAt = resources.nowMillis() + (wasUp ? 0 : RETRY_MILLIS);
    service.onServerDisconnected(address);
  }

  void close() {
    unblocking.forEach(accepted -> accepted.accept(false));
    unblocking.clear();
    if (connection != null) {
      connection.close();
    }
  }
}
