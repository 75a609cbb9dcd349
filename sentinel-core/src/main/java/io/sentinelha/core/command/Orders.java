package io.sentinelha.core.command;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Reply;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Lets command handlers submit requests and events to the engine thread. */
public interface Orders {

  /**
   * Submits a request.
   *
   * @param order builds the event from its request id
   * @param then receives the reply once, on another thread, unless the process ends first
   */
  void place(LongFunction<Event> order, Consumer<Reply> then);

  /** Submits an event that has no reply. */
  void tell(Event event);
}
