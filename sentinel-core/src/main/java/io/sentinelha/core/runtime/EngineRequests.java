package io.sentinelha.core.runtime;

import io.sentinelha.core.command.EngineGateway;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Carries commands to the engine or the cluster, and each reply back to its caller. */
final class EngineRequests implements EngineGateway {

  private final Supplier<EngineLoop> loop;
  private final Supplier<Optional<ClusterWideCommands>> clusterWide;
  private final Consumer<Event.Switchover> switchovers;
  private final Map<Long, Consumer<EngineReply>> pending = new ConcurrentHashMap<>();
  private final AtomicLong lastRequest = new AtomicLong();

  /** It takes suppliers because the commands are built before the engine. */
  EngineRequests(
      Supplier<EngineLoop> loop,
      Supplier<Optional<ClusterWideCommands>> clusterWide,
      Consumer<Event.Switchover> switchovers) {
    this.loop = loop;
    this.clusterWide = clusterWide;
    this.switchovers = switchovers;
  }

  @Override
  public void submit(LongFunction<Event> request, Consumer<EngineReply> then) {
    Optional<ClusterWideCommands> cluster = clusterWide.get();
    if (cluster.isPresent() && ClusterWideCommands.isClusterWide(request.apply(0))) {
      // Decide on the engine thread, which knows the currently monitored masters.
      loop.get()
          .execute(() -> {
            if (!cluster.get().propose(request.apply(0), then)) {
              toEngine(request, then);
            }
          });
    } else {
      toEngine(request, then);
    }
  }

  @Override
  public void post(Event event) {
    loop.get().post(event);
  }

  /** Submits a request to this supervisor's engine, even if it concerns the whole cluster. */
  void toEngine(LongFunction<Event> request, Consumer<EngineReply> then) {
    long id = lastRequest.incrementAndGet();
    pending.put(id, then);
    Event event = request.apply(id);
    if (event instanceof Event.Switchover switchover) {
      switchovers.accept(switchover);
    } else {
      post(event);
    }
  }

  void answer(Effect.Answer answer) {
    Consumer<EngineReply> then = pending.remove(answer.requestId());
    if (then != null) {
      then.accept(answer.reply());
    }
  }
}
