package io.sentinelha.core.command;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Lets command handlers submit requests and events to the engine thread. */
public interface EngineGateway {

  /**
   * Submits a request.
   *
   * @param request builds the event from its request id
   * @param then receives the reply once, on another thread, unless the process ends first
   */
  void submit(LongFunction<Event> request, Consumer<EngineReply> then);

  /** Submits an event that has no reply. */
  void post(Event event);

  /** Like {@link #submit}, but runs {@code withdraw} first if the request is refused. */
  default void order(Runnable withdraw, LongFunction<Event> event, Consumer<EngineReply> then) {
    submit(
        event,
        reply -> {
          if (reply instanceof EngineReply.Refused) {
            withdraw.run();
          }
          then.accept(reply);
        });
  }
}
