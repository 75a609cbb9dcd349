package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Hello;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IgnoredHello;
import io.sentinelha.core.engine.IgnoredHello.Reason;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/**
 * Decides whether a hello is about this group. A hello carries only the master's name, which other
 * groups use too, and following another group's master erases every node of this one.
 *
 * <p>The named server is never contacted to find out, since that would send it the group's
 * password.
 */
final class HelloFilter {

  private HelloFilter() {}

  /**
   * Why a hello must be ignored; empty if it counts.
   *
   * @param since since when the sender's hellos have been ignored; now for the first one
   * @param isDirect whether the hello came from the sender itself, and not through a node
   */
  static Optional<Reason> objection(
      Context ctx, WatchedPrimary primary, Hello hello, long since, boolean isDirect) {
    boolean isNewer = hello.configEpoch() > primary.configEpoch.value();
    if ((!isNewer || !hello.primary().isReachable()) && isKnown(ctx, primary, hello)) {
      return Optional.empty(); // It changes no address, and the sender must be able to catch up.
    }
    if (!isRelated(ctx, primary, hello, since, isDirect)) {
      return Optional.of(Reason.UNRELATED);
    }
    return isNewer && !mayMove(ctx, hello) ? Optional.of(Reason.NOT_A_VOTER) : Optional.empty();
  }

  /** Whether the sender belongs to the group already. */
  static boolean isKnown(Context ctx, WatchedPrimary primary, Hello hello) {
    return primary.peerState(hello.runId()).isPresent()
        || ctx.electorate.filter(list -> list.counts(hello.runId())).isPresent();
  }

  /** A supervisor that waits for its cluster has an empty list, and depends on the others. */
  private static boolean mayMove(Context ctx, Hello hello) {
    return ctx.electorate
        .map(list -> list.voters().isEmpty() || list.counts(hello.runId()))
        .orElse(true);
  }

  private static boolean isRelated(
      Context ctx, WatchedPrimary primary, Hello hello, long since, boolean isDirect) {
    Endpoint named = primary.known(hello.primary());
    if (primary.has(named)) {
      return true;
    }
    if (HostName.isName(ctx.names.place(named).host())) {
      return false; // Not looked up yet.
    }
    if (replicatesFrom(ctx, primary.node(), named)
        || primary.replicas().stream()
            .anyMatch(r -> replicatesFrom(ctx, r, named) && continuesHistory(r, primary.node()))) {
      return true;
    }
    // After a full sync or several failovers, no replication ID links the named server to this
    // group. Then the sender decides, and whether the group's own master is still reachable.
    if (isKnown(ctx, primary, hello) && mayMove(ctx, hello)) {
      long switchoverTakes = ctx.tuning.of(Period.INFO_PERIOD);
      return isNamedByMostPeers(ctx, primary, hello)
          || isGoneSince(ctx, primary.node(), since + switchoverTakes);
    }
    // A supervisor that has lost its state knows no peer, but its peers still know its address.
    return isGoneSince(ctx, primary.node(), since)
        && primary.replicas().stream()
            .allMatch(r -> replicatesFrom(ctx, r, named) || isGoneSince(ctx, r, since))
        && (isDirect || primary.replicas().stream().anyMatch(r -> replicatesFrom(ctx, r, named)));
  }

  private static boolean replicatesFrom(Context ctx, DataNode node, Endpoint master) {
    return node.role().reported() == Role.REPLICA
        && node.info().follows().map(ctx.names::place).equals(Optional.of(ctx.names.place(master)));
  }

  /** A partial resync with a promoted server keeps the old master's ID as the previous one. */
  private static boolean continuesHistory(DataNode replica, DataNode master) {
    Optional<String> stream = master.info().history().map(History::id);
    return replica.info().replicationUp()
        && stream.isPresent()
        && replica.info().history().map(History::previousId).equals(stream);
  }

  private static boolean isNamedByMostPeers(Context ctx, WatchedPrimary primary, Hello hello) {
    Endpoint named = ctx.names.place(hello.primary());
    long others =
        primary.ignoredHellos.values().stream()
            .map(IgnoredHello::hello)
            .filter(other -> !other.runId().equals(hello.runId()))
            .filter(other -> isKnown(ctx, primary, other) && mayMove(ctx, other))
            .filter(other -> ctx.names.place(other.primary()).equals(named))
            .count();
    return 2 * (1 + others) > primary.voters() - 1;
  }

  /**
   * Whether a node is unreachable and has not replied since the given time. If it kept serving
   * while the sender named another master, its later failure does not make the sender right.
   */
  private static boolean isGoneSince(Context ctx, DataNode node, long moment) {
    boolean isGone = node.isDown() || (!node.link.isOpen() && node.link.silence(ctx.now) > 0);
    return (isGone || !node.address.isReachable()) && node.info().receivedAt() <= moment;
  }
}
