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
 * Writes hellos about one primary. They say what is on disk, not what is merely known: a
 * configuration that a crash could take back is not told to anybody.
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

  /** Empty until the primary itself is on disk, and for one that has no vote: it is not counted. */
  static Optional<HelloWriter> of(Context ctx, WatchedPrimary primary) {
    if (!ctx.isVoter(ctx.myId)) {
      return Optional.empty();
    }
    return ctx.durability
        .savedPrimary(primary.name)
        .map(saved -> new HelloWriter(ctx, primary.id, saved));
  }

  /** A hello for the other end of a link: behind each one our own address may be another. */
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
