package io.sentinelha.server.engine;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Client;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Coordinates a shutdown, which may wait for replicas and can be aborted while it waits. */
public final class Ending {

  private static final Logger log = LoggerFactory.getLogger(Ending.class);
  private static final String FAILED = "ERR Errors trying to SHUTDOWN. Check logs.";

  private final Engine engine;
  private final List<Client> callers = new ArrayList<>();
  private @Nullable EndDelay delay;
  private EndStep.@Nullable Wish pending;

  Ending(Engine engine) {
    this.engine = engine;
  }

  void delay(EndDelay other) {
    delay = other;
  }

  /** Whether a shutdown has been requested and is waiting. */
  public boolean isPending() {
    return pending != null;
  }

  /** Whether this client is blocked in SHUTDOWN. */
  public boolean isAwaitedBy(Client client) {
    return pending != null && callers.contains(client);
  }

  /** The longest time that the pending shutdown can still wait. */
  public long millisLeft() {
    return pending == null || delay == null ? 0 : delay.millisLeft();
  }

  /** Handles SHUTDOWN. The client gets a reply only if the shutdown fails. */
  public void request(Call call, EndStep.Wish wish) {
    CommandError refusal = request(wish);
    if (refusal != null) {
      throw refusal;
    }
    if (pending == null) {
      call.client().transport().close();
      return;
    }
    callers.add(call.client());
    call.block(List.of(), null, false, 0, reply -> reply.error(FAILED));
  }

  /** Shuts down now or after the delay. Returns the error if that fails, otherwise null. */
  @Nullable CommandError request(EndStep.Wish wish) {
    EndDelay waiting = delay;
    if (waiting != null && !wish.now() && !engine.executor().isInScript()) {
      if (pending != null) {
        return null;
      }
      if (waiting.begin(wish, this::ready)) {
        pending = wish;
        return null;
      }
    }
    if (pending != null && waiting != null) {
      waiting.cancel(); // An immediate shutdown overrides the pending one.
      pending = null;
    }
    return engine.endNow(wish);
  }

  private void ready() {
    EndStep.Wish wish = pending;
    if (wish == null) {
      return;
    }
    CommandError refusal = engine.endNow(wish);
    if (refusal != null) {
      log.warn("Shutdown failed: {}", refusal.text());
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
    List<Client> told = List.copyOf(callers);
    callers.clear();
    told.forEach(client -> engine.blocking().unblock(client, FAILED));
    return true;
  }
}
