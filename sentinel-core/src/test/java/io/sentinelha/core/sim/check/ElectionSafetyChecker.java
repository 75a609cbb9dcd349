package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks election safety. Each epoch has at most one leader and one promotion. A leader needs a
 * majority and the quorum, and the master must be ODOWN unless the failover is planned. A new
 * configuration may name only the node promoted in its epoch.
 */
public final class ElectionSafetyChecker implements SimulationObserver {

  private record Term(String group, long epoch) {}

  private record Subject(int member, String group) {}

  private record Candidacy(int member, String group, long epoch) {}

  /** A promotion command. It is {@code needless} if the node was already a master. */
  private record PromotionCommand(
      SimulatedSentinel leader, SimulatedDataServer node, long at, boolean needless) {
    /** Whether the node executed it, even if it was demoted again right afterwards. */
    boolean isExecuted() {
      return needless || node.promotedAt() >= at;
    }
  }

  private final SimulationRun world;
  private final EpochDurabilityChecker promises;
  private final int quorum;
  private final Map<Term, SimulatedSentinel> leaders = new HashMap<>();
  private final Map<Term, PromotionCommand> orders = new HashMap<>();

  /** Tracked separately, because a waiting leader may vote again and so change its leader epoch. */
  private final Map<Subject, PromotionCommand> lastOrders = new HashMap<>();

  private final Set<Subject> objectivelyDown = new HashSet<>();

  /** Planned failovers, for which the master need not be down. */
  private final Set<Subject> roleChangeSent = new HashSet<>();

  private final Map<Subject, Endpoint> addresses = new HashMap<>();
  private final Map<Integer, String> lastCandidacy = new HashMap<>();
  private final Set<Candidacy> candidacies = new HashSet<>();
  private final Set<Subject> forced = new HashSet<>();
  private int switches;
  private int attempts;

  public ElectionSafetyChecker(SimulationRun world, EpochDurabilityChecker promises, int quorum) {
    this.world = world;
    this.promises = promises;
    this.quorum = quorum;
  }

  /** The number of epochs with a promotion. */
  public int promotions() {
    return orders.size();
  }

  /** The number of failover attempts and master switches so far. */
  public int failoverActivity() {
    return attempts + switches;
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    switch (notice.event()) {
      case "+odown" -> objectivelyDown.add(subject(who, notice));
      case "-odown" -> objectivelyDown.remove(subject(who, notice));
      case "+switchover", "+affirm-master" -> roleChangeSent.add(subject(who, notice));
      case "-switchover-abort" -> roleChangeSent.remove(subject(who, notice));
      case "+elected-leader" -> elected(who, EventPayloads.group(notice));
      case "+master-affirmed" -> affirmed(who, EventPayloads.group(notice));
      case "+promoted-slave" -> confirmed(who, EventPayloads.group(notice));
      case "+try-failover" -> {
        attempts++;
        lastCandidacy.put(who.index, EventPayloads.group(notice));
      }
      case "+vote-for-leader" -> votedFor(who, notice.details());
      case "+switch-master" -> {
        switches++;
        forced.remove(subject(who, notice));
        objectivelyDown.remove(subject(who, notice));
        roleChangeSent.remove(subject(who, notice));
      }
      default -> {}
    }
  }

  private static Subject subject(SimulatedSentinel who, Notice notice) {
    return new Subject(who.index, EventPayloads.group(notice));
  }

  /** The vote event names no master, so a self-vote is matched with the preceding candidacy. */
  private void votedFor(SimulatedSentinel who, String details) {
    String[] words = details.split(" ");
    String group = lastCandidacy.remove(who.index);
    if (group != null && words[0].equals(who.runId())) {
      require(
          candidacies.add(new Candidacy(who.index, group, Long.parseLong(words[1]))),
          "each candidacy has an epoch of its own",
          () -> who + " starts a second election for " + group + " in epoch " + words[1]);
    }
  }

  private void elected(SimulatedSentinel who, String group) {
    lastOrders.remove(new Subject(who.index, group));
    long epoch = who.persistedState(group).leaderEpoch();
    SimulatedSentinel other = leaders.putIfAbsent(new Term(group, epoch), who);
    require(
        other == null,
        who.equals(other) ? "nobody is elected twice in one epoch" : "one leader for each epoch",
        () -> who + " is elected for " + group + " in epoch " + epoch + " after " + other);
    require(
        isForced(who, group)
            || objectivelyDown.contains(new Subject(who.index, group))
            || roleChangeSent.contains(new Subject(who.index, group)),
        "nobody leads while the primary is not objectively down",
        () -> who + " is elected for " + group);
    requireMandate(who, group, epoch);
  }

  /** An operator sends SENTINEL FAILOVER, which needs no votes and no agreement. */
  public void forces(SimulatedSentinel who, String group) {
    forced.add(new Subject(who.index, group));
  }

  private boolean isForced(SimulatedSentinel who, String group) {
    return forced.contains(new Subject(who.index, group));
  }

  private void requireMandate(SimulatedSentinel who, String group, long epoch) {
    if (isForced(who, group)) {
      return;
    }
    int votes = promises.votesFor(who, group, epoch);
    int voters = who.persistedState(group).voters();
    require(
        votes > voters / 2,
        "a leader has a majority",
        () -> who + " leads with " + votes + " of " + voters + " votes in epoch " + epoch);
    require(
        votes >= quorum,
        "a leader has the quorum",
        () -> who + " leads with " + votes + " votes, quorum " + quorum + ", epoch " + epoch);
  }

  @Override
  public void roleChangeSent(
      SimulatedSentinel who, SimulatedDataServer node, LinkRequest.ChangeRole order) {
    if (order.master().isPresent()) {
      return;
    }
    long epoch = who.persistedState(node.group).leaderEpoch();
    requireMandate(who, node.group, epoch);
    PromotionCommand now = new PromotionCommand(who, node, world.scheduler.now(), node.isMaster());
    PromotionCommand earlier = orders.putIfAbsent(new Term(node.group, epoch), now);
    lastOrders.putIfAbsent(new Subject(who.index, node.group), now);
    require(
        earlier == null || (earlier.leader.equals(who) && earlier.node.equals(node)),
        "one promotion for each epoch",
        () -> who + " promotes " + node + " in epoch " + epoch + " after " + earlier);
  }

  /** A leader confirms the current master, which counts as the epoch's promotion. */
  private void affirmed(SimulatedSentinel who, String group) {
    long epoch = who.persistedState(group).leaderEpoch();
    requireMandate(who, group, epoch);
    SimulatedDataServer node = who.addressOf(group).flatMap(world::server).orElseThrow();
    PromotionCommand earlier =
        orders.putIfAbsent(
            new Term(group, epoch), new PromotionCommand(who, node, world.scheduler.now(), true));
    require(
        earlier == null || (earlier.leader.equals(who) && earlier.node.equals(node)),
        "one promotion for each epoch",
        () -> who + " affirms " + node + " in epoch " + epoch + " after " + earlier);
  }

  private void confirmed(SimulatedSentinel who, String group) {
    PromotionCommand order = lastOrders.get(new Subject(who.index, group));
    require(
        order != null && order.isExecuted(),
        "a promotion is announced when it has happened",
        () -> who + " announces a promotion of " + group + ": " + order);
  }

  @Override
  public void started(SimulatedSentinel who, DurableState loaded) {
    for (DurableState.Primary p : loaded.primaries()) {
      Subject subject = new Subject(who.index, p.name());
      objectivelyDown.remove(subject);
      roleChangeSent.remove(subject);
      addresses.put(subject, p.address());
    }
  }

  @Override
  public void saveRequested(SimulatedSentinel who, DurableState state) {
    for (DurableState.Primary p : state.primaries()) {
      Endpoint before = addresses.put(new Subject(who.index, p.name()), p.address());
      // A peer's request can reach a simulated supervisor before its first start.
      if (Objects.requireNonNullElse(before, who.persistedState(p.name()).address())
          .equals(p.address())) {
        continue;
      }
      PromotionCommand order = orders.get(new Term(p.name(), p.configEpoch().value()));
      require(
          order != null && order.node.address.equals(p.address()) && order.isExecuted(),
          "a configuration names only who was promoted in its epoch",
          () -> who + ": " + p.address() + " in epoch " + p.configEpoch() + ", but " + order);
    }
  }

  private void require(boolean holds, String rule, Supplier<String> how) {
    if (!holds) {
      throw new InvariantViolation(world, rule, how.get());
    }
  }
}
