package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.ProxyState.Registration;
import io.sentinelha.core.engine.ProxyState.Status;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.GroupProxies.Advance;
import io.sentinelha.core.engine.model.GroupProxies.Counting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.ProxyHold;
import io.sentinelha.core.engine.model.ProxyHold.Stage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the list of a master's proxies, and has them hold their clients during a planned switch.
 *
 * <p>Proxies drain before the master is paused, because a paused command cannot be retried safely:
 * a PUBLISH or a script may succeed on the demoted master without reaching the new one. The leader
 * therefore waits for every proxy that still reports, and goes on without those that are silent.
 */
public record ProxyCoordinator(EngineContext ctx, MonitoredMaster master) {
  /** The longest drain, well below the time for which a proxy holds its clients by default. */
  private static final long DRAIN_MILLIS = 5_000;

  /** The longest wait after the promotion. A proxy gives up its last subscribers earlier. */
  private static final long LONGEST_MOVE_MILLIS = 30_000;

  /** The wait for a proxy that moves no subscriber. By then the lease of a frozen one has ended. */
  private static final long MOVE_MILLIS = ProxyState.LEASE_MILLIS + 1_000;

  /** A proxy that knows of a hold reports ten times in this period. */
  private static final long SILENCE_MILLIS = 1_000;

  /** Proxies report every second. */
  public static final long EXPIRY_MILLIS = 3_000;

  private static final int MAX_PROXIES = 4_096;

  public void reported(Event.ProxyReported e) {
    Status status = e.status();
    boolean isNew = !master.proxies.registered.containsKey(status.id());
    if (isNew && master.proxies.registered.size() >= MAX_PROXIES) {
      return;
    }
    master.proxies.registered.put(status.id(), new Registration(status, ctx.now));
    if (isNew) {
      announce(EventName.PROXY, status);
    }
    master.proxies.hold =
        master.proxies.hold.map(hold ->
            hold.id() == status.holdId() && !hold.drained().contains(status.id())
                ? hold.withDrained(
                    Stream.concat(hold.drained().stream(), Stream.of(status.id())).toList())
                : hold);
    if (isNew || master.proxies.hold.isPresent() || master.proxies.target.isPresent()) {
      master.scheduleEvaluation();
    } else {
      master.viewChanged();
    }
  }

  /** The report that follows it schedules the evaluation. */
  public void progressed(Event.ProxyProgressed e) {
    if (master.proxies.registered.containsKey(e.id())) {
      Advance last = master.proxies.progress.get(e.id());
      long at =
          last != null && last.progress().steps() == e.progress().steps() ? last.at() : ctx.now;
      master.proxies.progress.put(e.id(), new Advance(e.progress(), at));
    }
  }

  /** It precedes the registration, so that a new proxy never passes for an old one. */
  public void counts(Event.ProxyCounts e) {
    Map<String, Counting> counting = master.proxies.counting;
    Counting last = counting.get(e.id());
    if (last == null) {
      // Forgets the proxies that have left, or have never registered.
      counting
          .entrySet()
          .removeIf(other ->
              !master.proxies.registered.containsKey(other.getKey())
                  && ctx.now - other.getValue().at() > EXPIRY_MILLIS);
    }
    if (last != null || counting.size() < MAX_PROXIES) {
      counting.put(e.id(), new Counting(e.whyNot(), e.offer(), ctx.now));
    }
    if (last != null && !(last.whyNot().equals(e.whyNot()) && last.offer().equals(e.offer()))) {
      master.scheduleEvaluation();
    }
  }

  public void left(String id) {
    master.proxies.progress.remove(id);
    Registration gone = master.proxies.registered.remove(id);
    if (gone != null) {
      announce(EventName.PROXY_LEFT, gone.status());
      master.scheduleEvaluation();
    }
  }

  /** An operator holds the clients, while a standby takes over from the source. */
  public void hold(Event.HoldProxies command) {
    master.proxies.heldUntil = ctx.now + command.millis();
    boolean isDrained = command.millis() > 0 && areDrained();
    ctx.answer(command.requestId(), new EngineReply.Count(isDrained ? 1 : 0));
    master.scheduleEvaluation();
  }

  /** Whether the master may be paused. The first call asks the proxies to hold. */
  boolean areDrained() {
    if (master.proxies.registered.isEmpty() && master.proxies.hold.isEmpty()) {
      return true;
    }
    long epoch = master.configEpoch.value();
    if (master.proxies.hold.filter(hold -> hold.fromEpoch() == epoch).isEmpty()) {
      ProxyHold hold = new ProxyHold(ctx.now + 1, epoch, Stage.DRAINING, ctx.now, List.of());
      master.proxies.hold = Optional.of(hold);
      String count = " proxies " + master.proxies.registered.size();
      master.events.publish(EventName.PROXY_HOLD, count);
      master.scheduleEvaluation();
    }
    return master.proxies.hold.orElseThrow().stage() == Stage.SWITCHING;
  }

  /** Expires registrations and ends the drain. It runs before the rules that wait for that. */
  public void beforeFailover() {
    if (master.proxies.registered.isEmpty() && master.proxies.hold.isEmpty()) {
      return;
    }
    for (Registration proxy : List.copyOf(master.proxies.registered.values())) {
      if (ctx.isDue(proxy.reportedAt() + EXPIRY_MILLIS)) {
        if (awaited().contains(proxy)) {
          announce(EventName.PROXY_TIMEOUT, proxy.status());
        }
        left(proxy.status().id());
      }
    }
    master.proxies.hold.filter(hold -> hold.stage() == Stage.DRAINING).ifPresent(this::drain);
  }

  private void drain(ProxyHold hold) {
    // A switchover with a short timeout keeps half of it for the switch itself.
    long millis = master.failover().planned().map(s -> s.millis() / 2).orElse(DRAIN_MILLIS);
    long until = hold.since() + Math.min(DRAIN_MILLIS, millis);
    List<Registration> pending = awaited();
    if (!pending.isEmpty() && !master.isDown() && !ctx.isDue(until)) {
      return;
    }
    long silentBefore = Math.max(hold.since(), ctx.now - SILENCE_MILLIS);
    Optional<Registration> live =
        pending.stream().filter(proxy -> proxy.reportedAt() > silentBefore).findFirst();
    if (live.isPresent() && isOptional()) {
      String why = "the proxy " + live.get().status().address() + " did not drain in time";
      new FailoverAbort(ctx, master).abort(EventName.ABORT_MASTER_TIMEOUT, why);
    } else {
      passOver(pending);
      master.proxies.hold = Optional.of(hold.to(Stage.SWITCHING, ctx.now));
    }
  }

  /** Whether the switch can be tried again: an operator's or a failback, but not a handover. */
  boolean isOptional() {
    return master.failover() instanceof Failover.Draining draining
        && draining
            .switchover()
            .filter(s -> s.requestId() != FailoverReason.NO_CLIENT || s.to().isPresent())
            .isPresent();
  }

  /** The proxies for which the hold's current stage waits. */
  private List<Registration> awaited() {
    long epoch = master.configEpoch.value();
    return master.proxies.hold.stream()
        .flatMap(hold ->
            master.proxies.registered.values().stream()
                .filter(p -> awaits(hold, p.status(), epoch)))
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
  public void afterFailover() {
    ProxyHold hold = master.proxies.hold.orElse(null);
    if (hold == null && master.isIdle()) {
      new PreparedTarget(ctx, master).end();
    }
    if (hold == null || !master.isAddressSaved()) {
      return;
    }
    if (master.configEpoch.value() != hold.fromEpoch()) {
      move(hold);
    } else if (master.isIdle() && ctx.isDue(master.proxies.heldUntil)) {
      release(hold);
    }
  }

  private void move(ProxyHold before) {
    ProxyHold hold = before.stage() == Stage.MOVING ? before : before.to(Stage.MOVING, ctx.now);
    long epoch = master.configEpoch.value();
    if (before.stage() != Stage.MOVING) {
      master.proxies.hold = Optional.of(hold);
      master.viewChanged();
      master.events.publish(EventName.PROXY_MOVE, " epoch " + epoch);
    }
    List<Registration> pending = awaited();
    List<Advance> moving =
        pending.stream()
            .map(proxy -> master.proxies.progress.get(proxy.status().id()))
            .filter(Objects::nonNull)
            .toList();
    long advancedAt = moving.stream().mapToLong(Advance::at).reduce(hold.since(), Math::max);
    long until = Math.min(advancedAt + MOVE_MILLIS, hold.since() + LONGEST_MOVE_MILLIS);
    if (pending.isEmpty() || ctx.isDue(until)) {
      passOver(pending);
      release(hold);
    } else if (master.proxies.resumedHold != hold.id()
        && moving.size() == pending.size()
        && moving.stream().allMatch(proxy -> proxy.progress().writableEpoch() == epoch)) {
      master.proxies.resumedHold = hold.id();
      master.viewChanged();
      master.events.publish(EventName.PROXY_RESUME, " ms " + (ctx.now + 1 - hold.id()));
    }
  }

  private void passOver(List<Registration> proxies) {
    proxies.forEach(proxy -> announce(EventName.PROXY_TIMEOUT, proxy.status()));
  }

  private void release(ProxyHold hold) {
    master.proxies.hold = Optional.empty();
    master.proxies.heldUntil = EngineTime.NEVER;
    master.proxies.resumedHold = 0;
    new PreparedTarget(ctx, master).end();
    master.viewChanged();
    String duration = " ms " + (ctx.now + 1 - hold.id());
    master.events.publish(EventName.PROXY_RELEASE, duration);
  }

  public ProxyState stateOf() {
    long epoch = master.isAddressSaved() ? master.configEpoch.value() : 0;
    long hold = master.proxies.hold.map(ProxyHold::id).orElse(0L);
    return new ProxyState(
        List.copyOf(master.proxies.registered.values()),
        epoch,
        hold,
        master.proxies.whyNotAllCountMembers(),
        new ProxyRule(ctx, master).answer(),
        master.proxies.target.map(
            to -> new ProxyState.Target(to.epoch(), ctx.announced(to.address()))),
        hold != 0 && hold == master.proxies.resumedHold && epoch == master.configEpoch.value(),
        master.announcedProxy());
  }

  private void announce(EventName event, Status proxy) {
    String details = " proxy " + proxy.id() + " " + proxy.address();
    master.events.publish(event, details);
  }
}
