package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * What the leader of a switchover tells the proxies, beyond the released {@link ProxyState}.
 *
 * @param resumedHold the hold that now applies only to publishers; otherwise 0
 * @param epoch the config epoch of the master to which the other clients may go
 */
public record ProxyPlan(Optional<Target> target, long resumedHold, long epoch) {
  public static final ProxyPlan NONE = new ProxyPlan(Optional.empty(), 0, 0);

  /** The replica that the switchover of this epoch is expected to promote. */
  public record Target(long epoch, Endpoint address) {}

  /** The state may be from an earlier view than this plan. */
  public boolean admitsWritesIn(ProxyState state) {
    return resumedHold != 0 && resumedHold == state.holdId() && epoch == state.epoch();
  }
}
