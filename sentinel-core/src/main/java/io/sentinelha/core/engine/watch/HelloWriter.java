package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Hello;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.Link;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/**
 * Builds the hellos about one master from the saved state, so that no configuration is announced
 * that a crash could undo.
 */
final class HelloWriter {

  private final Context ctx;
  private final long primaryId;
  private final DurableState.Primary saved;

  private HelloWriter(Context ctx, long primaryId, DurableState.Primary saved) {
    this.ctx = ctx;
    this.primaryId = primaryId;
    this.saved = saved;
  }

  /** Empty until the master is saved, and on a non-voter, which peers must not count. */
  static Optional<HelloWriter> of(Context ctx, WatchedPrimary primary) {
    if (!ctx.isVoter(ctx.myId)) {
      return Optional.empty();
    }
    return ctx.durability
        .savedPrimary(primary.name)
        .map(saved -> new HelloWriter(ctx, primary.id, saved));
  }

  /** The hello for one link; the local address can differ between links. */
  Request.Hello to(Link link) {
    DurableState.Identity me = ctx.identity;
    String host = me.announceIp().isEmpty() ? link.localHost() : me.announceIp();
    int port = me.announcePort() != 0 ? me.announcePort() : ctx.listenPort;
    Endpoint from = new Endpoint(host, port);
    ctx.ownAddresses.add(from);
    Hello hello =
        new Hello(
            from,
            ctx.myId,
            ctx.durability.saved().currentEpoch().value(),
            saved.name(),
            ctx.spoken(saved.address()),
            saved.configEpoch().value());
    return new Request.Hello(primaryId, hello.format());
  }
}
