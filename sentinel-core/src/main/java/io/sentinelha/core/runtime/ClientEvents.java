package io.sentinelha.core.runtime;

import static java.util.Objects.requireNonNull;

import io.sentinelha.core.command.PlannedSwitches;
import io.sentinelha.core.command.SentinelServer;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.resp.server.loop.TaskScheduler;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Publishes events, and times those of a planned switch so that a client which reacts to one finds
 * the new master. Jedis, go-redis and ioredis wait for {@code +switch-master}, and Redisson polls,
 * so only clients that also watch the election need this.
 */
final class ClientEvents {

  /**
   * Lettuce's MasterReplica looks up the master 5 s after the first event, and ignores further
   * events and disconnects until then. The rest of that time is for the switch itself.
   */
  static final long ADVANCE_NOTICE_MILLIS = 4_300;

  private final Supplier<SupervisorView> view;
  private final PlannedSwitches switches;
  private final BiConsumer<String, String> subscribers;

  /** By master: {@code +elected-leader} of a switch whose result is not known yet. */
  private final Map<String, Notice> withheld = new LinkedHashMap<>();

  /** The masters in a switchover. SENTINEL FAILOVER keeps the order of Redis Sentinel's events. */
  private final Set<String> switchovers = new HashSet<>();

  ClientEvents(Supplier<SupervisorView> view, BiConsumer<String, String> subscribers) {
    this.view = view;
    this.switches = new PlannedSwitches(view);
    this.subscribers = subscribers;
  }

  synchronized void publish(Notice notice) {
    for (String name : List.copyOf(withheld.keySet())) {
      boolean isDemotion =
          notice.event().equals(EventName.CONVERT_TO_SLAVE.wireName)
              && notice.details().contains(" @ " + name + " ");
      if (isDemotion || !switches.isInProgress(name)) {
        send(requireNonNull(withheld.remove(name)));
      }
    }
    switchovers.removeIf(name -> !switches.isInProgress(name));
    if (notice.event().equals(EventName.SWITCHOVER.wireName)) {
      switchovers.add(notice.details().split(" ", -1)[1]);
    } else if (notice.event().equals(EventName.ELECTED_LEADER.wireName)) {
      String name = notice.details().split(" ", -1)[1];
      if (switchovers.contains(name) && withheld.putIfAbsent(name, notice) == null) {
        return;
      }
    }
    send(notice);
  }

  private void send(Notice notice) {
    subscribers.accept(notice.event(), notice.details());
  }

  /**
   * Starts a switchover, so late that it ends just before Lettuce's next lookup if such a client is
   * subscribed. The delay is part of the timeout, so a short timeout does without it.
   *
   * @param hasLettuce see {@link SentinelServer#hasLettuceSubscriber}; called by the scheduler
   */
  void switchOver(
      Event.Switchover request,
      TaskScheduler scheduler,
      BooleanSupplier hasLettuce,
      Consumer<Event> engine) {
    scheduler.after(
        0,
        () -> {
          PrimaryView master = view.get().primaries().get(request.name());
          long rest = request.timeoutMillis() - ADVANCE_NOTICE_MILLIS;
          if (master == null
              || master.promotable() == 0
              || master.isFailingOver()
              || rest < ADVANCE_NOTICE_MILLIS
              || !hasLettuce.getAsBoolean()) {
            engine.accept(request);
            return;
          }
          // Clients are used to a repeated +slave, since every switch has those.
          Endpoint replica = master.replicas().get(0).address();
          subscribers.accept(
              EventName.SLAVE.wireName,
              "slave %s %s @ %s %s"
                  .formatted(
                      replica,
                      replica.hostAndPort(),
                      master.name(),
                      master.address().hostAndPort()));
          Event later =
              new Event.Switchover(request.requestId(), request.name(), request.to(), rest);
          scheduler.after(ADVANCE_NOTICE_MILLIS, () -> engine.accept(later));
        });
  }
}
