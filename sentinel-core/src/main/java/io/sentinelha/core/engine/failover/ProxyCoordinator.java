package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.ProxyState.Registration;
import io.sentinelha.core.engine.ProxyState.Status;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.FailoverReason;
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
 * a PUBLISH or a script may succeed on the demoted master without reaching the new one. The leader
 * therefore waits for every proxy that still reports, and goes on without those that are silent.
 */
public final class ProxyCoordinator {
  /** The longest drain, well below the time for which a proxy holds its clients by default. */
  private static final long DRAIN_MILLIS = 5_000;

  /** The longest wait after the promotion. By then the lease of a frozen proxy has ended. */
  private static final long MOVE_MILLIS = ProxyState.LEASE_MILLIS + 1_000;

  /** A proxy that knows of a hold reports ten times in this period. */
  private static final long SILENCE_MILLIS = 1_000;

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
  public static void beforeFailover(EngineContext ctx, MonitoredMaster master) {
    if (master.proxies.isEmpty() && master.proxyHold.isEmpty()) {
      return;
    }
    for (Registration proxy : List.copyOf(master.proxies.values())) {
      if (ctx.isDue(proxy.reportedAt() + EXPIRY_MILLIS)) {
        if (awaited(master).contains(proxy)) {
          announce(master, EventName.PROXY_TIMEOUT, proxy.status());
        }
        left(ctx, master, proxy.status().id());
      }
    }
    master
        .proxyHold
        .filter(hold -> hold.stage() == Stage.DRAINING)
        .ifPresent(hold -> drain(ctx, master, hold));
  }

  private static void drain(EngineContext ctx, MonitoredMaster master, ProxyHold hold) {
    // A switchover with a short timeout keeps half of it for the switch itself.
    long millis = master.failover().planned().map(s -> s.millis() / 2).orElse(DRAIN_MILLIS);
    long until = hold.since() + Math.min(DRAIN_MILLIS, millis);
    List<Registration> pending = awaited(master);
    if (!pending.isEmpty() && !master.isDown() && !ctx.isDue(until)) {
      return;
    }
    long silentBefore = Math.max(hold.since(), ctx.now - SILENCE_MILLIS);
    Optional<Registration> live =
        pending.stream().filter(proxy -> proxy.reportedAt() > silentBefore).findFirst();
    if (live.isPresent() && isOptional(master)) {
      String why = "the proxy " + live.get().status().address() + " did not drain in time";
      FailoverAbort.abort(ctx, master, EventName.ABORT_MASTER_TIMEOUT, why);
    } else {
      passOver(master, pending);
      master.proxyHold = Optional.of(hold.to(Stage.SWITCHING, ctx.now));
    }
  }

  /** Whether the switch can be tried again: an operator's or a failback, but not a handover. */
  private static boolean isOptional(MonitoredMaster master) {
    return master.failover() instanceof Failover.Draining draining
        && draining
            .switchover()
            .filter(s -> s.requestId() != FailoverReason.NO_CLIENT || s.to().isPresent())
            .isPresent();
  }

  /** The proxies for which the hold's current stage waits. */
  private static List<Registration> awaited(MonitoredMaster master) {
    long epoch = master.configEpoch.value();
    return master.proxyHold.stream()
        .flatMap(
            hold -> master.proxies.values().stream().filter(p -> awaits(hold, p.status(), epoch)))
        .toList();
  }

  private static boolean awaits(ProxyHold hold, Status proxy, long epoch) {
    boolean drained = hold.drained().contains(proxy.id());
    return switch (hold.stage()) {
      case DRAINING -> !drained;
      case SWITCHING -> false;
      case MOVING -> drained && (proxy.holdId() != hold.id() || proxy.epoch() < epoch);
    };
  }

  /** Moves or releases the proxies, once the switch has succeeded or failed. */
  public static void afterFailover(EngineContext ctx, MonitoredMaster master) {
    ProxyHold hold = master.proxyHold.orElse(null);
    if (hold == null || !master.isAddressSaved()) {
      return;
    }
    if (master.configEpoch.value() != hold.fromEpoch()) {
      move(ctx, master, hold);
    } else if (master.isIdle()) {
      release(ctx, master, hold);
    }
  }

  private static void move(EngineContext ctx, MonitoredMaster master, ProxyHold before) {
    ProxyHold hold = before.stage() == Stage.MOVING ? before : before.to(Stage.MOVING, ctx.now);
    long epoch = master.configEpoch.value();
    if (before.stage() != Stage.MOVING) {
      master.proxyHold = Optional.of(hold);
      master.viewChanged();
      master.events.publish(EventName.PROXY_MOVE, " epoch " + epoch);
    }
    List<Registration> pending = awaited(master);
    if (pending.isEmpty() || ctx.isDue(hold.since() + MOVE_MILLIS)) {
      passOver(master, pending);
      release(ctx, master, hold);
    }
  }

  private static void passOver(MonitoredMaster master, List<Registration> proxies) {
    proxies.forEach(proxy -> announce(master, EventName.PROXY_TIMEOUT, proxy.status()));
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

  private static void announce(MonitoredMaster master, EventName event, Status proxy) {
    String details = " proxy " + proxy.id() + " " + proxy.address();
    master.events.publish(event, details);
  }
}
