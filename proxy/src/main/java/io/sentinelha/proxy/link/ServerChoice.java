package io.sentinelha.proxy.link;

import io.sentinelha.quorum.snapshot.SnapshotReceiver;
import io.sentinelha.quorum.standby.SourceServer;
import io.sentinelha.quorum.view.Position;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Narrows the servers among which {@code SyncRule} chooses to those that give a true copy at the
 * least cost to the source.
 *
 * <p>A replica passes on its master's stream unchanged, so its own data matters only in a snapshot.
 *
 * @param databases how many the standby's nodes have
 * @param nodes those of the standby, of which each can become the head
 * @param refusing the servers that did not accept the link's last attempt
 */
record ServerChoice(
    SourceSurvey survey, long databases, List<SnapshotReceiver> nodes, Set<String> refusing) {

  /**
   * @param servers all of the survey, of which only the offered ones are usable
   * @param obstacle why none is offered; empty if one is
   */
  record Offer(List<SourceServer> servers, boolean isPartial, String obstacle) {}

  /**
   * @param position from which the head may continue; empty if it needs a snapshot
   */
  Offer offer(Optional<Position> position) {
    List<SourceInfo> running = only(candidates(), server -> !server.isShuttingDown());
    List<SourceInfo> willing = preferably(running, server -> !refusing.contains(server.name()));
    List<SourceInfo> continuing =
        only(willing, server -> position.filter(server::hasBacklogFrom).isPresent());
    if (!continuing.isEmpty()) {
      return offerOf(continuing, true, "");
    }
    List<SourceInfo> copyable = only(running, server -> whyNoSnapshot(server).isEmpty());
    if (copyable.isEmpty()) {
      String lasting = fullSyncObstacle();
      return offerOf(
          List.of(), false, lasting.isEmpty() ? "the source's server is shutting down" : lasting);
    }
    // A busy replica is no reason to make the master fork.
    List<SourceInfo> suitable =
        preferably(preferably(copyable, willing::contains), server -> !server.isMaster());
    List<SourceInfo> free = only(suitable, server -> server.snapshotReceivers() == 0);
    return offerOf(
        preferably(free, server -> !server.isSaving()),
        false,
        "the link waits until %s has sent a snapshot to its own replica or backup"
            .formatted(suitable.get(0).name()));
  }

  /** Why no server could send a true copy, however long the link waited; empty if one could. */
  String fullSyncObstacle() {
    List<Optional<String>> reasons = candidates().stream().map(this::whyNoSnapshot).toList();
    return reasons.isEmpty() || reasons.contains(Optional.<String>empty())
        ? ""
        : "no server of the source can send a full sync: " + reasons.get(0).orElseThrow();
  }

  Optional<String> whyNoSnapshot(SourceInfo server) {
    // A snapshot also names the stream's current database, and Redis ignores one that it lacks.
    if (server.databases() > databases) {
      return Optional.of(
          "%s has %d databases, and this group has %d. Raise 'databases' on every data node here, and restart them"
              .formatted(server.name(), server.databases(), databases));
    }
    return nodes.stream()
        .flatMap(
            node -> node.obstacles(server.product(), server.modules(), server.dataBytes()).stream())
        .findFirst()
        .map(why -> "the standby's node " + why)
        .or(() ->
            Optional.ofNullable(survey.doubts().get(server.name()))
                .map(why ->
                    "the replica "
                        + server.name()
                        + " can differ from its master, because "
                        + why));
  }

  /**
   * Whether a replica could take the link over from the master without a full sync.
   *
   * @param earlier the head's position some seconds ago, which leaves it time to reconnect
   */
  boolean hasReplicaFor(Position earlier, long reached) {
    return candidates().stream()
        .filter(s -> !s.isMaster() && !s.isShuttingDown() && !refusing.contains(s.name()))
        .anyMatch(s -> s.hasBacklogFrom(earlier) && s.position().offset() >= reached);
  }

  /** A replica with another ID than the master's still follows a former master. */
  private List<SourceInfo> candidates() {
    Optional<String> id = survey.masterServer().map(master -> master.state().id());
    return survey.servers().stream()
        .filter(s -> s.isUsable() && id.map(s.state().id()::equals).orElse(true))
        .flatMap(s -> survey.info(s.address()).stream())
        .toList();
  }

  private Offer offerOf(List<SourceInfo> offered, boolean isPartial, String otherwise) {
    List<String> names = offered.stream().map(SourceInfo::name).toList();
    return new Offer(
        survey.servers().stream().map(s -> names.contains(s.address()) ? s : s.unusable()).toList(),
        isPartial,
        offered.isEmpty() ? otherwise : "");
  }

  private static List<SourceInfo> only(List<SourceInfo> servers, Predicate<SourceInfo> test) {
    return servers.stream().filter(test).toList();
  }

  private static List<SourceInfo> preferably(List<SourceInfo> servers, Predicate<SourceInfo> test) {
    return servers.stream().anyMatch(test) ? only(servers, test) : servers;
  }
}
