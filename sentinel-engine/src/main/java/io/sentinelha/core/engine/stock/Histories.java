package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.StockText;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.StockState;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.stock.Server;
import io.sentinelha.quorum.stock.Succession;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Saves what INFO shows only for a while: the promotions, the order of the masters, and the
 * processes that have caught up. Without these, a leader may have to wait.
 */
record Histories(MonitoredMaster master) {

  static Optional<ReplicationPosition> position(DataNode node) {
    return node.data()
        .history()
        .map(h ->
            ReplicationPosition.fromInfo(
                h.id(), Math.max(0, h.offset()), h.previousId(), h.forkedAt()));
  }

  /** Of the present configuration. */
  private Optional<Succession> succession() {
    return memory().succession().filter(last -> last.epoch() == master.configEpoch.value());
  }

  void reported(DataNode node) {
    if (node.info().isLoading()) {
      return;
    }
    // A replica reports only where it joined a history, which can be before that began.
    position(node)
        .filter(any -> node.info().linkedUntil() == EngineTime.NEVER)
        .flatMap(ReplicationPosition::origin)
        .filter(fork -> StockText.fits(fork.parent()) && StockText.fits(fork.child()))
        .ifPresent(fork -> master.remember(memory().with(memory().forks().with(fork))));
    saveWitnesses(List.of());
    if (node == master.current() && !node.info().isReplica()) {
      master.stock.masterSeen(node.infoNotBefore());
      noteStops(node);
      if (master.configEpoch.equals(Epoch.ZERO) && memory().vouches()) {
        // No leader has made the first configuration.
        savablePosition(node)
            .filter(
                at -> succession().filter(first -> first.start().id().equals(at.id())).isEmpty())
            .ifPresent(at ->
                master.remember(
                    memory().withSuccession(Optional.of(new Succession(0, at, List.of(), false)))));
      }
    }
    master.stock.closing().ifPresent(closing -> close(closing, node));
  }

  /** Keeps the first position, since a busy replica never has the latest one. */
  private void noteStops(DataNode ofMaster) {

    Optional<ReplicationPosition> now =
        position(ofMaster)
            .filter(any ->
                ofMaster.infoNotBefore() > master.stock.configuredAt()
                    && new Witnesses(master).isWitness(ofMaster));
    List<Endpoint> ended =
        master.nodes().stream()
            .filter(n -> n.link.isRefusedSince(ofMaster.infoNotBefore()))
            .map(n -> n.address)
            .filter(at -> !ofMaster.info().attached().contains(at))
            .toList();
    now.ifPresent(
        at -> master.stock.replicasEnded(ended, new StockState.Stop(master.configEpoch, at)));
  }

  /** See {@link Server#stoppedAt}. */
  Optional<ReplicationPosition> stoppedAt(DataNode node) {
    return master
        .stock
        .stopOf(node.address)
        .filter(stop ->
            stop.epoch().equals(master.configEpoch)
                && node.info().linkedUntil() == EngineTime.NEVER)
        .map(StockState.Stop::at);
  }

  void learn(StockMemory peer) {
    master.remember(memory().with(memory().forks().joinedWith(peer.forks())));
    saveWitnesses(peer.witnesses());
    peer.succession()
        .filter(last ->
            last.epoch() == master.configEpoch.value()
                || (last.isCommitted() && last.epoch() < master.configEpoch.value()))
        .ifPresent(this::save);
  }

  /** A leader has been elected. Its configuration will close the histories that it knows by now. */
  void beginClosing(Epoch epoch) {
    Set<String> seen = new LinkedHashSet<>();
    master.stock.beginClosing(epoch, seen);
    master.nodes().forEach(this::noteHistory);
    memory()
        .succession()
        .ifPresent(last -> {
          seen.add(last.start().id());
          seen.addAll(last.closed());
        });
    memory().forks().entries().forEach(entry -> seen.add(entry.fork().child()));
  }

  /** The leader announces this master, whose position it has read since. */
  void announced(DataNode chosen) {
    master
        .stock
        .closing()
        .ifPresent(closing ->
            savablePosition(chosen)
                .filter(any -> new Witnesses(master).isWitness(chosen))
                .ifPresent(at -> save(closing, at)));
  }

  /** The server has had no master since before the commit, so its history is an earlier one. */
  void noteHistory(DataNode node) {
    master
        .stock
        .closing()
        .ifPresent(closing ->
            savablePosition(node).map(ReplicationPosition::id).ifPresent(closing.seen()::add));
  }

  void committed(long now) {
    master.stock.committed(now);
    succession().map(Succession::committed).ifPresent(this::save);
    master.current().scheduleInfo();
  }

  /**
   * A master without a backlog takes another ID when its first replica attaches, and may fail
   * before it reports that. A replica's full sync from it shows as much.
   */
  private void close(StockState.Closing closing, DataNode node) {
    Optional<ReplicationPosition> position = savablePosition(node);
    if (master.configEpoch.isAfter(closing.epoch())) {
      master.stock.endClosing();
    } else if (closing.committedAt() != EngineTime.NEVER
        && node.link.isOpenSince(closing.committedAt())
        && node.infoNotBefore() >= closing.committedAt()
        && position.isPresent()
        && (node == master.current() ? !node.info().isReplica() : hasCopiedMaster(node, closing))) {
      save(closing, position.get());
      if (node != master.current() || !node.info().attached().isEmpty()) {
        master.stock.endClosing();
      }
    }
  }

  private boolean hasCopiedMaster(DataNode node, StockState.Closing closing) {
    return node.info().linkedUntil() != EngineTime.NEVER
        && node.info().replicatesFrom(master.address())
        && !node.data().hasForked()
        && position(node).filter(at -> !closing.seen().contains(at.id())).isPresent();
  }

  private void save(StockState.Closing closing, ReplicationPosition start) {
    Succession next =
        new Succession(
            closing.epoch().value(),
            start,
            List.copyOf(closing.seen()),
            closing.committedAt() != EngineTime.NEVER);
    save(memory().succession().map(next::after).orElse(next));
    closing.seen().add(start.id());
  }

  private void save(Succession next) {
    master.remember(
        memory()
            .withSuccession(
                memory().succession().map(own -> own.or(next)).or(() -> Optional.of(next))));
  }

  private static Optional<ReplicationPosition> savablePosition(DataNode node) {
    return position(node).filter(at -> StockText.fits(at.id()));
  }

  private void saveWitnesses(List<String> ofPeer) {
    master.remember(
        memory()
            .withWitnesses(
                runIds(
                    memory().witnesses(),
                    n -> isBeyondDoubt(n) || ofPeer.contains(n.info().runId())))
            .withSetBack(
                runIds(
                    memory().setBack().stream().filter(id -> !running().contains(id)).toList(),
                    n -> n.witness.mayBeSetBack())));
  }

  /** A saved run ID may belong to a server that has not answered yet. */
  private List<String> runIds(List<String> saved, Predicate<DataNode> isAdded) {
    List<String> running = running();
    Stream<String> kept = saved.stream().filter(id -> running.contains(id) || running.contains(""));
    Stream<String> seen =
        master.nodes().stream().filter(isAdded).map(n -> n.info().runId()).filter(StockText::fits);
    return Stream.concat(kept, seen).distinct().toList();
  }

  private List<String> running() {
    return master.nodes().stream().map(n -> n.info().runId()).toList();
  }

  /** A master that has started with its role is not, while a replica may show that it lost data. */
  private static boolean isBeyondDoubt(DataNode node) {
    return node.witness.hasCaughtUp() && node.restartTracker.witnesses().isEmpty();
  }

  /** The process has ended. */
  void forgetWitness(String runId) {
    master.remember(
        memory()
            .withWitnesses(memory().witnesses().stream().filter(id -> !id.equals(runId)).toList()));
  }

  private StockMemory memory() {
    return master.stock.memory();
  }
}
