package io.sentinelha.core.sim.check;

import static java.util.Objects.requireNonNull;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.Dataset;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks that no step erases acknowledged writes that a server still had. A step is a full sync
 * that takes a write from the last live server that has it, or an eviction by a promoted replica
 * whose limit is below the data that it took over, unless its master evicted too. The checker reads
 * the servers' data, the processes and the network, and none of the engine's state.
 *
 * <p>A step may erase writes on an operator's word, and it may erase a replaced master's last
 * writes. A write is not one of the last if:
 *
 * <ul>
 *   <li>a better copy had it a second before the leader chose. That is a working master, or a
 *       replica whose priority is not 0, which the leader had reached for 3 s, and which had all of
 *       the chosen replica's writes, and a replication offset to show it;
 *   <li>its master went on accepting writes for {@link Bounds#lastWritesMillis}, in reach of a
 *       majority of the supervisors; or
 *   <li>its master should have refused it, according to {@link SplitBrainBound}.
 * </ul>
 *
 * <p>Two further losses are excused, because no supervisor can prevent them:
 *
 * <ul>
 *   <li>A server loads an append-only file that lacks writes, and is or becomes the master. Such a
 *       file has no offset, so INFO does not show the gap.
 *   <li>A replica copies its master unasked after that master has lost data, and the supervisors
 *       have no chance to step in. They need a majority that is not in tilt and reaches both nodes
 *       throughout, a replica that they may promote, and a master that delays full syncs, or that
 *       they may configure to, which an explicit {@code write-safety none} rules out.
 * </ul>
 */
public final class ErasureChecker implements SimulationObserver {

  public static final String RULE = "no step erases acknowledged writes, except the last ones";

  private static final long SAMPLE_MILLIS = 200;

  /** The time in which a supervisor connects to a node and reads its INFO. */
  private static final long CONNECT_MILLIS = 3_000;

  /** The age of the data that a leader must take into account. */
  private static final long INFO_AGE_MILLIS = 1_000;

  /** The time in which a supervisor notices that a server has restarted. */
  private static final long NOTICE_MILLIS = 1_500;

  /**
   * What a group's configuration promises.
   *
   * @param isLevelNone whether {@code write-safety none} is explicit, which allows any split brain
   */
  public record Bounds(PrimarySettings settings, long infoPeriodMillis, boolean isLevelNone) {

    /** A replica is silent after 3 s, and behind after 5 s more, as measured between two INFOs. */
    long lastWritesMillis() {
      return 8_000 + 2 * infoPeriodMillis;
    }
  }

  /** A server's data at one moment. A data set only grows, so the offset is enough. */
  private record Sample(Dataset data, long offset) {}

  /** What has happened to one server. */
  private static final class NodeHistory {
    final Deque<Sample> samples = new ArrayDeque<>();

    /** What it has lost with an append-only file since its last full sync. */
    final BitSet missingFromFile = new BitSet();

    /** What better copies had when a leader last chose this server. */
    BitSet passedOver = new BitSet();

    /** The process that last completed a full sync, and so has a position. */
    int syncedIncarnation;

    /** It has restarted as a master from an older snapshot, so no offset shows what it has. */
    boolean hasForkedFromOldFile;

    long keysAtTakeover;
    long acceptedAt = Long.MIN_VALUE;
    long replacedAt = Long.MIN_VALUE;
    long orderedAt = Long.MIN_VALUE;
    long repointedAt = Long.MIN_VALUE;
    boolean isRepointedByOperator;
  }

  private final SimulationRun world;
  private final Bounds bounds;
  private final Consumer<InvariantViolation> report;
  private final Reachability reachability;
  private final SplitBrainBound splitBrain;
  private final Map<String, MasterSuccession> successions = new HashMap<>();
  private final Map<String, Long> configEpochs = new HashMap<>();
  private final Map<String, Long> watchedSince = new HashMap<>();
  private final Map<SimulatedDataServer, NodeHistory> histories = new HashMap<>();

  /** By supervisor: when its last tilt ended, or {@link Reachability#NEVER} during one. */
  private final Map<SimulatedSentinel, Long> tiltEnds = new HashMap<>();

  private final BitSet acknowledged = new BitSet();

  /** Create it after all hosts. */
  public ErasureChecker(SimulationRun world, Bounds bounds, Consumer<InvariantViolation> report) {
    this.world = world;
    this.bounds = bounds;
    this.report = report;
    this.reachability = new Reachability(world);
    this.splitBrain = new SplitBrainBound(world, reachability, bounds);
    world.servers().forEach(node -> histories.put(node, new NodeHistory()));
    for (String group : world.groups()) {
      SimulatedDataServer first = world.dataOf(group).getFirst();
      successions.put(group, new MasterSuccession(first));
    }
    sample();
  }

  /** The acknowledged writes that only this node has, and that its sync must not erase. */
  public BitSet protectedWrites(SimulatedDataServer node, SimulatedDataServer master) {
    BitSet writes = acknowledgedOnlyIn(node.data(), master);
    successionOf(node).retainProtected(writes);
    return writes;
  }

  /** The acknowledged writes of a data set that this server lacks. */
  BitSet acknowledgedOnlyIn(Dataset data, SimulatedDataServer other) {
    BitSet writes = data.writeIds();
    writes.and(acknowledged);
    writes.andNot(other.data().writeIds());
    return writes;
  }

  // Time.

  private void sample() {
    world.scheduler.in(SAMPLE_MILLIS, this::sample);
    reachability.sample();
    splitBrain.sample();
    for (SimulatedDataServer node : world.servers()) {
      Deque<Sample> samples = historyOf(node).samples;
      samples.addLast(new Sample(node.data(), node.data().offset()));
      if (samples.size() > INFO_AGE_MILLIS / SAMPLE_MILLIS + 1) {
        samples.removeFirst();
      }
      checkAdoption(node);
    }
    successions.forEach((group, succession) -> {
      if (isWatched(succession.master())) {
        watchedSince.putIfAbsent(group, world.scheduler.now());
      } else {
        watchedSince.remove(group);
      }
    });
  }

  /** A failover that was given up, or a changed monitor line, promotes no server. */
  private void checkAdoption(SimulatedDataServer node) {
    SimulatedDataServer former = successionOf(node).master();
    if (node.isMaster() && !(former.isAlive() && former.isMaster()) && isWatched(node)) {
      takeOver(node);
    }
  }

  /** Whether a majority of the supervisors names this master, and reaches it. */
  private boolean isWatched(SimulatedDataServer master) {
    int watchers = 0;
    for (SimulatedSentinel member : world.members()) {
      if (reachability.hasReachedFor(member, master, SAMPLE_MILLIS)
          && member.persistedState(master.group).address().equals(master.address)) {
        watchers++;
      }
    }
    return reachability.isMajority(watchers);
  }

  // Writes.

  @Override
  public void accepted(int write, SimulatedDataServer by) {
    long now = world.scheduler.now();
    MasterSuccession succession = successionOf(by);
    succession.accepted(write, by, now, splitBrain.isExceededBy(by));
    historyOf(by).acceptedAt = now;
    long bound = now - bounds.lastWritesMillis();
    if (by == succession.master() && watchedSince.getOrDefault(by.group, now) <= bound) {
      succession.establishUpTo(bound);
    }
  }

  @Override
  public void acknowledged(int write) {
    acknowledged.set(write);
  }

  // Changes of the master.

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    switch (notice.event()) {
      case "+selected-slave" ->
          world.server(EventPayloads.node(notice)).ifPresent(node -> selected(who, node));
      case "+tilt" -> tiltEnds.put(who, Reachability.NEVER);
      case "-tilt" -> tiltEnds.put(who, world.scheduler.now());
      default -> {}
    }
  }

  @Override
  public void started(SimulatedSentinel who, DurableState loaded) {
    tiltEnds.remove(who);
  }

  private void selected(SimulatedSentinel leader, SimulatedDataServer chosen) {
    BitSet passedOver = new BitSet();
    for (SimulatedDataServer other : world.dataOf(chosen.group)) {
      Sample earlier = historyOf(other).samples.getFirst();
      if (other != chosen
          && reachability.hasReachedFor(leader, other, CONNECT_MILLIS)
          && earlier.data().equals(other.data())
          && isAlternative(other)
          && acknowledgedOnlyIn(chosen.data(), other).isEmpty()) {
        passedOver.or(earlier.data().writesUpTo(earlier.offset()));
      }
    }
    historyOf(chosen).passedOver = passedOver;
  }

  /** Whether a leader could make this node the master, or keep it, and can see how far it is. */
  private boolean isAlternative(SimulatedDataServer node) {
    NodeHistory history = historyOf(node);
    if (history.hasForkedFromOldFile) {
      return false;
    }
    if (node.isMaster()) {

      return node == successionOf(node).master()
          && history.acceptedAt >= world.scheduler.now() - INFO_AGE_MILLIS;
    }
    boolean hasPosition = !node.isAppendOnly || history.syncedIncarnation == node.incarnation();
    return node.priority() > 0 && hasPosition;
  }

  @Override
  public void promoted(SimulatedDataServer node) {
    if (node.isPromotedByHand()) {
      // It evicts before any supervisor can act.
      historyOf(node).keysAtTakeover = 0;
    } else {
      // A master that would evict this data itself is a full cache, which fails over as usual.
      boolean isFull = successionOf(node).master().memory.mustEvict(node.data().keys());
      takeOver(node);
      historyOf(node).keysAtTakeover = isFull ? 0 : node.data().keys();
    }
  }

  /** A new configuration can name a server that is a master already. */
  @Override
  public void saved(SimulatedSentinel who, DurableState before, DurableState after) {
    for (DurableState.Primary group : after.primaries()) {
      if (group.configEpoch().value() > configEpochs.getOrDefault(group.name(), 0L)) {
        configEpochs.put(group.name(), group.configEpoch().value());
        world
            .server(group.address())
            .filter(SimulatedDataServer::isMaster)
            .ifPresent(this::takeOver);
      }
    }
  }

  private void takeOver(SimulatedDataServer node) {
    MasterSuccession succession = successionOf(node);
    NodeHistory history = historyOf(node);
    if (succession.master() != node) {
      succession.takeOver(node, history.passedOver);
      succession.giveUp(history.missingFromFile);
      history.keysAtTakeover = 0;
      watchedSince.remove(node.group);
    }
    history.passedOver = new BitSet();
  }

  // Steps that erase.

  @Override
  public void roleChangeSent(
      SimulatedSentinel who, SimulatedDataServer node, LinkRequest.ChangeRole command) {
    historyOf(node).orderedAt = world.scheduler.now();
  }

  @Override
  public void repointed(SimulatedDataServer node, boolean isByOperator) {
    // A server that hangs carries a command out long after it was sent.
    historyOf(node).repointedAt = isByOperator ? world.scheduler.now() : historyOf(node).orderedAt;
    historyOf(node).isRepointedByOperator = isByOperator;
  }

  @Override
  public void replaced(SimulatedDataServer node, Dataset before, Discard why) {
    NodeHistory history = historyOf(node);
    if (why == Discard.RESYNC) {
      sourceOf(node).ifPresent(source -> checkSync(node, before, source));
      history.missingFromFile.clear();
      history.syncedIncarnation = node.incarnation();
    } else if (node.isAppendOnly && why != Discard.EMPTY_START) {
      history.missingFromFile.or(acknowledgedOnlyIn(before, node));
      if (node == successionOf(node).master()) {
        successionOf(node).giveUp(history.missingFromFile);
      }
    }
    // The fork is in the next snapshot too.
    history.hasForkedFromOldFile =
        why == Discard.OLD_FILE && (node.isMaster() || history.hasForkedFromOldFile);
    history.replacedAt = world.scheduler.now();
  }

  private void checkSync(SimulatedDataServer node, Dataset before, SimulatedDataServer source) {
    checkAdoption(source);
    if (node == successionOf(node).master() && source.isMaster() && source.isPromotedByHand()) {
      takeOver(source); // A single supervisor may follow a changed line.
    }
    BitSet lost = acknowledgedOnlyIn(before, source);

    successionOf(node).retainProtected(lost);
    world.dataOf(node.group).stream()
        .filter(SimulatedDataServer::isAlive)
        .forEach(other -> lost.andNot(other.data().writeIds()));
    if (lost.isEmpty() || isOnOperatorsWord(node)) {
      return;
    }
    boolean isUnasked = historyOf(node).repointedAt < historyOf(source).replacedAt + NOTICE_MILLIS;
    if (isUnasked && !couldStepIn(node, source)) {
      return;
    }
    int first = lost.nextSetBit(0);
    violated(
        "%s %s %s, and loses %d writes; the first was accepted at %d ms%s"
            .formatted(
                node,
                isUnasked ? "is left to copy" : "is told to copy",
                source,
                lost.cardinality(),
                successionOf(node).acceptedAt(first),
                successionOf(node).isEstablished(first)
                    ? ", beyond the bound"
                    : isUnasked ? "" : ", and a better copy was passed over"));
  }

  /** An operator's REPLICAOF also decides for the replicas of that node. */
  private boolean isOnOperatorsWord(SimulatedDataServer node) {
    return historyOf(node).isRepointedByOperator
        || sourceOf(node)
            .filter(source -> !source.isMaster() && historyOf(source).isRepointedByOperator)
            .isPresent();
  }

  private boolean couldStepIn(SimulatedDataServer replica, SimulatedDataServer source) {
    long lossAt = historyOf(source).replacedAt;
    long before = lossAt - CONNECT_MILLIS;
    List<SimulatedSentinel> able =
        world.members().stream()
            .filter(member -> tiltEnds.getOrDefault(member, 0L) <= before)
            .filter(member -> reachability.since(member, replica) <= before)
            .filter(member -> reachability.since(member, source) <= lossAt + SAMPLE_MILLIS)
            .toList();
    return replica.priority() > 0
        && source.canDelayFullSyncs(!bounds.isLevelNone())
        && reachability.isMajority(able.size())
        && able.stream()
            .allMatch(a -> able.stream().allMatch(b -> reachability.since(a, b) <= before));
  }

  @Override
  public void evicts(SimulatedDataServer node) {
    if (historyOf(node).keysAtTakeover > node.memory.maxKeys()) {
      violated(
          "%s evicts after its promotion: it has %d keys, and memory for %d"
              .formatted(node, node.data().keys(), node.memory.maxKeys()));
    }
  }

  private void violated(String how) {
    report.accept(new InvariantViolation(world, RULE, how));
  }

  private Optional<SimulatedDataServer> sourceOf(SimulatedDataServer node) {
    return node.follows().flatMap(world::server);
  }

  private NodeHistory historyOf(SimulatedDataServer node) {
    return requireNonNull(histories.get(node));
  }

  private MasterSuccession successionOf(SimulatedDataServer node) {
    return requireNonNull(successions.get(node.group));
  }
}
