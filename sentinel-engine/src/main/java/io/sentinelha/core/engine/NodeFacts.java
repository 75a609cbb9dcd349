package io.sentinelha.core.engine;

import io.sentinelha.quorum.snapshot.ServerVersion;
import io.sentinelha.quorum.snapshot.SnapshotReceiver;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * What a node's INFO reply says, in a few sections. Decisions, findings and commands all read it
 * under these names. To read another field, add a component to its section, and fill it in {@link
 * InfoParser}.
 *
 * <p>Unless a component can be empty, an absent number is 0, and an absent flag is false.
 */
public interface NodeFacts {

  /** After this uptime, a master's new writes outweigh the data that it lost in a restart. */
  long SETTLED_MILLIS = 60_000;

  /** False if the node has not replied yet. */
  boolean isKnown();

  Server server();

  Clients clients();

  Memory memory();

  Persistence persistence();

  Loading loading();

  Replication replication();

  Upstream upstream();

  Keyspace keyspace();

  Lossless lossless();

  Handover handover();

  Voting voting();

  default String runId() {
    return server().runId;
  }

  default boolean isLoading() {
    return loading().isRunning;
  }

  default boolean isMaster() {
    return replication().role.equals(Optional.of(Role.PRIMARY));
  }

  default boolean isReplica() {
    return replication().role.equals(Optional.of(Role.REPLICA));
  }

  /** Whether it has a master. A standby's head has, although the engine takes it for a master. */
  default boolean isReplicating() {
    return isReplica() || upstream().host.isPresent();
  }

  /** Whether it is a replica that is receiving a full sync. */
  default boolean isSyncing() {
    return !isMaster() && upstream().sync.isRunning;
  }

  default Optional<History> history() {
    return replication().history;
  }

  default OptionalLong keys() {
    return keyspace().total;
  }

  default KeyStats keyStats() {
    return keyspace().stats;
  }

  default Optional<Report> report() {
    return lossless().report;
  }

  /** What limits the snapshots that this node can take. */
  default SnapshotReceiver asReceiver(Endpoint address) {
    return new SnapshotReceiver(
        address.toString(), server().version, server().modules, memory().use.limit());
  }

  /**
   * The process.
   *
   * @param runId empty if it reports none, as is the zone
   * @param timeMicros its time of day
   * @param isFromFile whether it was started from a configuration file
   * @param isInCluster a data node is in cluster mode, or a supervisor has a member list
   * @param isSettled whether its uptime is at least {@link #SETTLED_MILLIS}
   */
  record Server(
      String runId,
      String zone,
      Optional<ServerVersion> version,
      Optional<String> valkeyVersion,
      List<String> modules,
      long timeMicros,
      Optional<Boolean> isFromFile,
      boolean isInCluster,
      boolean isSettled) {

    public boolean hasConfigFile() {
      return isFromFile.orElse(false);
    }

    /** False also if the node does not say. */
    public boolean lacksConfigFile() {
      return !isFromFile.orElse(true);
    }

    public Server withProcess(String id, boolean hasSettled) {
      return new Server(
          id,
          zone,
          version,
          valkeyVersion,
          modules,
          timeMicros,
          isFromFile,
          isInCluster,
          hasSettled);
    }
  }

  /**
   * The connections of clients, and what they have done.
   *
   * @param connected without replicas
   * @param limit {@code maxclients}
   * @param readOnlyErrors how many writes it has refused as a replica
   * @param replicaOfCalls those that succeeded, also as SLAVEOF; only the section {@code
   *     commandstats} has them
   */
  record Clients(long connected, long limit, long readOnlyErrors, long replicaOfCalls) {}

  /**
   * The memory, in bytes.
   *
   * @param datasetLimit how much data fits into a bundled server's memory
   * @param pendingFrees objects of an asynchronous flush that still take memory
   */
  record Memory(
      MemoryUse use, long dataset, long datasetLimit, long pendingFrees, long cachedScripts) {

    /** A server that names no policy evicts nothing. */
    public String evictionPolicy() {
      return use.isKnown() ? use.policy() : MemoryUse.NO_EVICTION;
    }
  }

  /** How the last attempt to write a file ended. */
  enum Outcome {
    OK,
    FAILED,
    UNKNOWN
  }

  /** The files that a restart would load. */
  record Persistence(AppendOnlyFile aof, Snapshots snapshots) {

    /** Whether it cannot write its append-only file, and so refuses writes as a master. */
    public boolean cannotWrite() {
      return aof.lastWrite == Outcome.FAILED;
    }
  }

  /**
   * The append-only file.
   *
   * @param hasEmptyBase as it has until the first rewrite has finished
   * @param failedRewrites since the last one that succeeded
   */
  record AppendOnlyFile(
      Optional<Boolean> enabled,
      boolean hasEmptyBase,
      Outcome lastWrite,
      boolean isRewriting,
      boolean isRewriteScheduled,
      Outcome lastRewrite,
      long failedRewrites) {

    public boolean isOn() {
      return enabled.orElse(false);
    }

    /** False also if the node does not say. */
    public boolean isOff() {
      return !enabled.orElse(true);
    }

    /** Whether a rewrite is running or scheduled. */
    public boolean isRewritePending() {
      return isRewriting || isRewriteScheduled;
    }
  }

  /**
   * The RDB file.
   *
   * @param saves since the process started
   */
  record Snapshots(boolean isSaving, Outcome lastSave, long saves) {}

  /** How far it has got with loading its data from disk. */
  record Loading(
      boolean isRunning, long totalBytes, long loadedBytes, long percent, long secondsLeft) {}

  /**
   * The node's role, its history and its replicas.
   *
   * @param connections {@code connected_slaves}; empty if the reply has no list of replicas
   * @param listed every line of that list
   * @param isFailingOver whether a FAILOVER command is pending, so that it refuses REPLICAOF
   */
  record Replication(
      Optional<Role> role,
      Optional<History> history,
      OptionalLong connections,
      List<ListedReplica> listed,
      Replicas attached,
      boolean isFailingOver) {

    /** The number of replicas, without links and backups. */
    public long replicas() {
      return connections.orElse(0) - listed.stream().filter(line -> !line.hasPort()).count();
    }

    /** The number of replicas that are online, and were silent for less than 5 s. */
    public long responsiveReplicas() {
      return listed.stream().filter(line -> line.hasPort() && line.hasAcknowledgedIn(4)).count();
    }

    public Replication with(Optional<Role> otherRole, Optional<History> otherHistory) {
      return new Replication(otherRole, otherHistory, connections, listed, attached, isFailingOver);
    }
  }

  /**
   * The attached replicas that a supervisor can monitor.
   *
   * @param synchronizing those that await or receive a full sync
   * @param silent those that have missed an acknowledgement
   * @param good {@code min_slaves_good_slaves}; -1 if the node has no guard
   */
  record Replicas(
      List<Endpoint> all, List<Endpoint> synchronizing, List<Endpoint> silent, int good) {

    public static final Replicas NONE = new Replicas(List.of(), List.of(), List.of(), -1);

    public Replicas {
      all = List.copyOf(all);
      synchronizing = List.copyOf(synchronizing);
      silent = List.copyOf(silent);
    }

    Replicas renamed(UnaryOperator<Endpoint> name) {
      return new Replicas(
          all.stream().map(name).toList(),
          synchronizing.stream().map(name).toList(),
          silent.stream().map(name).toList(),
          good);
    }
  }

  /**
   * A replica's side of the replication.
   *
   * @param host the master's, as the node spells it
   * @param isWritable whether it takes writes although it is a replica
   * @param isIncomplete whether a bundled replica had to skip a command from its master
   */
  record Upstream(
      Link link,
      Optional<String> host,
      OptionalInt priority,
      OptionalLong offset,
      Optional<Boolean> announced,
      boolean isWritable,
      boolean isIncomplete,
      Sync sync) {

    public Upstream with(Link otherLink, OptionalLong otherOffset) {
      return new Upstream(
          otherLink, host, priority, otherOffset, announced, isWritable, isIncomplete, sync);
    }
  }

  /**
   * A replica's connection to its master.
   *
   * @param downSeconds 0 if it is up; -1 if it has not been up since the start
   * @param refusesEmptyMaster a bundled replica keeps its data, because its master is empty
   * @param masterLostWrites the same, because its master restarted with less data
   */
  record Link(
      Optional<Endpoint> master,
      Optional<Boolean> up,
      long downSeconds,
      boolean refusesEmptyMaster,
      boolean masterLostWrites) {

    public static final Link NONE = new Link(Optional.empty(), Optional.empty(), 0, false, false);

    public boolean isUp() {
      return up.orElse(false);
    }

    /** False for a master, as is {@link #isUp}. */
    public boolean isDown() {
      return !up.orElse(true);
    }
  }

  /**
   * A full sync that the node is receiving.
   *
   * @param totalBytes 0 if the master streams its snapshot
   */
  record Sync(boolean isRunning, long readBytes, long totalBytes) {}

  /**
   * The keys.
   *
   * @param total in all databases; empty if the reply lacks this section
   * @param keys by the number of each database that has some
   * @param expiring those of them that have an expiry time
   * @param changes writes since the last snapshot; replication pings and PUBLISH do not count
   */
  record Keyspace(
      OptionalLong total,
      Map<Integer, Long> keys,
      Map<Integer, Long> expiring,
      long evictedKeys,
      long changes,
      KeyStats stats) {

    public boolean hasExpiringKeys() {
      return expiring.values().stream().anyMatch(count -> count > 0);
    }

    /** The keys in one database, or in all. */
    public long keysIn(Optional<Integer> database) {
      return database.isPresent()
          ? keys.getOrDefault(database.get(), 0L)
          : keys.values().stream().mapToLong(Long::longValue).sum();
    }

    Keyspace withTotal(OptionalLong count) {
      return new Keyspace(count, keys, expiring, evictedKeys, changes, stats);
    }
  }

  /** What costs a bundled server with {@code sync-replicas} writes that it has confirmed. */
  enum DataLostBy {
    RESTART,
    REBOOT,
    /** Also for a server that does not say. */
    NEITHER
  }

  /**
   * A bundled server's part in the failover protocol.
   *
   * @param report empty for Redis and Valkey. Its id is empty without {@code sync-replicas}
   * @param fencedIn the epoch of REPLICATION FENCE; 0 if the node is not fenced
   * @param awaitedReplicas those that had data which this master lost in a restart
   * @param awaitsFirstTerm whether {@code sync-requires-term} makes it wait for an election
   * @param leadsNoTerm whether it takes part in the protocol, but does not lead
   */
  record Lossless(
      Optional<Report> report,
      long fencedIn,
      Optional<String> awaitedReplicas,
      boolean awaitsFirstTerm,
      boolean leadsNoTerm,
      DataLostBy dataLostBy) {

    /** Whether it confirms nothing before an election, or before a replica returns. */
    public boolean withholdsConfirmations() {
      return awaitedReplicas.isPresent() || awaitsFirstTerm || leadsNoTerm;
    }

    public Lossless with(Optional<Report> otherReport, long fence) {
      return new Lossless(
          otherReport, fence, awaitedReplicas, awaitsFirstTerm, leadsNoTerm, dataLostBy);
    }
  }

  /**
   * A bundled master's handover at its shutdown.
   *
   * @param millisLeft how much longer it would wait; present only while it asks for a handover
   */
  record Handover(boolean isEnabled, OptionalLong millisLeft) {}

  /**
   * What a supervisor says about its part in elections.
   *
   * @param isSentinelHa false for a redis-sentinel
   * @param abstains whether it cannot lead
   * @param isInTilt whether tilt mode is the only reason for that
   * @param rememberedViews of its lossless groups of bundled servers, by master name
   */
  record Voting(
      boolean isSentinelHa,
      boolean abstains,
      boolean isInTilt,
      Map<String, View> rememberedViews) {}
}
