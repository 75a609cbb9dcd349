package io.sentinelha.core.engine;

import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.Succession;
import java.util.List;
import java.util.Optional;

/**
 * What a supervisor saves about a lossless group of stock servers, which store none of it
 * themselves. Losing any part can make a failover wait. Only {@code setBack} and {@code skips} are
 * needed to keep it right, and only after a replica has been chained, or has had an error.
 *
 * @param vouches whether it has forgotten no failover that it accepted after its master's
 * @param leader that has made the last configuration of which that is known
 * @param witnesses the run IDs of the servers that have caught up since they started
 * @param proxy the one that applications were last sent to. They never get the master instead
 * @param setBack the run IDs of those that may have copied a lagging replica since they did
 */
public record StockMemory(
    boolean vouches,
    Optional<Leader> leader,
    List<String> witnesses,
    List<String> setBack,
    ForkLog forks,
    Optional<Succession> succession,
    Optional<ReplicaSetRecord> replicaSet,
    SkipMemory skips,
    Optional<Endpoint> proxy) {

  public static final StockMemory NONE =
      new StockMemory(
          false,
          Optional.empty(),
          List.of(),
          List.of(),
          ForkLog.NONE,
          Optional.empty(),
          Optional.empty(),
          SkipMemory.NONE,
          Optional.empty());

  /** A supervisor in one of its elections. */
  public record Leader(long epoch, String id) {}

  public StockMemory {
    witnesses = List.copyOf(witnesses);
    setBack = List.copyOf(setBack);
  }

  public StockMemory vouching(boolean value) {
    return new StockMemory(
        value, leader, witnesses, setBack, forks, succession, replicaSet, skips, proxy);
  }

  public StockMemory withLeader(Optional<Leader> by) {
    return new StockMemory(
        vouches, by, witnesses, setBack, forks, succession, replicaSet, skips, proxy);
  }

  public StockMemory withWitnesses(List<String> runIds) {
    return new StockMemory(
        vouches, leader, runIds, setBack, forks, succession, replicaSet, skips, proxy);
  }

  public StockMemory withSetBack(List<String> runIds) {
    return new StockMemory(
        vouches, leader, witnesses, runIds, forks, succession, replicaSet, skips, proxy);
  }

  public StockMemory with(ForkLog log) {
    return new StockMemory(
        vouches, leader, witnesses, setBack, log, succession, replicaSet, skips, proxy);
  }

  public StockMemory withSuccession(Optional<Succession> last) {
    return new StockMemory(
        vouches, leader, witnesses, setBack, forks, last, replicaSet, skips, proxy);
  }

  public StockMemory withReplicaSet(Optional<ReplicaSetRecord> saved) {
    return new StockMemory(
        vouches, leader, witnesses, setBack, forks, succession, saved, skips, proxy);
  }

  public StockMemory with(SkipMemory errors) {
    return new StockMemory(
        vouches, leader, witnesses, setBack, forks, succession, replicaSet, errors, proxy);
  }

  public StockMemory withProxy(Optional<Endpoint> announced) {
    return new StockMemory(
        vouches, leader, witnesses, setBack, forks, succession, replicaSet, skips, announced);
  }
}
