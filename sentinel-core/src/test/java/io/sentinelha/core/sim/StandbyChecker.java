package io.sentinelha.core.sim;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.ReceivedLog;
import io.sentinelha.quorum.standby.RoleRecord;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the invariants of a standby. It judges by what has really happened to the servers, which
 * the link can only infer.
 */
public final class StandbyChecker implements SimulationObserver {

  public static final String NOT_PROMOTED = "no supervisor of a standby sends REPLICAOF NO ONE";
  public static final String MAJORITY = "the link is open only while a majority reports standby";
  public static final String NOT_ERASED = "no fault at the source erases the standby";
  public static final String ONE_WRITER =
      "a switchover loses no write, and only one group takes writes";
  public static final String APART = "the groups neither discover nor count each other";
  public static final String RECOVERS =
      "the standby follows again, unless the source has lost data";

  public static final String SHOWN = "a command erases only what the operator was shown";

  private static final long CHECK_MILLIS = 100;

  /** The link learns everything by polling. */
  private static final long POLLING_MILLIS = 5_000;

  private final SimulationRun world;
  private final SimulatedSite source;
  private final SimulatedSite standby;
  private final SimulatedLink link;

  /** The replication IDs that began with a promotion at the source, or with its first start. */
  private final Set<String> ofFailovers = new HashSet<>();

  /** What the head had when it was last linked, and when each write first reached it. */
  private final BitSet held = new BitSet();

  private final Map<Integer, Long> arrivals = new HashMap<>();
  private Dataset heldOf = Dataset.empty("", 0);

  /** The supervisors of the standby that hold its master to be objectively down. */
  private final Set<SimulatedSentinel> sawOutage = new HashSet<>();

  private final Map<Integer, SimulatedDataServer> writers = new HashMap<>();
  private final Set<SimulatedDataServer> failedOver = new HashSet<>();
  private boolean isFollowing;
  private boolean mayPromote;
  private boolean isPromoted;
  private boolean hasWritten;
  private long consentedAt;
  private long uncountedAt;
  private long unguardedAt;
  private long lackedReplicaAt;

  StandbyChecker(SimulatedSite source, SimulatedSite standby, SimulatedLink link) {
    this.world = source.world;
    this.source = source;
    this.standby = standby;
    this.link = link;
    ofFailovers.add(source.servers().get(0).data().stream());
    world.observe(this);
    world.scheduler.in(CHECK_MILLIS, this::check);
  }

  /** The operator has given up the standby's data. */
  void discards() {
    isFollowing = false;
  }

  void follows() {
    isFollowing = true;
    arrivals.clear();
  }

  /** The operator asks for the promotion; or has been told that it will not happen. */
  void mayPromote(boolean isAllowed) {
    mayPromote = isAllowed;
  }

  /**
   * Whether a supervisor has saved that the standby is a primary, so that proxies send it writes.
   */
  boolean isPromoted() {
    return isPromoted;
  }

  /** Whether a master of the promoted group took this write, and was then replaced as down. */
  boolean isLeftToFailover(int write) {
    return failedOver.contains(writers.get(write));
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (!standby.supervisors.contains(who)) {
      return;
    }
    switch (notice.event()) {
      case "+odown" -> sawOutage.add(who);
      case "-odown", "+switch-master" -> sawOutage.remove(who);
      case "+selected-slave" -> {
        if (isPromoted && sawOutage.contains(who)) {
          who.addressOf(standby.name).flatMap(world::server).ifPresent(failedOver::add);
        }
      }
      default -> {}
    }
  }

  private static RoleRecord role(DurableState state) {
    return state.primaries().get(0).role().record();
  }

  private void check() {
    world.scheduler.in(CHECK_MILLIS, this::check);
    long now = world.scheduler.now();
    List<SimulatedLink.Session> open =
        link.sessions.entrySet().stream()
            .filter(entry -> entry.getKey().isLinked())
            .map(Map.Entry::getValue)
            .toList();
    long consenting =
        standby.supervisors.stream()
            .filter(s -> s.isRunning() && role(s.disk()).keepsLinkOpen())
            .count();
    consentedAt = consenting >= 2 || open.isEmpty() ? now : consentedAt;
    require(now - consentedAt < POLLING_MILLIS, MAJORITY, "only " + consenting + " do");
    boolean isCounted = open.stream().anyMatch(session -> hasGuard(session.server()));
    uncountedAt = isCounted ? uncountedAt : now;
    unguardedAt =
        hasGuard(source.master()) && link.isRunning() && consenting >= 2 ? unguardedAt : now;
    require(now - uncountedAt < POLLING_MILLIS, APART, "the link satisfies the source's guard");
    lackedReplicaAt = hasReplica() && link.isRunning() && consenting >= 2 ? lackedReplicaAt : now;
    record(standby.master());
  }

  /** The link can see a state that begins and ends between two checks. */
  @Override
  public void surveyed(SimulatedDataServer server) {
    long now = world.scheduler.now();
    unguardedAt = hasGuard(source.master()) ? unguardedAt : now;
    lackedReplicaAt = hasReplica() ? lackedReplicaAt : now;
  }

  private boolean hasReplica() {
    return source.isHealthy()
        && source.servers().stream().allMatch(s -> s.isRunning() && !world.network.isCut(link, s));
  }

  /** An unguarded master still counts the link among its replicas, and has to fork for it. */
  @Override
  public void linked(SimulatedDataServer server) {
    require(
        !hasGuard(server) || world.scheduler.now() - unguardedAt < POLLING_MILLIS,
        APART,
        "the link uses a guarded master");
    require(
        !server.isMaster() || world.scheduler.now() - lackedReplicaAt < POLLING_MILLIS,
        APART,
        "the link uses the master although a replica is ready");
  }

  private boolean hasGuard(SimulatedDataServer server) {
    return server == source.master()
        && server.isMaster()
        && server.isRunning()
        && !world.network.isCut(link, server)
        && server.guard().isOn()
        && !server.guard().isStopped();
  }

  private void record(SimulatedDataServer head) {
    if (!isFollowing || !head.isLinked() || !link.sessions.containsKey(head)) {
      return;
    }

    if (head.data() != heldOf) {
      heldOf = head.data();
      held.clear();
    }
    BitSet before = (BitSet) held.clone();
    heldOf.mark(held);
    before.xor(held);
    before.stream().forEach(write -> arrivals.putIfAbsent(write, world.scheduler.now()));
  }

  @Override
  public void promoted(SimulatedDataServer node) {
    ofFailovers.add(node.data().stream());
  }

  @Override
  public void replaced(SimulatedDataServer node, Dataset before, Discard why) {
    if (why != Discard.RESYNC || !isFollowing || !link.sessions.containsKey(node)) {
      return;
    }
    BitSet lost = new BitSet();
    before.mark(lost);
    lost.and(held);
    BitSet kept = new BitSet();
    node.data().mark(kept);
    lost.andNot(kept);
    if (lost.isEmpty()) {
      return;
    }
    String what = node + " lost " + lost.cardinality() + " writes";
    require(ofFailovers.contains(node.data().stream()), NOT_ERASED, what + " without a failover");
    require(!node.data().stream().equals(before.stream()), NOT_ERASED, what + " to a lagging copy");
    long span =
        arrivals.getOrDefault(lost.length() - 1, 0L)
            - arrivals.getOrDefault(lost.nextSetBit(0), 0L);
    require(
        span <= ReceivedLog.FAILOVER_LOSS_MILLIS + POLLING_MILLIS,
        NOT_ERASED,
        what + " of " + span + " ms");
  }

  @Override
  public void roleChangeSent(
      SimulatedSentinel who, SimulatedDataServer node, LinkRequest.ChangeRole command) {
    boolean isOfStandby = standby.supervisors.contains(who);
    SimulatedSite own = isOfStandby ? standby : source;
    require(
        own.servers().contains(node)
            && command.master().flatMap(world::server).stream().allMatch(own.servers()::contains),
        APART,
        who + " reconfigures " + node);
    if (isOfStandby && isFollowing && command.master().isEmpty()) {
      // Any leader after this one would find that proposal.
      long accepted =
          standby.supervisors.stream()
              .filter(s -> role(s.disk()).proposed().kind() == GroupRole.Kind.PRIMARY)
              .count();
      require(mayPromote && accepted >= 2, NOT_PROMOTED, who + " promotes " + node);
    }
  }

  @Override
  public void saved(SimulatedSentinel who, DurableState before, DurableState after) {
    if (isFollowing && standby.supervisors.contains(who)) {
      GroupRole chosen = role(after).chosen();
      isPromoted |= chosen.since() > 0 && !chosen.isStandby();
      require(mayPromote || !isPromoted, ONE_WRITER, who + " has saved " + chosen);
    }
  }

  @Override
  public void accepted(int write, SimulatedDataServer by) {
    boolean isOfStandby = standby.servers().contains(by);
    hasWritten |= isOfStandby;
    writers.put(write, by);
    require(isOfStandby || !hasWritten, ONE_WRITER, by + " takes a write after the switchover");
  }

  private void require(boolean holds, String rule, String how) {
    if (!holds) {
      throw new InvariantViolation(world, rule, how);
    }
  }
}
