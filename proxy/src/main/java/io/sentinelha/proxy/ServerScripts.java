package io.sentinelha.proxy;

import io.sentinelha.proxy.ScriptLoader.Outcome;
import io.sentinelha.proxy.net.Channels;
import io.sentinelha.proxy.routing.Backend;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one server supplied with the known scripts. Its first clients wait for them, but not for a
 * load that has stalled or failed: a missing script must not stop clients that use none.
 */
final class ServerScripts {
  private static final long STALLED_MILLIS = 2_000;
  private static final long RETRY_MILLIS = 2_000;

  private final ProxyResources resources;
  private final MasterService service;
  private final boolean isMaster;
  private final RepeatedWarning failed = new RepeatedWarning();
  private @Nullable ScriptLoader loader;
  private @Nullable Runnable waiting;

  /** Null until a load has succeeded. */
  private @Nullable Set<String> loaded;

  private boolean attempted;
  private long retryAt;

  ServerScripts(ProxyResources resources, MasterService service, boolean isMaster) {
    this.resources = resources;
    this.service = service;
    this.isMaster = isMaster;
  }

  /** Loads what the server lacks, and runs {@code then} when clients need not wait any longer. */
  void load(Backend server, Runnable then) {
    // A master gets later scripts from its clients, but a reader may move to any replica.
    if (loader == null && resources.nowMillis() >= retryAt && !(isMaster && loaded != null)) {
      start(server);
    }
    if (loader != null && !attempted) {
      waiting = then;
    } else {
      then.run();
    }
    attempted = true;
  }

  private void start(Backend server) {
    List<String> known = isMaster ? service.scripts.bodies() : service.scripts.loadedBodies();
    Set<String> before = loaded == null ? Set.of() : loaded;
    Set<String> after = isMaster ? Set.of() : Set.copyOf(known);
    List<String> missing = known.stream().filter(body -> !before.contains(body)).toList();
    if (missing.isEmpty()) {
      loaded = after;
      return;
    }
    ScriptLoader started = new ScriptLoader(resources, service.login(server.isSource()), missing);
    loader = started;
    started.start(
        server.socket(),
        service.tls(server.isSource()),
        outcome -> {
          if (started.equals(loader)) {
            finish(server, outcome, after);
          }
        });
  }

  private void finish(Backend server, Outcome outcome, Set<String> sent) {
    loader = null;
    if (outcome == Outcome.INTERRUPTED) {
      retryAt = resources.nowMillis() + RETRY_MILLIS;
    } else {
      loaded = sent;
    }
    if (outcome != Outcome.LOADED) {
      failed.warn(
          "Cannot load the clients' scripts into server {}, so EVALSHA may get NOSCRIPT: {}",
          Channels.text(server.socket()),
          outcome == Outcome.REFUSED
              ? "it answers with NOPERM. Allow SCRIPT LOAD for masteruser"
              : "the connection ended early. Trying again");
    }
    admitClients();
  }

  void tick() {
    if (loader != null && loader.silentMillis() > service.serverTimeoutMillis) {
      loader.close();
    } else if (loader != null && loader.silentMillis() > STALLED_MILLIS) {
      admitClients();
    }
  }

  private void admitClients() {
    Runnable then = waiting;
    waiting = null;
    if (then != null) {
      then.run();
    }
  }

  /** The proxy's login has changed, so a refused load may now succeed. */
  void loadAgain() {
    loaded = null;
  }

  /** The probe's connection has ended, so the server may have restarted. */
  void reset() {
    if (loader != null) {
      loader.close();
    }
    loader = null;
    waiting = null;
    loaded = null;
    attempted = false;
    retryAt = 0;
  }
}
