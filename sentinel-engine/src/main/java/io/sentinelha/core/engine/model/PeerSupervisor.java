package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Effect.Audience;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.TimerQueue.Schedulable;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Another supervisor. One link serves all masters that both monitor; the state for each master is
 * kept by that master.
 */
public final class PeerSupervisor extends Schedulable {

  public final String runId;
  public final Endpoint address;
  public final MonitorLink link;
  private final EngineContext ctx;

  /** Whether it runs Sentinel HA; otherwise it follows Redis Sentinel's rules. */
  public boolean isSentinelHa;

  /** Whether it has answered INFO without naming Sentinel HA. */
  public boolean isRedisSentinel;

  /** Whether it reports no member list, and so votes for any candidate. */
  public boolean hasNoMemberList;

  /** Whether it reports that it cannot vote, because of tilt mode or a failing disk. */
  public boolean abstains;

  /** The zone in its last INFO; empty if there was none. */
  public String zone = "";

  private boolean infoRequested;
  private long infoRequestedAt = EngineTime.NEVER;

  /** The ids of the masters that the peer monitors. */
  final Set<Long> masterIds = new LinkedHashSet<>();

  PeerSupervisor(EngineContext ctx, String runId, Endpoint address) {
    this.ctx = ctx;
    this.runId = runId;
    this.address = address;
    this.link = new MonitorLink(ctx, Audience.PEER);
  }

  /** How many masters share the link. */
  public int references() {
    return masterIds.size();
  }

  public void connectionRenewed() {
    infoRequested = false;
  }

  /** Sends INFO once per connection, and periodically to Sentinel HA peers, which may abstain. */
  public void pollInfo() {
    long infoPeriod = ctx.tuning.of(TunablePeriod.INFO_PERIOD);
    boolean isRefreshDue = isSentinelHa && ctx.isDue(infoRequestedAt + infoPeriod);
    if ((!infoRequested || isRefreshDue) && link.canSend(references())) {
      infoRequested = true;
      infoRequestedAt = ctx.now;
      link.send(new LinkRequest.Info(), Map.of());
    }
  }
}
