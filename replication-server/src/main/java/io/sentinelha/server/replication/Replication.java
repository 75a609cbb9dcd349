package io.sentinelha.server.replication;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandGuard;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.replication.master.AckRequester;
import io.sentinelha.server.replication.master.ConnectedReplicas;
import io.sentinelha.server.replication.master.FullSyncCoordinator;
import io.sentinelha.server.replication.master.MinReplicasGuard;
import io.sentinelha.server.replication.master.ReplicaSetKeeper;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.master.ShutdownCatchUpWait;
import io.sentinelha.server.replication.master.ShutdownHandover;
import io.sentinelha.server.replication.master.SynchronousWrites;
import io.sentinelha.server.replication.master.TermAnnouncer;
import io.sentinelha.server.replication.master.WaitCommand;
import io.sentinelha.server.replication.rank.RankTracker;
import io.sentinelha.server.replication.replica.CoordinatedFailover;
import io.sentinelha.server.replication.replica.RoleManager;
import io.sentinelha.server.replication.stream.MasterStreamWriter;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.stream.ReplicationStream;
import io.sentinelha.server.replication.view.LosslessParticipant;
import io.sentinelha.server.replication.view.MemberGuard;
import io.sentinelha.server.replication.wire.ReplicationDialer;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The entry point to replication: creates the components of both roles and registers their commands
 * and hooks. Must be registered before {@link Persistence}.
 */
public final class Replication implements CommandFamily {

  private static final CommandError NO_KEYS =
      CommandError.of("ERR Replica can't interact with the keyspace");

  private final Persistence persistence;
  private final ReplicationSettings settings = new ReplicationSettings();
  private @Nullable ReplicationStream stream;
  private @Nullable RoleManager upstream;
  private @Nullable LosslessParticipant participant;

  public Replication(Persistence persistence) {
    this.persistence = persistence;
  }

  @Override
  public void register(DataCommandRegistry registry) {
    settings.register(registry);
    DataEngine engine = registry.engine();
    ReplicationHistory history = new ReplicationHistory(engine.newId());
    ReplicationStream stream = new ReplicationStream(history, settings);
    MasterStreamWriter own = new MasterStreamWriter(engine, history, stream);
    ConnectedReplicas replicas = new ConnectedReplicas(engine, settings, history);
    FullSyncCoordinator fullSyncs =
        new FullSyncCoordinator(engine, settings, persistence, history, stream, own, replicas);
    RankTracker ranking = new RankTracker(persistence, history, settings);
    LosslessParticipant participant =
        new LosslessParticipant(engine, persistence, history, ranking, settings);
    ReplicationContext parts =
        new ReplicationContext(
            engine,
            settings,
            persistence,
            history,
            stream,
            own,
            replicas,
            fullSyncs,
            ranking,
            participant);
    RoleManager upstream = new RoleManager(parts);
    CoordinatedFailover failover = upstream.failover();
    this.stream = stream;
    this.upstream = upstream;
    this.participant = participant;
    settings.backlogSize.onChange(stream::trim);
    engine.memory().replicationBytes(stream::length);
    BacklogBudget backlog = new BacklogBudget(parts);
    registry.endOfIteration(backlog::apply).cron(backlog::apply);
    engine.eviction().beforeRefusal(backlog::giveWay);
    registry
        .table(Replication.class, "replication.txt")
        .on("failover", failover::failover)
        .on("role", call -> ReplicationInfo.role(parts, upstream, call))
        .info("Replication", line -> ReplicationInfo.write(parts, upstream, line))
        .info("Memory", line -> ReplicationInfo.memory(stream, settings, line))
        .propagation(own);
    AckRequester acks = new AckRequester(engine.pause(), own);
    ReplicaSetKeeper keeper = new ReplicaSetKeeper(parts);
    SynchronousWrites synced = new SynchronousWrites(parts, acks, keeper);
    upstream.unmanaged().setConfirmedOffset(synced::confirmed);
    MasterDataLossDetector claims = new MasterDataLossDetector(parts, synced);
    SyncCommands commands =
        new SyncCommands(
            history, stream, replicas, fullSyncs, participant, upstream, synced, claims);
    registry
        .on("replconf", commands::replconf)
        .on("psync", commands::psync)
        .on("sync", commands::sync)
        .guard(CommandGuard.GuardStage.FEED, Replication::rejectKeyspaceCommand)
        .set(true);
    upstream.register(registry);
    MemberGuard.register(registry, settings, participant);
    MinReplicasGuard minReplicas = new MinReplicasGuard(parts);
    minReplicas.register(registry);
    ViewCommands views = new ViewCommands(participant, replicas, upstream, keeper, minReplicas);
    registry
        .on("replication|promise", views::promise)
        .on("replication|lead", views::lead)
        .on("replication|add", views::add)
        .on("replication|remove", views::remove)
        .cron(keeper::cron);
    replicas.onAck(afterScript(engine, keeper::commit));
    ReplicationRestorer continuity = new ReplicationRestorer(parts, upstream, synced, claims);
    TermAnnouncer terms = new TermAnnouncer(parts, synced, upstream.unmanaged()::term);
    settings.syncReplicas.onChange(terms::applySetting);
    settings.syncReplicas.onChange(keeper::cron); // A higher k applies to the very next write.
    registry
        .beforeStart(() -> continuity.register(persistence))
        .onRole(isReplica -> claims.clear())
        .endOfIteration(terms::endOfIteration);
    registerWaits(registry, parts, failover, acks, synced);
  }

  /** Call after the engine is opened. Unlike that, this may write to the data directory. */
  public void start() {
    upstream().unmanaged().start();
  }

  private void registerWaits(
      DataCommandRegistry registry,
      ReplicationContext parts,
      CoordinatedFailover failover,
      AckRequester acks,
      SynchronousWrites synced) {
    DataEngine engine = parts.engine();
    ConnectedReplicas replicas = parts.replicas();
    WaitCommand waits = new WaitCommand(parts, acks);
    ShutdownCatchUpWait shutdown = new ShutdownCatchUpWait(parts);
    ShutdownHandover handOver = new ShutdownHandover(parts, shutdown);
    ReplicationCron periodicTasks = new ReplicationCron(parts, failover);
    settings.syncReplicas.onChange(synced::applySetting);
    replicas.onAck(synced::check);
    replicas.onAck(afterScript(engine, waits::check));
    replicas.onAck(afterScript(engine, shutdown::check));
    replicas.onAck(afterScript(engine, failover::check));
    registry
        .on("wait", waits::waitForReplicas)
        .on("waitaof", waits::waitForFsync)
        .cron(waits::cron)
        .shutdownDelay(handOver)
        .info("Replication", handOver::info)
        .beforeStart(synced::applySetting)
        .cron(periodicTasks::cron)
        .cron(synced::check)
        .onRole(isReplica -> synced.changedRole())
        .cron(shutdown::check)
        .cron(handOver::check)
        .onRole(handOver::changedRole)
        .cron(failover::check)
        .endOfIteration(acks::endOfIteration)
        .endOfIteration(replicas::endOfIteration);
  }

  /** Defers a task until a busy script ends. ACKs are processed during a script; timers are not. */
  private static Runnable afterScript(DataEngine engine, Runnable task) {
    return () -> {
      if (engine.executor().isInScript()) {
        engine.scheduler().after(0, task);
      } else {
        task.run();
      }
    };
  }

  /** Rejects keyspace commands on a replica's replication connection. */
  private static @Nullable CommandError rejectKeyspaceCommand(
      ServerClient client, Command command, Args args) {
    boolean aboutKeys =
        client.replicaFeed() != null
            && (command.has(CommandFlag.WRITE)
                || command.has(CommandFlag.READONLY)
                || command.has(CommandFlag.MAY_REPLICATE));
    return aboutKeys ? NO_KEYS : null;
  }

  /** Starts the backlog without waiting for a replica. */
  public void createBacklog() {
    Objects.requireNonNull(stream, "not registered").createIfAbsent();
  }

  /** Closes the link to the master and cancels full syncs, at shutdown. */
  public void close() {
    upstream().links().close();
    Objects.requireNonNull(participant).close();
  }

  /**
   * Sets how to connect to a master.
   *
   * @param helper a thread dedicated to loading the master's RDB
   */
  public void setDialer(ReplicationDialer dialer, Executor helper) {
    upstream().links().setDialer(dialer, helper);
  }

  private RoleManager upstream() {
    return Objects.requireNonNull(upstream, "not registered");
  }
}
