package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.SkipMemory;
import io.sentinelha.core.engine.SkipMemory.Errors;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.StockText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives each {@link SkipCounter} what one server's INFO cannot show: the master's own failures, and
 * in a lossless group, what this supervisor and its peers have saved.
 */
public record GroupSkips(MonitoredMaster master) {

  /** The end of a gap until the next process has a position. It is beyond any real offset. */
  private static final long BEFORE_SYNC = 1L << 59;

  /** Follows each INFO reply. */
  public void reported(DataNode node, LastInfo before) {
    Optional<Errors> saved = memory().of(node.address);
    if (saved.filter(errors -> isOf(errors, node)).isPresent()) {
      saved.filter(_ -> before.runId().isEmpty()).ifPresent(node.skips::restore);
    } else if (saved.filter(memory()::showGap).isPresent() && mayHaveOldData(node)) {
      node.skips.inheritGap(node.info().wasNeverSynced());
    }
    saved.ifPresent(errors -> followFile(node, before, errors));
    if (mayHaveCopiedGap(node)) {
      node.skips.inheritGap(true);
    }
    if (node.data().stats().modules().errorReplies() > 0
        || hasErrors(node)
        || !node.skips.causes().isEmpty()
        || !memory().equals(SkipMemory.NONE)) {
      update(node);
    }
    master.nodes().forEach(this::chooseInfo);
  }

  /**
   * A full sync or an empty start ends a gap in memory, but a file with that gap may be loaded
   * until it is replaced.
   */
  private void followFile(DataNode node, LastInfo before, Errors saved) {
    if (before.runId().isEmpty()) {
      node.skips.restoreGapEnd(saved.gapEnd());
    }
    if (!isOf(saved, node) && memory().showGap(saved)) {
      node.skips.restoreGapEnd(BEFORE_SYNC);
    } else if (!isOf(saved, node) && hasLoadedOlderFile(node, saved)) {
      node.skips.inheritGap(false);
    } else if (isOf(saved, node) && node.file.isRewritten()) {
      node.skips.restoreGapEnd(0);
    } else if (node.skips.gapEnd() == BEFORE_SYNC && node.info().isLinked()) {
      node.skips.restoreGapEnd(node.info().offset() + 1);
    }
  }

  private static boolean hasLoadedOlderFile(DataNode node, Errors errors) {
    return !node.info().isLoading()
        && hasLoadedData(node)
        && node.info().offset() < errors.gapEnd();
  }

  /** Whether a peer has seen this process complete, which this supervisor will soon learn. */
  public boolean doesPeerClear(DataNode node) {
    return peers()
        .anyMatch(peer ->
            peer.of(node.address)
                .filter(errors -> isOf(errors, node) && !peer.showGap(errors))
                .isPresent());
  }

  /** Whether this supervisor or a peer knows of errors that may have left a gap in its data. */
  public boolean mayLackWrites(DataNode node) {
    return node.skips.mayLackWrites()
        || peers()
            .anyMatch(peer ->
                peer.of(node.address)
                    .filter(errors -> peer.showGap(errors) && memory().showGap(errors))
                    .filter(errors -> isOf(errors, node) || hasLoadedData(node))
                    .isPresent());
  }

  /** Whether any supervisor knows of a gap, so that the peers' summaries must be current. */
  public boolean isAnyGapKnown() {
    return Stream.concat(Stream.of(memory()), peers())
        .anyMatch(known -> known.servers().stream().anyMatch(known::showGap));
  }

  /** A full sync from another replica copies that one's gap, and counts no error. */
  private boolean mayHaveCopiedGap(DataNode node) {
    return master.settings().isLossless()
        && node.info().isLinked()
        && master
            .topology
            .upstream(node)
            .filter(source -> source.info().isReplica() && source.skips.lacksWrites())
            .isPresent();
  }

  private static boolean isOf(Errors errors, DataNode node) {
    return errors.runId().equals(node.info().runId());
  }

  private static boolean hasErrors(DataNode node) {
    return node.data().stats().unexpectedErrors() > 0;
  }

  private static boolean hasLoadedData(DataNode node) {
    return node.info().isReplica() && node.info().wasNeverSynced() && !node.data().wasEmptied();
  }

  /** After a start from a snapshot, the first sync can be a partial one. */
  private static boolean mayHaveOldData(DataNode node) {
    return !node.info().isLoading()
        && (hasLoadedData(node)
            || (!node.info().wasNeverSynced() && !node.data().stats().isAppendOnly()));
  }

  private void update(DataNode node) {
    List<String> harmless = harmless();
    for (DataNode any : master.nodes()) {
      boolean lackedWrites = any.skips.lacksWrites();
      any.skips.excuse(harmless);
      if (lackedWrites && !any.skips.lacksWrites()) {
        any.scheduleInfo(); // Its last INFO has marked it as incomplete.
      }
    }
    peers()
        .flatMap(peer -> peer.of(node.address).filter(errors -> !peer.showGap(errors)).stream())
        .filter(errors -> isOf(errors, node))
        .forEach(errors -> node.skips.wasCompleteAt(errors.settled()));
    List<Errors> servers =
        master.nodes().stream()
            .filter(_ -> master.settings().isLossless())
            .flatMap(any -> errorsOf(any, any == node && !node.info().isLoading()).stream())
            .toList();
    SkipMemory next = new SkipMemory(harmless, servers);
    if (!next.equals(memory())) {
      master.remember(master.stock.memory().with(next));
      master.scheduleSave();
    }
  }

  private List<String> harmless() {
    DataNode current = master.current();
    Map<String, Long> onMaster =
        current
            .data()
            .stats()
            .modules()
            .failedCalls()
            .filter(_ -> !current.info().isReplica())
            .orElse(Map.of());
    Stream<String> ofPeers =
        master.nodes().stream()
            .flatMap(node -> node.skips.causes().stream())
            .filter(cause -> peers().anyMatch(peer -> peer.harmless().contains(cause)));
    return Stream.of(memory().harmless().stream(), onMaster.keySet().stream(), ofPeers)
        .flatMap(commands -> commands)
        .distinct()
        .toList();
  }

  /** A record stays when its gap ends, to tell that to a supervisor that has missed it. */
  private Optional<Errors> errorsOf(DataNode node, boolean hasReported) {
    Optional<Errors> saved = memory().of(node.address);
    SkipCounter skips = node.skips;
    // The failed calls of a master's clients are not worth a save each.
    long settled = node.info().isReplica() ? skips.settled() : Math.max(0, skips.settled());
    boolean isNeeded = saved.isPresent() || settled != 0 || !skips.causes().isEmpty();
    return hasReported && isNeeded && StockText.fits(node.info().runId())
        ? Optional.of(
            new Errors(node.address, node.info().runId(), settled, skips.gapEnd(), skips.causes()))
        : saved;
  }

  /**
   * A lossless group reads every server's failures before a replica reports one. The master may be
   * dead by then, and a replica's earlier failures would seem to explain its error.
   */
  private void chooseInfo(DataNode node) {
    KeyStats stats = node.data().stats();
    boolean isUnread = !node.skips.hasReadFailedCalls(stats);
    boolean isNeeded =
        stats.modules().errorReplies() > 0
            && ((master.settings().isLossless() && isUnread)
                || (node == master.current()
                    ? isUnread && master.nodes().stream().anyMatch(GroupSkips::hasErrors)
                    : hasErrors(node)));
    if (isNeeded && !node.skips.needsFailedCalls) {
      node.scheduleInfo();
    }
    node.skips.needsFailedCalls = isNeeded;
  }

  private Stream<SkipMemory> peers() {
    return new PeerMemories(master).all().map(StockMemory::skips);
  }

  private SkipMemory memory() {
    return master.stock.memory().skips();
  }
}
