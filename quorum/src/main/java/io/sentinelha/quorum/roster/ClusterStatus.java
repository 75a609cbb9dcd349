package io.sentinelha.quorum.roster;

import java.util.List;
import java.util.Optional;

/**
 * A snapshot of the cluster as one node sees it.
 *
 * @param hasMajority whether a majority of the members is reachable
 * @param away whether this node has left its cluster, and discovery is disabled
 * @param joining the node that it has asked to join
 */
public record ClusterStatus(
    ClusterMember self,
    Roster roster,
    boolean hasMajority,
    boolean away,
    Optional<NodeName> joining,
    List<Row> members) {

  /**
   * The status of one member.
   *
   * @param silentMillis how long it has been down; 0 if it is running
   * @param version of its roster; 0 if unknown
   */
  public record Row(ClusterMember member, boolean isRunning, long silentMillis, long version) {}

  /** The token that an operator must enter to continue without a majority. */
  public static String token(Roster roster) {
    return Integer.toHexString((roster.cluster() + roster.version()).hashCode());
  }

  static ClusterStatus of(ClusterContext ctx) {
    List<Row> rows =
        ctx.roster().members().stream()
            .map(member -> {
              if (member.id().equals(ctx.self.id())) {
                return new Row(member, true, 0, ctx.roster().version());
              }
              MemberHealth other = ctx.healthOf(member.id());
              boolean isReachable = !other.isDown() && other.beat().isPresent();
              return new Row(member, isReachable, other.silence(ctx.now), other.version());
            })
            .toList();
    boolean hasMajority =
        ctx.roster().exists()
            && rows.stream().filter(Row::isRunning).count() >= ctx.roster().majority();
    return new ClusterStatus(
        ctx.self,
        ctx.roster(),
        hasMajority,
        ctx.away,
        ctx.pendingJoin.map(PendingJoin::target),
        rows);
  }
}
