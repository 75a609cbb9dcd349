package io.sentinelha.server.engine;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.ServerClient;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Coordinates a shutdown, which may wait for replicas and can be aborted while it waits. */
public final class ShutdownCoordinator {

  private static final Logger log = LoggerFactory.getLogger(ShutdownCoordinator.class);
  private static final String FAILED = "ERR Errors trying to SHUTDOWN. Check logs.";

  private final DataEngine engine;
  private final List<ServerClient> callers = new ArrayList<>();
  private @Nullable ShutdownDelay delay;
  private ShutdownTask.@Nullable ShutdownOptions pending;

  ShutdownCoordinator(DataEngine engine) {
    this.engine = engine;
  }

  void delay(ShutdownDelay other) {
    delay = other;
  }

  /** Whether a shutdown has been requested and is waiting. */
  public boolean isPending() {
    return pending != null;
  }

  /** Whether this client is blocked in SHUTDOWN. */
  public boolean isAwaitedBy(ServerClient client) {
    return pending != null && callers.contains(client);
  }

  /** The longest time that the pending shutdown can still wait. */
  public long millisLeft() {
    return pending == null || delay == null ? 0 : delay.millisLeft();
  }

  /** Handles SHUTDOWN. The client gets a reply only if the shutdown fails. */
  public void request(DataCall call, ShutdownTask.ShutdownOptions options) {
    CommandError error = request(options);
    if (error != null) {
      throw error;
    }
    if (pending == null) {
      call.client().transport().close();
      return;
    }
    callers.add(call.client());
    call.block(List.of(), null, false, 0, reply -> reply.error(FAILED));
  }

  /** Shuts down now or after the delay. Returns the error if that fails, otherwise null. */
  @Nullable CommandError request(ShutdownTask.ShutdownOptions options) {
    ShutdownDelay waiting = delay;
    if (waiting != null && !options.now() && !engine.executor().isInScript()) {
      if (pending != null) {
        return null;
      }
      if (waiting.begin(options, this::ready)) {
        pending = options;
        return null;
      }
    }
    if (pending != null && waiting != null) {
      waiting.cancel(); // An immediate shutdown overrides the pending one.
      pending = null;
    }
    return engine.shutDownNow(options);
  }

  private void ready() {
    ShutdownTask.ShutdownOptions options = pending;
    if (options == null) {
      return;
    }
    CommandError error = engine.shutDownNow(options);
    if (error != null) {
      log.warn("Shutdown failed: {}", error.text());
      abort();
    }
  }

  /** Aborts the pending shutdown. Returns false if there is none. */
  public boolean abort() {
    if (pending == null) {
      return false;
    }
    pending = null;
    if (delay != null) {
      delay.cancel();
    }
    log.warn("Shutdown manually aborted");
    List<ServerClient> blocked = List.copyOf(callers);
    callers.clear();
    blocked.forEach(client -> engine.blocking().unblock(client, FAILED));
    return true;
  }
}
