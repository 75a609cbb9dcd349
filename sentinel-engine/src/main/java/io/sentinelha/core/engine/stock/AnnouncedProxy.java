package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.ProxyState.Offer;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.failover.ProxyCoordinator;
import io.sentinelha.core.engine.model.GroupProxies;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerMemories;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;

/**
 * Chooses the proxy that applications get in place of the master, whose own acknowledgment is no
 * guarantee. All supervisors choose the oldest one that offers it, and so agree without a vote.
 */
record AnnouncedProxy(EngineContext ctx, MonitoredMaster master) {

  private static final Comparator<Offer> OLDEST_FIRST =
      Comparator.comparingLong(Offer::startedAt).thenComparing(offer -> offer.address().toString());

  void run() {
    Optional<Endpoint> last = master.stock.memory().proxy();
    Optional<Endpoint> next = Fencing.of(master) == Fencing.REDIS ? choose(last) : Optional.empty();
    if (!next.equals(last)) {
      master.remember(master.stock.memory().withProxy(next));
      master.scheduleSave();
      master.viewChanged();
      Endpoint server = ctx.announced(master.address());
      master.events.publish(
          EventName.ANNOUNCE_PROXY,
          " " + last.orElse(server).hostAndPort() + " " + next.orElse(server).hostAndPort());
    }
  }

  /** Without an offer, the last proxy stays: a dead address loses no write. */
  private Optional<Endpoint> choose(Optional<Endpoint> last) {
    GroupProxies proxies = master.proxies;
    Optional<Endpoint> oldest =
        proxies.registered.keySet().stream()
            .map(proxies.counting::get)
            .filter(Objects::nonNull)
            .flatMap(said -> said.offer().stream())
            .min(OLDEST_FIRST)
            .map(Offer::address)
            .filter(_ -> Fencing.hasStockServers(master));
    if (oldest.isEmpty()) {
      return last.or(
          () -> new PeerMemories(master).all().flatMap(peer -> peer.proxy().stream()).findFirst());
    }
    if (proxies.firstOfferAt == EngineTime.NEVER) {
      proxies.firstOfferAt = ctx.now;
    }
    return last.filter(_ -> !ctx.isDue(proxies.firstOfferAt + ProxyCoordinator.EXPIRY_MILLIS))
        .or(() -> oldest);
  }
}
