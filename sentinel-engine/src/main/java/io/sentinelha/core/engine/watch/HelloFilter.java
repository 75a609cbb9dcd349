package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IgnoredHello;
import io.sentinelha.core.engine.IgnoredHello.Reason;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/**
 * Decides whether a hello is about this group. A hello carries only the master's name, which other
 * groups use too, and following another group's master erases every node of this one.
 *
 * <p>The named server is never contacted to find out, since that would send it the group's
 * password.
 */
record HelloFilter(EngineContext ctx, MonitoredMaster master) {

  /**
   * Why a hello must be ignored; empty if it counts.
   *
   * @param since since when the sender's hellos have been ignored; now for the first one
   * @param isDirect whether the hello came from the sender itself, and not through a node
   */
  Optional<Reason> reasonToIgnore(HelloMessage hello, long since, boolean isDirect) {
    boolean isNewer = hello.configEpoch() > master.configEpoch.value();
    if ((!isNewer || !hello.master().isReachable()) && isKnown(hello)) {
      return Optional.empty(); // It changes no address, and the sender must be able to catch up.
    }
    if (!isRelated(hello, since, isDirect)) {
      return Optional.of(Reason.UNRELATED);
    }
    return isNewer && !mayMove(hello) ? Optional.of(Reason.NOT_A_VOTER) : Optional.empty();
  }

  /** Whether the sender belongs to the group already. */
  boolean isKnown(HelloMessage hello) {
    return master.peerState(hello.runId()).isPresent()
        || ctx.electorate.filter(list -> list.counts(hello.runId())).isPresent();
  }

  /** A supervisor that waits for its cluster has an empty list, and depends on the others. */
  private boolean mayMove(HelloMessage hello) {
    return ctx.electorate
        .map(list -> list.voters().isEmpty() || list.counts(hello.runId()))
        .orElse(true);
  }

  /** The named server is one of the group's, the group's servers follow it, or a peer vouches. */
  private boolean isRelated(HelloMessage hello, long since, boolean isDirect) {
    Endpoint named = master.topology.canonicalAddress(hello.master());
    if (master.topology.has(named)) {
      return true;
    }
    if (HostName.isName(ctx.names.placeOf(named).host())) {
      return false; // Not looked up yet.
    }
    boolean isGone = isGoneSince(master.node(), since + ctx.tuning.of(TunablePeriod.INFO_PERIOD));
    if (replicatesFrom(master.node(), named)
        || (isGone && master.replicas().stream().anyMatch(r -> replicatesFrom(r, named)))) {
      return true;
    }
    // A supervisor that has lost its state knows no peer, but its peers still know its address.
    boolean isPeer = isKnown(hello) && mayMove(hello);
    return (isPeer && (isGone || isNamedByMostPeers(hello)))
        || (isDirect && hello.configEpoch() > 0 && (isGone || hasNoGroup()));
  }

  /**
   * Whether this supervisor has only its first configuration, and not enough of a group for a
   * failover. Its master may be one that was replaced, which only its former peers can tell it.
   */
  private boolean hasNoGroup() {
    boolean hasNoReplica =
        master.replicas().isEmpty() && master.node().info().receivedAt() != EngineTime.NEVER;
    return master.configEpoch.value() == 0
        && (hasNoReplica || master.voters() < master.settings().quorum());
  }

  private boolean replicatesFrom(DataNode node, Endpoint master) {
    return node.role.reported == Role.REPLICA
        && node.info()
            .replicatesFrom()
            .map(ctx.names::placeOf)
            .equals(Optional.of(ctx.names.placeOf(master)));
  }

  private boolean isNamedByMostPeers(HelloMessage hello) {
    Endpoint named = ctx.names.placeOf(hello.master());
    long others =
        master.ignoredHellos.values().stream()
            .map(IgnoredHello::hello)
            .filter(other -> !other.runId().equals(hello.runId()))
            .filter(other -> isKnown(other) && mayMove(other))
            .filter(other -> ctx.names.placeOf(other.master()).equals(named))
            .count();
    return 2 * (1 + others) > master.voters() - 1;
  }

  /**
   * Whether a node is unreachable and has not replied since the given time. If it kept serving
   * while the sender named another master, its later failure does not make the sender right.
   */
  private boolean isGoneSince(DataNode node, long moment) {
    boolean isGone = node.isDown() || (!node.link.isOpen() && node.link.silence(ctx.now) > 0);
    return (isGone || !node.address.isReachable()) && node.info().receivedAt() <= moment;
  }
}
