package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.ListedReplica;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.model.OffsetLog;
import io.sentinelha.core.engine.switchover.SwitchoverPlan;
import io.sentinelha.core.engine.switchover.TargetRequest;
import io.sentinelha.core.engine.switchover.Waiver;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.WriteStop;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.View;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which replicas of a group confirm writes, and whether they are enough. A connection proves
 * nothing: a replica with a full disk or a long backlog stays connected. So this compares what each
 * has acknowledged with the offsets that the master had earlier.
 */
public final class Confirmations {

  /** A replica that lacks writes of this age is behind. It is also the guard's standard lag. */
  public static final long BEHIND_MILLIS = 3_000;

  /** Released. The obstacle of a replica that would also refuse writes as a master. */
  public static final String CANNOT_SAVE = "cannot write its append-only file";

  /** An offset log keeps no two samples that are closer than this. */
  private static final long SAMPLE_GAP_MILLIS = 500;

  private static final long NO_PROOF = Long.MIN_VALUE;

  private final PrimaryView master;
  private final Evidence evidence;
  private final long now;
  private final long provenSince;
  private final Map<Endpoint, ListedReplica> attached;
  private final Map<Endpoint, Report> reports = new HashMap<>();
  private final Map<Endpoint, String> obstacles = new HashMap<>();

  /**
   * What is known beyond the engine's view.
   *
   * @param offsets the recent offsets of each master, by its name
   * @param minReplicas {@code min-replicas-to-write} as configured on the nodes
   */
  public record Evidence(Map<String, OffsetLog> offsets, Map<Endpoint, Integer> minReplicas) {

    public static final Evidence NONE = new Evidence(Map.of(), Map.of());
  }

  /** Counts a replica unless something shows that it does not confirm. */
  public Confirmations(PrimaryView master, Evidence evidence, long now) {
    this(master, evidence, now, NO_PROOF);
  }

  private Confirmations(PrimaryView master, Evidence evidence, long now, long provenSince) {
    this.master = master;
    this.evidence = evidence;
    this.now = now;
    this.provenSince = provenSince;
    this.attached = AttachedReplicas.of(master);
    master.nodes().forEach(n -> n.info().report().ifPresent(r -> reports.put(n.address(), r)));
    master.replicas().forEach(r -> judge(r).ifPresent(why -> obstacles.put(r.address(), why)));
  }

  /** Counts only replicas that have answered since then, and confirmed the writes until then. */
  public Confirmations provenSince(long moment) {
    return new Confirmations(master, evidence, now, moment);
  }

  public long now() {
    return now;
  }

  public PrimaryView master() {
    return master;
  }

  /** Why a replica confirms no writes, to follow its address in a sentence; empty if it does. */
  public Optional<String> obstacle(NodeView replica) {
    return Optional.ofNullable(obstacles.get(replica.address()));
  }

  private Optional<String> judge(NodeView replica) {
    if (!answers(replica)) {
      return Optional.of(replica.isDown() ? "is down" : "does not answer");
    }
    if (cannotSave(replica)) {
      return Optional.of(CANNOT_SAVE);
    }
    if (master.node().isDown()) {
      return Optional.empty(); // It would confirm the writes of the next master.
    }
    if (awaitsSource(replica) && !lacksAllData(replica)) {
      return Optional.empty();
    }
    return unlinked(replica).or(() -> stall(replica)).or(() -> unproven(replica));
  }

  /** While a standby's head has no link to the source, it lets no replica connect. */
  public boolean awaitsSource(NodeView replica) {
    return master.standby().isStandby()
        && master.standby().feed().filter(feed -> !feed.isUp()).isPresent()
        && !replica.info().status().isUp()
        && !replica.info().isLoading()
        && replica.follows().equals(Optional.of(master.address()));
  }

  /** If such a replica counted as ready, a rolling restart would erase a standby's last copy. */
  public boolean lacksAllData(NodeView replica) {
    return replica.info().keys().orElse(0) == 0 && master.node().info().keys().orElse(0) > 0;
  }

  /** Whether a switchover has stopped this group. Without a record, only its master shows that. */
  public boolean isStopped() {
    GroupRole role = master.standby().record().chosen();
    if (!role.equals(GroupRole.NONE)) {
      return role.kind().stopsWrites();
    }
    return master.settings().enforcedGuard().isOn()
        ? master.standby().isMarked()
        : WriteStop.isMark(configured(master.node()));
  }

  /** Whether the group is meant to take writes. */
  public boolean isPrimary() {
    return !master.standby().isStandby() && !isStopped();
  }

  public boolean answers(NodeView node) {
    return node.info().receivedAt() >= Math.max(0, provenSince)
        && Responsiveness.answers(
            node.link(), node.isDown(), master.settings().downAfterMillis(), now);
  }

  private Optional<String> unlinked(NodeView replica) {
    if (replica.info().isLoading()) {
      return Optional.of("is loading its data");
    }
    ListedReplica line = attached.get(replica.address());
    if (replica.info().upstream().sync().isRunning() || (line != null && !line.isOnline())) {
      return Optional.of("is in a full sync");
    }
    // The master's list proves an absence only if it is not older than the connection.
    boolean isListed =
        line != null
            || master.node().info().replication().connections().isEmpty()
            || master.node().info().receivedAt() < replica.info().receivedAt() - SAMPLE_GAP_MILLIS;
    if (!isListed
        || replica.reportedRole() != Role.REPLICA
        || !replica.info().status().isUp()
        || !replica.follows().equals(Optional.of(master.address()))) {
      return Optional.of("does not replicate from the master");
    }
    if (replica.info().isIncomplete()) {
      return Optional.of("could not run a command of the master");
    }
    return view()
        .filter(view -> !view.hasMember(id(replica)))
        .map(any -> "is not in the replica set yet");
  }

  /** Why a replica that is connected confirms nothing all the same. */
  public Optional<String> stall(NodeView replica) {
    if (!answers(replica) || master.node().isDown() || unlinked(replica).isPresent()) {
      return Optional.empty();
    }
    if (cannotSave(replica)) {
      return Optional.of(CANNOT_SAVE);
    }
    long longestLag =
        Math.min(BEHIND_MILLIS / 1_000, master.settings().enforcedGuard().maxLagSeconds());
    return Optional.ofNullable(attached.get(replica.address()))
        .filter(line -> line.lagSeconds() > longestLag || lacksOverdueWrites(replica))
        .map(any ->
            confirmsFromDisk(replica) && isRewriting(replica)
                ? "confirms no write until it has rewritten its append-only file"
                : "has not confirmed the writes of the last seconds");
  }

  /**
   * Whether a replica still sends its master heartbeats, but neither applies writes nor answers on
   * an open connection. CLIENT PAUSE does that, because the pings queue up behind a hello.
   */
  public boolean seemsPaused(NodeView replica) {
    ListedReplica line = attached.get(replica.address());
    return replica.link().connected()
        && !answers(replica)
        && line != null
        && line.hasAcknowledgedIn(1)
        && lacksOverdueWrites(replica);
  }

  private boolean lacksOverdueWrites(NodeView replica) {
    long overdue = master.node().info().receivedAt() - BEHIND_MILLIS;
    return samples().anyMatch(s -> s.at() <= overdue && s.offset() > confirmed(replica));
  }

  private Optional<String> unproven(NodeView replica) {
    if (provenSince == NO_PROOF) {
      return Optional.empty();
    }
    long confirmed = confirmed(replica);
    boolean hasWrites =
        master.node().info().history().filter(own -> own.offset() <= confirmed).isPresent()
            || samples()
                .anyMatch(
                    s -> s.at() >= provenSince - SAMPLE_GAP_MILLIS && s.offset() <= confirmed);
    // Acknowledgements count only once the replica has stored the master's view.
    return hasWrites && (view().isEmpty() || view().equals(viewOf(replica)))
        ? Optional.empty()
        : Optional.of("has not confirmed the latest writes");
  }

  /** Redis acknowledges whatever it has applied, but only once a second. */
  long confirmed(NodeView replica) {
    ListedReplica line = attached.get(replica.address());
    long acknowledged = line == null ? -1 : line.offset();
    boolean isInStream = replica.info().history().map(History::id).equals(stream());
    return isInStream && !confirmsFromDisk(replica)
        ? Math.max(acknowledged, replica.info().offset())
        : acknowledged;
  }

  private Stream<OffsetLog.Sample> samples() {
    OffsetLog log = evidence.offsets().getOrDefault(master.name(), OffsetLog.EMPTY);
    return stream().equals(Optional.of(log.stream())) ? log.samples().stream() : Stream.empty();
  }

  private Optional<String> stream() {
    return master.node().info().history().map(History::id);
  }

  /** Whether a write is answered only when replicas have it, by the master or by a proxy. */
  public boolean isSynchronous() {
    return master.settings().isLossless() || confirmsFromDisk(master.node());
  }

  /** Only a bundled server with sync-replicas reports a member ID. */
  private boolean confirmsFromDisk(NodeView node) {
    return !id(node).isEmpty();
  }

  /**
   * How many replicas a node needs as the master. INFO shows a setting of its own, without the
   * number.
   */
  public int needed(NodeView node) {
    if (!isPrimary()) {
      return 0;
    }
    Guard guard = master.settings().enforcedGuard();
    return guard.isOn() ? guard.minReplicas() : configured(node);
  }

  private int configured(NodeView node) {
    return node.info().replicas().good() >= 0
        ? evidence.minReplicas().getOrDefault(node.address(), 1)
        : confirmsFromDisk(node) ? 1 : 0;
  }

  /**
   * Why clients could not write if this node were the master; empty if they could.
   *
   * @param isLost which nodes are assumed to have stopped
   */
  public Optional<String> shortfall(NodeView writer, Predicate<Endpoint> isLost) {
    if (cannotSave(writer)) {
      return Optional.of(writer.address() + " " + CANNOT_SAVE);
    }
    List<NodeView> others =
        master.replicas().stream()
            .filter(r -> !r.address().equals(writer.address()) && !isLost.test(r.address()))
            .toList();
    List<NodeView> confirming = others.stream().filter(r -> obstacle(r).isEmpty()).toList();
    int needed = needed(writer);
    Optional<String> lack =
        confirming.size() < needed
            ? Optional.of(
                "%s needs %s to confirm writes, and has %s"
                    .formatted(
                        writer.address(),
                        needed == 1 ? "a replica" : needed + " replicas",
                        confirming.isEmpty() ? "none" : confirming.size()))
            : setWithoutQuorum(Stream.concat(Stream.of(writer), confirming.stream()));
    return lack.map(text -> text + listed(others));
  }

  private Optional<String> setWithoutQuorum(Stream<NodeView> servers) {
    Set<String> ids = servers.map(this::id).collect(Collectors.toSet());
    return view().stream()
        .flatMap(view -> view.sets().stream())
        .filter(set ->
            set.members().stream().filter(m -> ids.contains(m.id())).count() < set.writeQuorum())
        .findFirst()
        .map(set ->
            "a write needs %s of the %s members of the replica set"
                .formatted(set.writeQuorum(), set.members().size()));
  }

  /** The obstacles of these replicas, to be appended to a sentence; empty if they have none. */
  public String listed(List<NodeView> replicas) {
    String all =
        replicas.stream()
            .flatMap(r -> obstacle(r).map(why -> r.address() + " " + why).stream())
            .collect(Collectors.joining("; "));
    return all.isEmpty() ? "" : "; " + all;
  }

  /** The best of the replicas that confirm writes and may be promoted. */
  public Optional<NodeView> successor() {
    return new Successors(this)
        .ranked(replica -> replica.isEligible() && replica.confirmsWrites()).stream().findFirst();
  }

  /** Why clients could not write if the master failed now, and a replica took over. */
  public Optional<String> refusalAfterFailover() {
    return successor()
        .or(() -> promotable().findFirst())
        .flatMap(next -> shortfall(next, master.address()::equals));
  }

  public boolean isPaused() {
    return master.restraint().filter(Restraint::isPause).isPresent();
  }

  /** The target of an unchecked switchover; empty if any choice of the engine will do. */
  public Optional<Endpoint> switchoverTarget() {
    TargetRequest any = TargetRequest.of(Optional.empty(), Waiver.ALL_CHECKS);
    return SwitchoverPlan.of(any, new Successors(this).facts()).target();
  }

  /** The replicas that the engine would promote without a wait. */
  public Stream<NodeView> promotable() {
    return master.replicas().stream().filter(r -> master.eligibilityOf(r).obstacle().isEmpty());
  }

  /** Whether a node accepts writes as a master, as far as its role and its replicas decide that. */
  public boolean takesWrites(NodeView node) {
    return answers(node)
        && node.reportedRole() == Role.PRIMARY
        && !node.info().isLoading()
        && !node.info().isReplicating() // A view shows a head as a master.
        && !(isStopped() && node.info().replicas().good() > 0)
        && node.info().replicas().good() != 0
        && !awaitsTerm(node);
  }

  /** Whether a bundled server confirms nothing before an election, or before a replica returns. */
  public static boolean awaitsTerm(NodeView node) {
    return node.info().lossless().withholdsConfirmations();
  }

  private Optional<View> view() {
    return viewOf(master.node());
  }

  private Optional<View> viewOf(NodeView node) {
    return Optional.ofNullable(reports.get(node.address())).flatMap(Report::view);
  }

  private String id(NodeView node) {
    return Optional.ofNullable(reports.get(node.address())).map(Report::id).orElse("");
  }

  /** Whether the node cannot write its append-only file. */
  public static boolean cannotSave(NodeView node) {
    return node.info().persistence().cannotWrite();
  }

  public static boolean isRewriting(NodeView node) {
    return node.info().persistence().aof().isRewritePending();
  }
}
