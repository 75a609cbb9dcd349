package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.ProxyState.Registration;
import io.sentinelha.core.engine.ProxyState.Status;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.ProxyHold;
import io.sentinelha.core.engine.model.ProxyHold.Stage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the list of a master's proxies, and has them hold their clients during a planned switch.
 *
 * <p>Proxies drain before the master is paused, because a paused command cannot be retried safely:
 * a PUBLISH or a script may succeed on the demoted master without reaching the new one. No stored
 * write depends on any of this, so each wait is short and a late proxy is simply left behind.
 */
public final class ProxyCoordinator {
  /** The longest wait for the proxies, once before the pause and once after the promotion. */
  private static final long WAIT_MILLIS = 1_000;

  /** Proxies report every second. */
  private static final long EXPIRY_MILLIS = 3_000;

  private static final int MAX_PROXIES = 4_096;

  private ProxyCoordinator() {}

  public static void reported(EngineContext ctx, MonitoredMaster master, Event.ProxyReported e) {
    Status status = e.status();
    boolean isNew = !master.proxies.containsKey(status.id());
    if (isNew && master.proxies.size() >= MAX_PROXIES) {
      return;
    }
    master.proxies.put(status.id(), new Registration(status, ctx.now));
    if (isNew) {
      announce(master, EventName.PROXY, status);
    }
    master.proxyHold =
        master.proxyHold.map(
            hold ->
                hold.id() == status.holdId() && !hold.drained().contains(status.id())
                    ? hold.withDrained(
                        Stream.concat(hold.drained().stream(), Stream.of(status.id())).toList())
                    : hold);
    if (isNew || master.proxyHold.isPresent()) {
      master.scheduleEvaluation();
    } else {
      master.viewChanged();
    }
  }

  public static void left(EngineContext ctx, MonitoredMaster master, String id) {
    Registration gone = master.proxies.remove(id);
    if (gone != null) {
      announce(master, EventName.PROXY_LEFT, gone.status());
      master.scheduleEvaluation();
    }
  }

  /** Whether the master may be paused. The first call asks the proxies to hold. */
  static boolean areDrained(EngineContext ctx, MonitoredMaster master) {
    if (master.proxies.isEmpty() && master.proxyHold.isEmpty()) {
      return true;
    }
    long epoch = master.configEpoch.value();
    if (master.proxyHold.filter(hold -> hold.fromEpoch() == epoch).isEmpty()) {
      ProxyHold hold = new ProxyHold(ctx.now + 1, epoch, Stage.DRAINING, ctx.now, List.of());
      master.proxyHold = Optional.of(hold);
      String count = " proxies " + master.proxies.size();
      master.events.publish(EventName.PROXY_HOLD, count);
      master.scheduleEvaluation();
    }
    return master.proxyHold.orElseThrow().stage() == Stage.SWITCHING;
  }

  /** Expires registrations and ends the drain. It runs before the rules that wait for that. */
  public static void beforeFailover(
      EngineContext ctx, MonitoredMaster master, NextDeadline deadline) {
    if (master.proxies.isEmpty() && master.proxyHold.isEmpty()) {
      return;
    }
    for (Registration proxy : List.copyOf(master.proxies.values())) {
      if (deadline.due(ctx.now, proxy.reportedAt() + EXPIRY_MILLIS)) {
        left(ctx, master, proxy.status().id());
      }
    }
    ProxyHold hold = master.proxyHold.orElse(null);
    if (hold != null && hold.stage() == Stage.DRAINING) {
      // A switchover with a short timeout keeps most of it for the switch itself.
      long millis = master.failover().planned().map(s -> s.millis() / 3).orElse(WAIT_MILLIS);
      List<Status> pending =
          statuses(master).filter(proxy -> !hold.drained().contains(proxy.id())).toList();
      long until = hold.since() + Math.min(WAIT_MILLIS, millis);
      if (isWaitOver(ctx, master, pending, until, deadline)) {
        master.proxyHold = Optional.of(hold.to(Stage.SWITCHING, ctx.now));
      }
    }
  }

  /** Moves or releases the proxies, once the switch has succeeded or failed. */
  public static void afterFailover(
      EngineContext ctx, MonitoredMaster master, NextDeadline deadline) {
    ProxyHold hold = master.proxyHold.orElse(null);
    if (hold == null || !master.isAddressSaved()) {
      return;
    }
    if (master.configEpoch.value() != hold.fromEpoch()) {
      move(ctx, master, hold, deadline);
    } else if (master.isIdle() && !master.isDraining()) {
      release(ctx, master, hold);
    }
  }

  private static void move(
      EngineContext ctx, MonitoredMaster master, ProxyHold before, NextDeadline deadline) {
    ProxyHold hold = before.stage() == Stage.MOVING ? before : before.to(Stage.MOVING, ctx.now);
    long epoch = master.configEpoch.value();
    if (before.stage() != Stage.MOVING) {
      master.proxyHold = Optional.of(hold);
      master.viewChanged();
      master.events.publish(EventName.PROXY_MOVE, " epoch " + epoch);
    }
    List<Status> pending =
        statuses(master)
            .filter(proxy -> hold.drained().contains(proxy.id()))
            .filter(proxy -> proxy.holdId() != hold.id() || proxy.epoch() < epoch)
            .toList();
    if (isWaitOver(ctx, master, pending, hold.since() + WAIT_MILLIS, deadline)) {
      release(ctx, master, hold);
    }
  }

  private static boolean isWaitOver(
      EngineContext ctx,
      MonitoredMaster master,
      List<Status> pending,
      long until,
      NextDeadline deadline) {
    if (!pending.isEmpty() && !deadline.due(ctx.now, until)) {
      return false;
    }
    pending.forEach(proxy -> announce(master, EventName.PROXY_TIMEOUT, proxy));
    return true;
  }

  private static void release(EngineContext ctx, MonitoredMaster master, ProxyHold hold) {
    master.proxyHold = Optional.empty();
    master.viewChanged();
    String duration = " ms " + (ctx.now + 1 - hold.id());
    master.events.publish(EventName.PROXY_RELEASE, duration);
  }

  public static ProxyState stateOf(MonitoredMaster master) {
    return new ProxyState(
        List.copyOf(master.proxies.values()),
        master.isAddressSaved() ? master.configEpoch.value() : 0,
        master.proxyHold.map(ProxyHold::id).orElse(0L));
  }

  private static Stream<Status> statuses(MonitoredMaster master) {
    return master.proxies.values().stream().map(Registration::status);
  }

  private static void announce(MonitoredMaster master, EventName event, Status proxy) {
    String details = " proxy " + proxy.id() + " " + proxy.address();
    master.events.publish(event, details);
  }
}
