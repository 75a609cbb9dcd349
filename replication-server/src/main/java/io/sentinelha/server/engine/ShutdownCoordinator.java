package io.sentinelha.server.engine;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.ClientPause;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.ShutdownTask.ShutdownOptions;
import io.sentinelha.server.keyspace.BlockedClients;
import io.sentinelha.server.keyspace.CommandExecution;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Coordinates a shutdown, which may wait for replicas and can be aborted while it waits. */
public final class ShutdownCoordinator {

  private static final Logger log = LoggerFactory.getLogger(ShutdownCoordinator.class);
  private static final String FAILED = "ERR Errors trying to SHUTDOWN. Check logs.";

  final List<ShutdownTask> tasks = new ArrayList<>();
  private final ClientPause pause;
  private final CommandExecution executor;
  private final BlockedClients blocking;
  private final List<ServerClient> callers = new ArrayList<>();
  private IntConsumer exit = status -> {};
  private @Nullable ShutdownDelay delay;
  private @Nullable ShutdownOptions pending;

  ShutdownCoordinator(ClientPause pause, CommandExecution executor, BlockedClients blocking) {
    this.pause = pause;
    this.executor = executor;
    this.blocking = blocking;
  }

  /** Sets the callback that receives the exit status and stops the server. */
  public void onExit(IntConsumer owner) {
    exit = owner;
  }

  /** Stops the server with exit status 1 after a fatal error. */
  public void fail() {
    exit.accept(1);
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
  public void request(DataCall call, ShutdownOptions options) {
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
  public @Nullable CommandError request(ShutdownOptions options) {
    if (delay != null && !options.now() && !executor.isInScript()) {
      if (pending != null) {
        return null;
      }
      if (delay.begin(options, this::ready)) {
        pending = options;
        return null;
      }
    }
    if (pending != null && delay != null) {
      delay.cancel(); // An immediate shutdown overrides the pending one.
      pending = null;
    }
    return shutDownNow(options);
  }

  private @Nullable CommandError shutDownNow(ShutdownOptions options) {
    for (ShutdownTask task : tasks) {
      CommandError refusal = task.beforeShutdown(options);
      if (refusal != null && !options.force()) {
        return refusal;
      }
    }
    pause.hold(this); // A write after the final save would be acknowledged and then lost.
    exit.accept(0);
    return null;
  }

  private void ready() {
    if (pending == null) {
      return;
    }
    CommandError error = shutDownNow(pending);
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
    blocked.forEach(client -> blocking.unblock(client, FAILED));
    return true;
  }
}
