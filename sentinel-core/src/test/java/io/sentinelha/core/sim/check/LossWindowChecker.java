package io.sentinelha.core.sim.check;

import static java.util.Objects.requireNonNull;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Checks that no node is told to discard data for a node with less of the same history, except
 * within the loss window. The window follows from what the leader knew when it selected the new
 * master; the discarded writes are read from the nodes' actual data.
 *
 * <p>Counted back from the leader's last contact with the master, the promoted replica may lack:
 *
 * <ul>
 *   <li>nothing, if it was empty though the master had keys;
 *   <li>nothing that the master has, if it was in a full sync before the deadline;
 *   <li>{@code priority-max-lag} plus one INFO period, if it was preferred to an eligible replica
 *       that had more;
 *   <li>ten times {@code down-after-milliseconds} plus {@code repl-timeout}, if it had lost its
 *       link. If a guarded master refuses writes, this counts from {@code min-replicas-max-lag}
 *       before its last write.
 * </ul>
 *
 * <p>The last two bounds apply within one replication ID, and not to a replica that restarted and
 * has not been linked since, or to a leader whose clock was set back. The last does not apply to a
 * replica that hung or was reconfigured.
 */
public final class LossWindowChecker implements SimulationObserver {

  public static final String RULE = "no data is discarded for less, except within the loss window";

  /**
   * Marks a loss that takes two faults, the replica's and the master's, so no promise covers it.
   */
  public static final String AFTER_EMPTY_PROMOTION = "an empty replica was promoted, and ";

  /** INFO counts whole seconds, servers act once a second, and clocks drift. */
  private static final long SLACK_MILLIS = 3_000;

  private static final long DOWN_AFTER_PERIODS = 10;

  private final SimulationRun world;
  private final Map<Integer, Long> acceptedAt = new HashMap<>();
  private final Map<SimulatedDataServer, Long> lastWriteAt = new HashMap<>();

  /** By selected replica and other node: the writes outside the window that only the other had. */
  private final Map<SimulatedDataServer, Map<SimulatedDataServer, BitSet>> protectedWrites =
      new HashMap<>();

  /** By selected replica: the process of each supervisor that had the facts at that selection. */
  private final Map<SimulatedDataServer, Map<SimulatedSentinel, Integer>> informed =
      new HashMap<>();

  private final Map<SimulatedDataServer, Boolean> wasSelectedEmpty = new HashMap<>();

  public LossWindowChecker(SimulationRun world) {
    this.world = world;
  }

  @Override
  public void accepted(int write, SimulatedDataServer by) {
    acceptedAt.put(write, world.scheduler.now());
    lastWriteAt.put(by, world.scheduler.now());
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (!notice.event().equals("+selected-slave") || !(who instanceof SimulatedSupervisor leader)) {
      return;
    }
    PrimaryView group = leader.master(EventPayloads.group(notice));
    if (group.settings().isLossless()) {
      return; // The write ledger allows no loss at all there.
    }
    SimulatedDataServer chosen = world.server(EventPayloads.node(notice)).orElseThrow();
    Selection selection = new Selection(leader, group, chosen);
    Map<SimulatedDataServer, BitSet> byNode = new HashMap<>();
    for (SimulatedDataServer other : world.dataOf(chosen.group)) {
      BitSet writes = onlyOn(other, chosen);
      long windowStart = selection.windowStart(other);
      writes.stream()
          .filter(w -> requireNonNull(acceptedAt.get(w)) >= windowStart)
          .boxed()
          .toList()
          .forEach(writes::clear);
      byNode.put(other, writes);
    }
    protectedWrites.put(chosen, byNode);
    wasSelectedEmpty.put(chosen, selection.isWronglyEmpty());
    informed.put(
        chosen,
        world.members().stream()
            .filter(member -> !selection.isWronglyEmpty() || hasSeenEmpty(member, chosen))
            .collect(Collectors.toMap(member -> member, SimulatedSentinel::incarnation)));
  }

  @Override
  public void roleChangeSent(
      SimulatedSentinel who, SimulatedDataServer node, LinkRequest.ChangeRole order) {
    Optional<SimulatedDataServer> master = order.master().flatMap(world::server);
    // Only a supervisor that saw an empty replica take over can know that for good.
    if (master.isEmpty()
        || !master.get().isMaster()
        || who.incarnation()
            != informed.getOrDefault(master.get(), Map.of()).getOrDefault(who, -1)) {
      return;
    }
    if (node.follows().equals(order.master())) {
      return; // The command changes nothing: an operator or an earlier one has decided that.
    }
    BitSet lost = onlyOn(node, master.get());
    lost.and(protectedFrom(master.get(), node));
    if (!lost.isEmpty()) {
      throw new InvariantViolation(
          world,
          RULE,
          (wasSelectedEmpty.getOrDefault(master.get(), false) ? AFTER_EMPTY_PROMOTION : "")
              + who
              + " tells "
              + node
              + " to drop "
              + lost.cardinality()
              + " writes, the first accepted at "
              + acceptedAt.get(lost.nextSetBit(0))
              + " ms: "
              + master.get().describe());
    }
  }

  /** The writes of a node that its sync from this master must not discard. */
  BitSet protectedFrom(SimulatedDataServer master, SimulatedDataServer node) {
    return protectedWrites.getOrDefault(master, Map.of()).getOrDefault(node, new BitSet());
  }

  private static boolean hasSeenEmpty(SimulatedSentinel member, SimulatedDataServer node) {
    return member.isRunning()
        && member instanceof SimulatedSupervisor supervisor
        && supervisor
            .lastInfoOf(node)
            .filter(info -> info.keys().equals(OptionalLong.of(0)))
            .isPresent();
  }

  private static BitSet onlyOn(SimulatedDataServer node, SimulatedDataServer other) {
    BitSet writes = new BitSet();
    BitSet others = new BitSet();
    node.data().mark(writes);
    other.data().mark(others);
    writes.andNot(others);
    return writes;
  }

  /** A leader's choice of replica, evaluated when it is made. */
  private final class Selection {
    private final SimulatedSupervisor leader;
    private final PrimaryView group;
    private final PrimarySettings settings;
    private final SimulatedDataServer chosen;
    private final SimulatedDataServer master;
    private final NodeInfo report;

    Selection(SimulatedSupervisor leader, PrimaryView group, SimulatedDataServer chosen) {
      this.leader = leader;
      this.group = group;
      this.settings = group.settings();
      this.chosen = chosen;
      this.master = world.server(group.node().address()).orElseThrow();
      this.report = leader.lastInfoOf(chosen).orElseThrow();
    }

    /** The earliest time from which writes held only by the other node may be lost. */
    long windowStart(SimulatedDataServer other) {
      if (isWronglyEmpty() || (other == master && isAheadOfItsFullSync())) {
        return Long.MAX_VALUE;
      }
      if (!isLinkedReplica(chosen) || !hasMastersStream(other) || leader.wasClockSetBack()) {
        return Long.MIN_VALUE; // Other histories and stale restarts have their own checker.
      }
      long lastContact =
          world.scheduler.now()
              - age(group.node().link().lastValidReply())
              - age(view(chosen).infoAt())
              - SLACK_MILLIS;
      long start = Long.MIN_VALUE;
      // After a pause or a role change, the link's downtime does not bound the age of its data.
      if (!chosen.wasPaused() && !chosen.wasReconfigured() && !isLinkLimitOverridden()) {
        start =
            Math.min(lastContact, lastContactWithReplicas())
                - DOWN_AFTER_PERIODS * settings.downAfterMillis()
                - world.replicationTimeout();
      }
      if (other != master && wasBetterCandidate(other)) {
        long infoPeriod =
            requireNonNull(leader.view().periods().get(TunablePeriod.INFO_PERIOD.wireName()));
        start = Math.max(start, lastContact - settings.priorityMaxLagMillis() - infoPeriod);
      }
      return start;
    }

    /**
     * A master that refuses writes last heard from a replica one guard lag before its last write.
     */
    private long lastContactWithReplicas() {
      long lag = 1_000L * settings.enforcedGuard().maxLagSeconds();
      return group.guardUnsatisfied()
          ? lastWriteAt.getOrDefault(master, 0L) - lag - SLACK_MILLIS
          : Long.MAX_VALUE;
    }

    /** SENTINEL FAILOVER ends an outage even with a replica that lost its master long ago. */
    private boolean isLinkLimitOverridden() {
      return group.forced()
          && group
              .eligibilityOf(view(chosen))
              .exclusion()
              .filter(why -> why.startsWith("disconnected from its master"))
              .isPresent();
    }

    private boolean isWronglyEmpty() {
      return report.keys().equals(OptionalLong.of(0))
          && report.role().equals(Optional.of(Role.REPLICA))
          && (chosen.isFlushed() || report.linkDownSeconds() < 0)
          && leader.lastInfoOf(master).filter(m -> m.keys().orElse(0) > 0).isPresent();
    }

    /** Whether the master, which may still come back, has what the chosen one was copying. */
    private boolean isAheadOfItsFullSync() {
      NodeView node = group.node();
      boolean isOverridden = group.forced() && (node.isDown() || !node.link().connected());
      long downFor =
          node.isDown() ? age(Math.min(node.downSince(), node.link().lastValidReply())) : -1;
      return group.eligibilityOf(view(chosen)).inFullSync()
          && !master.hasEverLostData()
          && !isOverridden
          && downFor < settings.maxFailoverDelayMillis();
    }

    private boolean wasBetterCandidate(SimulatedDataServer other) {
      return group.replicas().stream().anyMatch(r -> r.address().equals(other.address))
          && group.eligibilityOf(view(other)).exclusion().isEmpty()
          && !other.wasRestarted()
          && isLinkedReplica(other)
          && view(other).offset() > view(chosen).offset();
    }

    private boolean isLinkedReplica(SimulatedDataServer node) {
      return hasMastersStream(node)
          && leader
              .lastInfoOf(node)
              .filter(r -> r.primary().equals(Optional.of(master.address)))
              .filter(r -> r.linkDownSeconds() >= 0)
              .isPresent();
    }

    /** Whether the node has the master's replication ID, both in its last INFO and in fact. */
    private boolean hasMastersStream(SimulatedDataServer node) {
      Optional<String> actual = Optional.of(node.data().stream());
      return reportedStream(master).equals(actual) && reportedStream(node).equals(actual);
    }

    private Optional<String> reportedStream(SimulatedDataServer node) {
      return leader.lastInfoOf(node).flatMap(NodeInfo::history).map(History::id);
    }

    private NodeView view(SimulatedDataServer replica) {
      return group.replicas().stream()
          .filter(r -> r.address().equals(replica.address))
          .findFirst()
          .orElseThrow();
    }

    private long age(long moment) {
      return Math.max(0, leader.localNow() - moment);
    }
  }
}
