package io.sentinelha.quorum.roster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Forms a cluster from discovered nodes: a node that is alone joins an existing cluster, or founds
 * one with the others. Discovery never removes a member.
 */
record ClusterFormation(ClusterContext ctx, PaxosProposer proposer, JoinProtocol join) {

  /** How long the reply to a probe stays valid. */
  private static final long REPLY_VALID_MILLIS = 15_000;

  /**
   * How long a new node waits for all discovered nodes. A cluster founded by two of three cannot
   * add the third if one of the two fails.
   */
  private static final long WAIT_FOR_ALL_MILLIS = 5_000;

  void found(List<NodeName> names) {
    if (ctx.away && !ctx.seek.isEmpty() && ctx.isAlone() && ctx.pendingJoin.isEmpty()) {
      // Resume a join that a crash interrupted.
      join.join(0, ctx.seek.get(ctx.random.nextInt(ctx.seek.size())), false);
      return;
    }
    List<NodeName> all = new ArrayList<>(ctx.away ? List.of() : names);
    all.addAll(ctx.seek);
    ctx.discovered.values().removeIf(s -> ctx.now - s.at() > REPLY_VALID_MILLIS);
    List<NodeName> others =
        all.stream()
            .distinct()
            .filter(name -> !name.equals(ctx.self.name()) && ctx.roster().named(name).isEmpty())
            .toList();
    ctx.discoveredCount = others.size();
    others.forEach(name -> ctx.send(name, new ClusterMessage.Probe()));
    decide();
  }

  void onProbe(ClusterMember by) {
    boolean waits = ctx.roster().exists() && ctx.policy.discovers(); // Others may join it.
    if (!ctx.away || !ctx.isAlone() || waits) {
      ctx.send(
          by.name(),
          new ClusterMessage.ProbeReply(
              ctx.roster().members().size(), ctx.reachesMajority(), ctx.supervisor.startTime()));
    }
  }

  void onProbeReply(ClusterMember who, String cluster, ClusterMessage.ProbeReply reply) {
    boolean isNew = !ctx.discovered.containsKey(who.name());
    ctx.discovered.put(who.name(), new DiscoveredNode(cluster, who.id(), reply, ctx.now));
    boolean isOtherCluster = reply.members() > 1 && !cluster.equals(ctx.roster().cluster());
    if (isOtherCluster && !ctx.isAlone() && isNew) {
      ctx.announce(
          "+cluster-conflict",
          who.name()
              + " is in another cluster of "
              + reply.members()
              + ": to make them one, let the members of one join the other");
    }
    decide();
  }

  private void decide() {
    boolean discovers = !ctx.seek.isEmpty() || (ctx.policy.discovers() && !ctx.away);
    if (ctx.pendingJoin.isPresent() || !ctx.isAlone() || !discovers) {
      return;
    }
    Optional<NodeName> best =
        ctx.discovered.entrySet().stream()
            .filter(e -> isWorthJoining(e.getValue()))
            .min(Comparator.comparingInt(e -> -e.getValue().reply().members()))
            .map(Map.Entry::getKey);
    if (best.isPresent()) {
      join.join(0, best.get(), false);
    } else if (!ctx.roster().exists()) {
      found();
    }
  }

  private boolean isWorthJoining(DiscoveredNode other) {
    if (!other.reply().working() || other.cluster().equals(ctx.roster().cluster())) {
      return false;
    }
    if (!ctx.roster().exists() || other.reply().members() > 1) {
      return true;
    }
    long born = ctx.supervisor.startTime();
    boolean older =
        other.reply().born() < born
            || (other.reply().born() == born && other.id().compareTo(ctx.self.id()) < 0);
    return older; // Of two single nodes, the younger one joins.
  }

  /**
   * Founds a cluster once enough nodes are ready. The first by name proposes; the others sometimes
   * do, in case it fails.
   */
  private void found() {
    List<NodeName> ready =
        ctx.discovered.entrySet().stream()
            .filter(e -> e.getValue().reply().members() == 0)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    boolean waits = ctx.now - ctx.startedAt < WAIT_FOR_ALL_MILLIS;
    int needed = Math.max(ctx.policy.expected(), waits ? ctx.discoveredCount + 1 : 0);
    boolean enough = ready.size() + 1 >= needed;
    boolean isFirst = ready.isEmpty() || ctx.self.name().compareTo(ready.get(0)) < 0;
    if (enough && (isFirst || ctx.random.nextInt(4) == 0)) {
      proposer.bootstrap(ready, needed);
    }
  }
}
