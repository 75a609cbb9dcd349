package io.sentinelha.quorum.roster;

import java.util.List;
import java.util.Optional;

/**
 * A snapshot of the cluster as one node sees it.
 *
 * @param working whether a majority of the members is reachable
 * @param away whether this node has left its cluster, and discovery is disabled
 * @param joining the node that it has asked to join
 */
public record ClusterStatus(
    Member self,
    Roster roster,
    boolean working,
    boolean away,
    Optional<NodeName> joining,
    List<Row> members) {

  /**
   * The status of one member.
   *
   * @param silentMillis how long it has been down; 0 if it is running
   * @param version of its roster; 0 if unknown
   */
  public record Row(Member member, boolean isRunning, long silentMillis, long version) {}

  /** The token that an operator must enter to continue without a majority. */
  public static String token(Roster roster) {
    return Integer.toHexString((roster.cluster() + roster.version()).hashCode());
  }

  static ClusterStatus of(Context ctx) {
    List<Row> rows =
        ctx.roster().members().stream()
            .map(
                member -> {
                  if (member.id().equals(ctx.self.id())) {
                    return new Row(member, true, 0, ctx.roster().version());
                  }
                  Neighbour other = ctx.neighbour(member.id());
                  long version = other.beat().map(Message.Beat::version).orElse(0L);
                  boolean isHeard = !other.isDown() && other.beat().isPresent();
                  return new Row(member, isHeard, other.silence(ctx.now), version);
                })
            .toList();
    boolean working =
        ctx.roster().exists()
            && rows.stream().filter(Row::isRunning).count() >= ctx.roster().majority();
    return new ClusterStatus(
        ctx.self, ctx.roster(), working, ctx.away, ctx.entry.map(Entry::target), rows);
  }
}
