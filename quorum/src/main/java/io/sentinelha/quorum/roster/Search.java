package io.sentinelha.quorum.roster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Forms a cluster from discovered nodes: a node that is alone joins an existing cluster, or founds
 * one with the others. Discovery never removes a member.
 */
final class Search {

  /** How long the reply to a probe stays valid. */
  private static final long PRESENT_MILLIS = 15_000;

  /**
   * How long a new node waits for all discovered nodes. A cluster founded by two of three cannot
   * add the third if one of the two fails.
   */
  private static final long TOGETHER_MILLIS = 5_000;

  private final Context ctx;
  private final Council council;
  private final Entering entering;

  Search(Context ctx, Council council, Entering entering) {
    this.ctx = ctx;
    this.council = council;
    this.entering = entering;
  }

  void found(List<NodeName> names) {
    boolean isAlone = ctx.roster().members().size() <= 1;
    if (ctx.away && !ctx.seek.isEmpty() && isAlone && ctx.entry.isEmpty()) {
      // Resume a join that a crash interrupted.
      entering.join(0, ctx.seek.get(ctx.random.nextInt(ctx.seek.size())), false);
      return;
    }
    List<NodeName> all = new ArrayList<>(ctx.away ? List.of() : names);
    all.addAll(ctx.seek);
    ctx.sightings.values().removeIf(s -> ctx.now - s.at() > PRESENT_MILLIS);
    List<NodeName> others =
        all.stream()
            .distinct()
            .filter(name -> !name.equals(ctx.self.name()) && ctx.roster().named(name).isEmpty())
            .toList();
    ctx.sought = others.size();
    others.forEach(name -> ctx.send(name, new Message.Hail()));
    decide();
  }

  void hailed(Member by) {
    boolean isLone = ctx.roster().members().size() <= 1;
    boolean waits = ctx.roster().exists() && ctx.rules.searches(); // Others may join it.
    if (!ctx.away || !isLone || waits) {
      ctx.send(
          by.name(),
          new Message.Present(
              ctx.roster().members().size(), ctx.hearsMajority(), ctx.around.born()));
    }
  }

  void present(Member who, String cluster, Message.Present said) {
    boolean isNews = !ctx.sightings.containsKey(who.name());
    ctx.sightings = new TreeMap<>(ctx.sightings);
    ctx.sightings.put(who.name(), new Sighting(cluster, who.id(), said, ctx.now));
    boolean strange = said.members() > 1 && !cluster.equals(ctx.roster().cluster());
    if (strange && ctx.roster().members().size() > 1 && isNews) {
      ctx.news(
          "+cluster-conflict",
          who.name()
              + " is in another cluster of "
              + said.members()
              + ": to make them one, let the members of one join the other");
    }
    decide();
  }

  private void decide() {
    boolean isAlone = ctx.roster().members().size() <= 1;
    boolean looks = !ctx.seek.isEmpty() || (ctx.rules.searches() && !ctx.away);
    if (ctx.entry.isPresent() || !isAlone || !looks) {
      return;
    }
    Optional<NodeName> best =
        ctx.sightings.entrySet().stream()
            .filter(e -> isWorthJoining(e.getValue()))
            .min(Comparator.comparingInt(e -> -e.getValue().said().members()))
            .map(Map.Entry::getKey);
    if (best.isPresent()) {
      entering.join(0, best.get(), false);
    } else if (!ctx.roster().exists()) {
      found();
    }
  }

  private boolean isWorthJoining(Sighting other) {
    if (!other.said().working() || other.cluster().equals(ctx.roster().cluster())) {
      return false;
    }
    if (!ctx.roster().exists() || other.said().members() > 1) {
      return true;
    }
    long born = ctx.around.born();
    boolean older =
        other.said().born() < born
            || (other.said().born() == born && other.id().compareTo(ctx.self.id()) < 0);
    return older; // Of two single nodes, the younger one joins.
  }

  /**
   * Founds a cluster once enough nodes are ready. The first by name proposes; the others sometimes
   * do, in case it fails.
   */
  private void found() {
    List<NodeName> ready =
        ctx.sightings.entrySet().stream()
            .filter(e -> e.getValue().said().members() == 0)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    boolean waits = ctx.now - ctx.startedAt < TOGETHER_MILLIS;
    int needed = Math.max(ctx.rules.expected(), waits ? ctx.sought + 1 : 0);
    boolean enough = ready.size() + 1 >= needed;
    boolean isFirst = ready.isEmpty() || ctx.self.name().compareTo(ready.get(0)) < 0;
    if (enough && (isFirst || ctx.random.nextInt(4) == 0)) {
      council.found(ready, needed);
    }
  }
}
