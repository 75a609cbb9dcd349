package io.sentinelha.quorum.roster;

import java.util.List;
import java.util.Optional;

/**
 * The cluster as one node sees it.
 *
 * @param working whether a majority of the members is heard
 * @param away whether this node has left and waits for an order
 * @param joining the node that it asked to be let in
 */
public record ClusterStatus(
    Member self,
    Roster roster,
    boolean working,
    boolean away,
    Optional<NodeName> joining,
    List<Row> members) {

  /**
   * One member.
   *
   * @param silentMillis since when it is down; 0 when it runs
   * @param version the list that it has; 0 when that is not known
   */
  public record Row(Member member, boolean isRunning, long silentMillis, long version) {}

  /** What must be typed to go on without a majority; another one for each list. */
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
