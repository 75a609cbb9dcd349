package io.sentinelha.core.forecast;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import java.util.Optional;

/** A simulated data node or peer that answers the engine during a dry run. */
interface SimulatedParty {

  /** Whether it accepts connections and replies. */
  boolean isAlive();

  /** The reply to a request; empty if it sends none. */
  default Optional<Event> answer(Effect.Send send, long now) {
    if (!isAlive()) {
      return Optional.empty();
    }
    if (send.request() instanceof LinkRequest.Ping) {
      return Optional.of(new Event.PingAnswered(send.link(), send.attempt(), Event.PingReply.PONG));
    }
    if (send.request() instanceof LinkRequest.Hello hello) {
      return Optional.of(
          new Event.HelloAnswered(send.link(), send.attempt(), hello.masterId(), true));
    }
    return execute(send, now);
  }

  /** The reply of a live party to a request other than a ping or a hello. */
  Optional<Event> execute(Effect.Send send, long now);
}
