package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.context.EngineTime;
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

  GroupProxies() {}
}
