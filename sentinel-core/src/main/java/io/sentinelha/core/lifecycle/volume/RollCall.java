package io.sentinelha.core.lifecycle.volume;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.RestoredGroup;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.lifecycle.NodeAddress;
import io.sentinelha.core.lifecycle.volume.VolumeReport.Note;
import io.sentinelha.core.lifecycle.volume.VolumeReport.NotedRole;
import io.sentinelha.core.lifecycle.volume.VolumeReport.Server;
import io.sentinelha.core.lifecycle.volume.VolumeReport.State;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.Responsiveness;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.view.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lets the volumes of a group's pods decide when the supervisor cannot: it does not know the group,
 * or no server runs and the master's volume is empty. A new registration does not prove a new
 * group, so no pod starts before all have reported.
 *
 * <p>There is no election, because supervisors find each other only through running servers. Each
 * one derives the same master and epoch from the same reports, and a pod needs a majority of equal
 * answers. While a server runs, the volumes only restore an earlier master, and a failover may then
 * replace it.
 */
public final class RollCall {

  /**
   * How long guarded replicas wait for their master. That level may lose a late master's writes.
   */
  private static final long MASTER_FIRST_MILLIS = 30_000;

  /** What the supervisor does about the pod's question. */
  public sealed interface Step {}

  public enum Proceed implements Step {
    AS_USUAL,
    /** No other pod has later data, so this one need not wait for any. */
    AT_ONCE
  }

  /**
   * @param remedy empty if the wait ends without an operator
   */
  public record Wait(String cause, String remedy) implements Step {
    Wait(String cause) {
      this(cause, "");
    }

    public String reason() {
      return remedy.isEmpty() ? cause : cause + ". " + remedy;
    }
  }

  public record Restore(RestoredGroup group) implements Step {}

  private final Confirmations group;
  private final PrimaryView known;
  private final VolumeReport asker;
  private final List<PodName> pods;
  private final VolumeReports all;
  private final GroupIdentity identity;
  private final Optional<String> groupId;

  /** Here, the volumes of other installations count as empty. */
  private final List<VolumeReport> reports;

  public RollCall(Confirmations group, VolumeReports earlier, VolumeReport asker) {
    this.group = group;
    this.known = group.master();
    this.asker = asker;
    this.pods = asker.allPods();
    this.all = earlier.with(asker, group.now());
    List<VolumeReport> received = all.of(pods);
    boolean isRunning = isAnyRunning() || !received.stream().allMatch(VolumeReport::isWaiting);
    Optional<VolumeReport> choice = isRunning ? Optional.empty() : chosenAmong(received);
    Optional<VolumeReport> master = received.stream().filter(this::isMaster).findAny();
    this.identity = new GroupIdentity(received, choice.or(() -> master), isRunning);
    this.groupId = identity.update(earlier.groupId());
    this.reports =
        received.stream()
            .map(r -> identity.isForeign(r, groupId) ? r.withoutContents() : r)
            .toList();
  }

  /** The reports to keep. Those of a working group would be outdated by its next outage. */
  public VolumeReports reports() {
    boolean isSettled =
        asker.server() == Server.BUNDLED
            ? known.rememberedView().isPresent()
            : knowsGroup() && isAnyRunning();
    return new VolumeReports(isSettled ? List.of() : all.entries(), groupId);
  }

  public Step step() {
    if (identity.isForeign(asker, groupId)
        && pods.stream().anyMatch(pod -> nodeOf(pod).isPresent())) {
      return advice().foreign();
    }
    // The pod is being scaled away, or another release has this master's name.
    if (!pods.contains(asker.pod()) || pods.stream().allMatch(pod -> nodeOf(pod).isEmpty())) {
      return Proceed.AS_USUAL;
    }
    if (asker.server() == Server.BUNDLED) {
      return ofBundledServers();
    }
    if (identity.isDisputed()) {
      return advice().disputed();
    }
    if (groupId.isEmpty()
        && isMasterRunning()
        && nodeOf(asker.pod()).isEmpty()
        && GroupIdentity.expectsReportOfMaster(asker)) {
      return new Wait(
          "the readiness probe of the master %s has not yet reported its group"
              .formatted(known.address()));
    }
    if (asker.state() == State.LEADING && (isMaster(asker) || !hasWorkingMaster())) {
      // A master that was replaced can still have a replica.
      if (!isMaster(asker) && asker.lastEpoch() < epoch()) {
        return Proceed.AS_USUAL;
      }
      boolean hasNews = !knowsGroup() || isLater(asker) || hasLaterMode(asker);
      return hasNews ? restore(asker, recordedMode()) : Proceed.AS_USUAL;
    }
    if (asker.isChosen() && !mayBeChosen(asker, reports) && !hasWorkingMaster()) {
      return advice().emptyChoice();
    }
    if (!knowsGroup()) {
      return ofUnknownGroup();
    }
    if (isAnyRunning() || !areAllWaiting()) {
      boolean namesMaster =
          asker.last().filter(r -> r.master().matches(known.address())).isPresent();
      return isLater(asker) && namesMaster ? extend(asker.lastEpoch()) : Proceed.AS_USUAL;
    }
    return ofStoppedGroup();
  }

  /** Their views rank them, so it is enough that empty servers cannot create a second group. */
  private Step ofBundledServers() {
    if (known.rememberedView().isPresent() || asker.isChosen()) {
      return Proceed.AT_ONCE;
    }
    if (asker.hasData()) {
      return knowsAllPods() ? Proceed.AT_ONCE : extend(epoch());
    }
    if (!asker.isWaiting()) {
      return Proceed.AT_ONCE;
    }
    if (reports.stream().anyMatch(VolumeReport::hasData)) {
      return new Wait("the supervisor has not yet reached the pods that have the group's data");
    }
    return isComplete() ? Proceed.AT_ONCE : awaitMissing();
  }

  private Step ofUnknownGroup() {
    if (chosen().isPresent()) {
      return restoreMode(chosen().get());
    }
    // The group is scaled up from one pod, whose chart may be too old to report.
    if (!asker.hasData() && asker.isWaiting() && isMasterRunning() && epoch() == 0) {
      return Proceed.AS_USUAL;
    }
    if (!isComplete()) {
      return awaitMissing();
    }
    List<VolumeReport> lastMasters =
        reports.stream().filter(r -> latestRecords().stream().anyMatch(r::isNamedBy)).toList();
    if (!areAllWaiting() && lastMasters.size() == 1) {
      return restoreMode(lastMasters.get(0));
    }
    VolumeRanking ranking = ranking();
    if (ranking.volumes().isEmpty()) {
      return restoreMode(masterReport().orElse(reports.get(0)));
    }
    if (lastMasters.isEmpty() && !latestRecords().isEmpty()) {
      return advice().scaledAway(latestRecords().get(0).master().address().host());
    }
    return ranking
        .best()
        .filter(ranking::isCertain)
        .map(this::restoreMode)
        .orElseGet(advice()::unranked);
  }

  /** Append-only files have no offsets, so a failover could not compare replicas that start now. */
  private Step ofStoppedGroup() {
    Optional<VolumeReport> first = chosen().or(this::masterReport);
    if (first.isEmpty()) {
      if (asker.server() == Server.LOSSLESS) {
        String master = known.address().host();
        return pods.stream().anyMatch(pod -> pod.isAt(known.address()))
            ? advice().missing(List.of(master))
            : advice().scaledAway(master);
      }
      long waited = group.now() - all.firstAt(asker.pod(), group.now());
      return waited < MASTER_FIRST_MILLIS ? awaitMaster() : Proceed.AS_USUAL;
    }
    if (chosen().isEmpty() && !first.get().hasData()) {
      if (group.isPaused()) {
        return Proceed.AS_USUAL;
      }
      if (!isComplete()) {
        return awaitMissing();
      }
      VolumeRanking ranking = ranking();
      if (!ranking.volumes().isEmpty()) {
        first = ranking.best().filter(r -> r.server() == Server.GUARDED || ranking.isCertain(r));
        if (first.isEmpty() && asker.server() == Server.LOSSLESS) {
          return advice().unranked();
        }
      }
    }
    return first.map(this::startFirst).orElse(Proceed.AS_USUAL);
  }

  private Step startFirst(VolumeReport first) {
    if (!isMaster(first)) {
      return restore(first, GroupRole.NONE);
    }
    if (!isMaster(asker)) {
      return awaitMaster();
    }
    // A peer's hello can bring the master before this supervisor has ranked the volumes itself.
    if (asker.server() == Server.LOSSLESS && !asker.isChosen() && !vouches()) {
      if (!isComplete()) {
        return awaitMissing();
      }
      VolumeRanking ranking = ranking(volumeRecords());
      if (ranking.best().filter(this::isMaster).filter(ranking::isCertain).isPresent()) {
        return extend(epoch());
      }
    }
    return isComplete() || asker.isChosen() ? Proceed.AT_ONCE : Proceed.AS_USUAL;
  }

  /** If the volumes leave the mode open, the group refuses writes until an operator gives one. */
  private Step restoreMode(VolumeReport master) {
    GroupRole mode = recordedMode();
    if (!areAllWaiting() || known.standby().record().chosen().since() > mode.since()) {
      return restore(master, mode);
    }
    // The mode may have changed between the master's last probe and its stop.
    NotedRole role =
        master
            .note()
            .filter(any -> master.mode().map(GroupRole::since).orElse(0L) == mode.since())
            .map(Note::role)
            .orElse(NotedRole.REPLICA);
    if (role == NotedRole.HEAD && !mode.isStandby()) {
      return restore(master, new GroupRole(mode.since() + 1, GroupRole.Kind.STANDBY));
    }
    if (role == NotedRole.MASTER && mode.isStandby()) {
      return restore(master, new GroupRole(mode.since() + 1, GroupRole.Kind.STOPPED));
    }
    boolean isUnrecorded =
        master.last().isPresent()
            && known.settings().standbyLink().isPresent()
            && reports.stream().allMatch(r -> r.mode().isEmpty());
    return restore(master, isUnrecorded ? new GroupRole(0, GroupRole.Kind.STOPPED) : mode);
  }

  /** A first sync may replace any data, and may have ended since the record was made. */
  private GroupRole recordedMode() {
    GroupRole latest =
        reports.stream().flatMap(r -> r.mode().stream()).reduce(GroupRole.NONE, GroupRole::max);
    return reports.stream().anyMatch(VolumeReport::hasData) ? latest.seeded() : latest;
  }

  /** An epoch has one master, so any other than the recorded one gets the next epoch. */
  private Step restore(VolumeReport master, GroupRole mode) {
    if (mode.max(known.standby().record().chosen()).isStandby()
        && known.settings().standbyLink().isEmpty()) {
      return new Wait(
          "these are the volumes of a standby",
          "Set standby.enabled, and then promote the group if it should take writes");
    }
    long recorded = reports.stream().mapToLong(VolumeReport::lastEpoch).max().orElse(0);
    boolean isRecorded =
        latestRecords().stream().allMatch(master::isNamedBy)
            && (recorded > epoch() || isMaster(master));
    List<Position> received =
        master.note().stream()
            .filter(note -> mode.isStandby() && !note.id().isEmpty())
            .map(note -> new Position(note.id(), note.offset()))
            .toList();
    return new Restore(
        new RestoredGroup(
            epoch(),
            Math.max(recorded, epoch()) + (isRecorded ? 0 : 1),
            addressOf(master.pod()),
            addresses(),
            mode,
            received));
  }

  /** Adds the pods and raises the epoch, and keeps the master. */
  private Step extend(long epoch) {
    return new Restore(
        new RestoredGroup(epoch(), epoch, known.address(), addresses(), GroupRole.NONE, List.of()));
  }

  private Step awaitMaster() {
    return new Wait("no server runs, and the master %s starts first".formatted(known.address()));
  }

  private Step awaitMissing() {
    return advice()
        .missing(
            pods.stream()
                .filter(pod -> reports.stream().noneMatch(r -> r.pod().equals(pod)))
                .map(PodName::toString)
                .toList());
  }

  private WaitAdvice advice() {
    return new WaitAdvice(known.name(), asker, ranking());
  }

  private VolumeRanking ranking() {
    return ranking(latestRecords());
  }

  private VolumeRanking ranking(List<MasterRecord> records) {
    return new VolumeRanking(
        reports.stream().filter(VolumeReport::hasData).toList(), latestOf(records));
  }

  private boolean vouches() {
    return known.stock().map(stock -> stock.memory().vouches()).orElse(true);
  }

  /** The supervisor's own configuration counts too, unless it is only the registration. */
  private List<MasterRecord> latestRecords() {
    List<MasterRecord> records = new ArrayList<>(volumeRecords());
    if (epoch() > 0 && !known.replicas().isEmpty()) {
      records.add(new MasterRecord(epoch(), new NodeAddress(known.address())));
    }
    return latestOf(records);
  }

  private List<MasterRecord> volumeRecords() {
    return reports.stream().flatMap(report -> report.last().stream()).toList();
  }

  private static List<MasterRecord> latestOf(List<MasterRecord> records) {
    long highest = records.stream().mapToLong(MasterRecord::epoch).max().orElse(0);
    return records.stream().filter(record -> record.epoch() == highest).toList();
  }

  private boolean knowsGroup() {
    return hasWorkingMaster() || (knowsMembers() && reports.stream().noneMatch(this::isLater));
  }

  /** A registration has no replicas. A pod that never joined, or was removed, is no member. */
  private boolean knowsMembers() {
    return knowsAllPods()
        || (!known.replicas().isEmpty()
            && reports.stream().allMatch(r -> !r.hasData() || nodeOf(r.pod()).isPresent()));
  }

  private boolean knowsAllPods() {
    return pods.stream().allMatch(pod -> nodeOf(pod).isPresent());
  }

  private boolean hasWorkingMaster() {
    return isMasterRunning() && !known.replicas().isEmpty();
  }

  private boolean isMasterRunning() {
    return group.answers(known.node()) && known.node().reportedRole() == Role.PRIMARY;
  }

  /** A master without a role is marked as down, although it replies. */
  private boolean isAnyRunning() {
    return known
        .nodes()
        .anyMatch(node ->
            node.info().receivedAt() >= 0
                && Responsiveness.answers(
                    node.link(),
                    /* down= */ false,
                    known.settings().downAfterMillis(),
                    group.now()));
  }

  private boolean areAllWaiting() {
    return reports.stream().allMatch(VolumeReport::isWaiting);
  }

  private boolean isComplete() {
    return reports.size() >= asker.needed();
  }

  private boolean isLater(VolumeReport report) {
    return report.lastEpoch() > epoch();
  }

  private boolean hasLaterMode(VolumeReport report) {
    return report.mode().map(GroupRole::since).orElse(0L)
        > known.standby().record().chosen().since();
  }

  private boolean isMaster(VolumeReport report) {
    return report.pod().isAt(known.address());
  }

  private Optional<VolumeReport> masterReport() {
    return reports.stream().filter(this::isMaster).findAny();
  }

  private Optional<VolumeReport> chosen() {
    return chosenAmong(reports);
  }

  private static Optional<VolumeReport> chosenAmong(List<VolumeReport> reports) {
    return reports.stream().filter(r -> r.isChosen() && mayBeChosen(r, reports)).findFirst();
  }

  private static boolean mayBeChosen(VolumeReport report, List<VolumeReport> reports) {
    return report.hasData() || reports.stream().noneMatch(VolumeReport::hasData);
  }

  private Optional<Endpoint> nodeOf(PodName pod) {
    return known.nodes().map(NodeView::address).filter(pod::isAt).findFirst();
  }

  private Endpoint addressOf(PodName pod) {
    return nodeOf(pod).orElseGet(pod::address);
  }

  private List<Endpoint> addresses() {
    return pods.stream().map(this::addressOf).toList();
  }

  private long epoch() {
    return known.configEpoch().value();
  }
}
