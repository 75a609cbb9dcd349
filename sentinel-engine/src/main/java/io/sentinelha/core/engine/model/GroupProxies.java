package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.ProxyProgress;
import io.sentinelha.core.engine.ProxyState;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A group's proxies. Nothing here is saved: each proxy registers again every second. */
public final class GroupProxies {

  /** By the proxy's id. */
  public final Map<String, ProxyState.Registration> registered = new LinkedHashMap<>();

  public Optional<ProxyHold> hold = Optional.empty();

  /** An operator's hold of the proxies lasts until then. */
  public long heldUntil = EngineTime.NEVER;

  /** By the proxy's id. Only a proxy that has had many subscribers reports its progress. */
  public final Map<String, Advance> progress = new LinkedHashMap<>();

  /** By the proxy's id. A proxy without an entry may count any replica. */
  public final Map<String, Counting> counting = new LinkedHashMap<>();

  /** The replica on which the proxies subscribe ahead of a switchover. */
  public Optional<ProxyState.Target> target = Optional.empty();

  /** When the proxies were told the target. */
  public long targetSince = EngineTime.NEVER;

  /** The id of the hold once it applies only to publishers; otherwise 0. */
  public long resumedHold;

  /** When this supervisor got its first offer. The other proxies may have yet to connect. */
  public long firstOfferAt = EngineTime.NEVER;

  /** A proxy's latest progress, and when its steps last changed. */
  public record Advance(ProxyProgress progress, long at) {}

  /** A proxy's latest word on whether it counts only members, its offer, and when they arrived. */
  public record Counting(Optional<String> whyNot, Optional<ProxyState.Offer> offer, long at) {}

  GroupProxies() {}

  /**
   * Why a registered proxy may count a replica that is no member of the replica set; empty if none
   * does. A proxy that this supervisor has not heard from for a few seconds is not registered.
   */
  public Optional<String> whyNotAllCountMembers() {
    for (ProxyState.Registration proxy : registered.values()) {
      Counting said = counting.get(proxy.status().id());
      Optional<String> why =
          said == null ? Optional.of("it has not said which replicas it counts") : said.whyNot;
      if (why.isPresent()) {
        return Optional.of(
            "the proxy " + proxy.status().address() + " counts every replica: " + why.get());
      }
    }
    return Optional.empty();
  }
}
