package io.sentinelha.core.sim.cluster;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A Redis Sentinel as a voter alongside cluster members. It votes for any candidate, once per
 * epoch, and counts every supervisor that it has ever seen toward the majority.
 *
 * @see "Redis: sentinelVoteLeader, sentinelGetLeader"
 */
final class RedisSentinelVoter {

  final String id;
  final String cluster;
  final Set<String> known = new TreeSet<>();
  private final MembershipSimulation world;
  private Epoch epoch = Epoch.ZERO;
  private Epoch voted = Epoch.ZERO;
  private final Set<String> votes = new HashSet<>();

  RedisSentinelVoter(MembershipSimulation world, String id, String cluster) {
    this.world = world;
    this.id = id;
    this.cluster = cluster;
  }

  /** Learns of a member from its hello message. */
  void onHello(Node member) {
    if (member.roster().cluster().equals(cluster)) {
      known.add(member.self.id());
    }
  }

  /** SENTINEL RESET: forgets all supervisors until they send hello messages again. */
  void reset() {
    known.clear();
  }

  boolean votes(Epoch asked) {
    boolean votes = asked.isAfter(voted) && !epoch.isAfter(asked);
    if (votes) {
      voted = asked;
    }
    epoch = epoch.max(asked);
    return votes;
  }

  void startElection() {
    Epoch next = epoch.next();
    epoch = next;
    voted = next;
    votes.clear();
    votes.add(id);
    for (String other : known) {
      Optional.ofNullable(world.nodes.get(other))
          .ifPresent(node -> world.deliver(id, node.toString(), () -> ask(node, next)));
    }
  }

  private void ask(Node node, Epoch asked) {
    if (node.votesFor(this, asked)) {
      world.deliver(
          node.toString(),
          id,
          () -> {
            if (voted.equals(asked)) {
              votes.add(node.self.id());
              if (votes.size() >= Ballot.majority(known.size() + 1)) {
                world.elected(id, cluster, asked);
              }
            }
          });
    }
  }

  @Override
  public String toString() {
    return id;
  }
}
