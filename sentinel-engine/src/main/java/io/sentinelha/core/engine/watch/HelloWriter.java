package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitorLink;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import java.util.Optional;

/**
 * Builds the hellos about one master from the saved state, so that no configuration is announced
 * that a crash could undo.
 */
record HelloWriter(EngineContext ctx, MonitoredMaster master, DurableState.Primary saved) {

  /**
   * Empty until the master is saved, while a changed line holds the group back, and on a non-voter,
   * which peers must not count.
   */
  static Optional<HelloWriter> of(EngineContext ctx, MonitoredMaster master) {
    if (!ctx.isVoter(ctx.myId)) {
      return Optional.empty();
    }
    return ctx.durability
        .savedMaster(master.name)
        .filter(saved -> saved.lineChange().filter(LineChange::holdsGroupBack).isEmpty())
        .map(saved -> new HelloWriter(ctx, master, saved));
  }

  LinkRequest.Hello to(DataNode node) {
    return over(node.link, ctx.announced(saved.address()));
  }

  LinkRequest.Hello to(PeerState peer) {
    return over(peer.peer.link, master.addressFor(peer, saved.address()));
  }

  /** The local address can differ between links. */
  private LinkRequest.Hello over(MonitorLink link, Endpoint named) {
    DurableState.Identity me = ctx.identity;
    String host = me.announceIp().isEmpty() ? link.localHost() : me.announceIp();
    int port = me.announcePort() != 0 ? me.announcePort() : ctx.listenPort;
    Endpoint from = new Endpoint(host, port);
    ctx.ownAddresses.add(from);
    HelloMessage hello =
        new HelloMessage(
            from,
            ctx.myId,
            ctx.durability.saved().currentEpoch().value(),
            saved.name(),
            named,
            saved.configEpoch().value());
    return new LinkRequest.Hello(master.id, hello.format());
  }
}
