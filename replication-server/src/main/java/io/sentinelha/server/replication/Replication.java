package io.sentinelha.server.replication;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.Guard;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.engine.Registry;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.replication.master.Acknowledgements;
import io.sentinelha.server.replication.master.FullSyncs;
import io.sentinelha.server.replication.master.HandOverWait;
import io.sentinelha.server.replication.master.OwnParts;
import io.sentinelha.server.replication.master.ReplicaSetKeeper;
import io.sentinelha.server.replication.master.ReplicaWaits;
import io.sentinelha.server.replication.master.Replicas;
import io.sentinelha.server.replication.master.ShutdownWait;
import io.sentinelha.server.replication.master.SyncedWrites;
import io.sentinelha.server.replication.master.Terms;
import io.sentinelha.server.replication.rank.Ranking;
import io.sentinelha.server.replication.replica.Failover;
import io.sentinelha.server.replication.replica.Upstream;
import io.sentinelha.server.replication.stream.History;
import io.sentinelha.server.replication.stream.OwnStream;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.stream.ReplicationStream;
import io.sentinelha.server.replication.view.Participant;
import io.sentinelha.server.replication.wire.Dialer;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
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
  private @Nullable Upstream upstream;

  public Replication(Persistence persistence) {
    this.persistence = persistence;
  }

  @Override
  public void register(Registry registry) {
    settings.register(registry);
    Engine engine = registry.engine();
    History history = new History(engine.newId());
    ReplicationStream stream = new ReplicationStream(history, settings);
    OwnStream own = new OwnStream(engine, history, stream);
    Replicas replicas = new Replicas(engine, settings, history);
    FullSyncs fullSyncs =
        new FullSyncs(engine, settings, persistence, history, stream, own, replicas);
    Ranking ranking = new Ranking(persistence, history, settings);
    Participant participant = new Participant(engine, persistence, history, ranking, settings);
    OwnParts parts =
        new OwnParts(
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
    Upstream upstream = new Upstream(parts);
    Failover failover = upstream.failover();
    this.upstream = upstream;
    settings.backlogSize.onChange(stream::trim);
    registry
        .table(Replication.class, "replication.txt")
        .on("failover", failover::failover)
        .on("role", call -> ReplicationInfo.role(parts, upstream, call))
        .info("Replication", line -> ReplicationInfo.write(parts, upstream, line))
        .info("Memory", line -> ReplicationInfo.memory(stream, settings, line))
        .propagation(own);
    Acknowledgements acks = new Acknowledgements(engine, own);
    ReplicaSetKeeper keeper = new ReplicaSetKeeper(parts);
    SyncedWrites synced = new SyncedWrites(parts, acks, keeper);
    upstream.confirmsBy(synced::confirmed);
    Claims claims = new Claims(parts, synced);
    SyncCommands commands = new SyncCommands(parts, upstream, synced, claims);
    registry
        .on("replconf", commands::replconf)
        .on("psync", commands::psync)
        .on("sync", commands::sync)
        .guard(Guard.Place.FEED, Replication::keepsToItself)
        .set(true);
    upstream.register(registry);
    ViewCommands views = new ViewCommands(parts, upstream, keeper);
    registry
        .on("replication|promise", views::promise)
        .on("replication|lead", views::lead)
        .on("replication|add", views::add)
        .on("replication|remove", views::remove)
        .cron(keeper::cron);
    replicas.onAck(afterScript(engine, keeper::commit));
    Continuity continuity = new Continuity(parts, upstream, synced, claims);
    Supplier<String> term = () -> ranking.term(upstream.fencing().epoch(), upstream.wasPromoted());
    Terms terms = new Terms(parts, synced, term);
    settings.syncReplicas.onChange(terms::switched);
    settings.syncReplicas.onChange(keeper::cron); // A higher k applies to the very next write.
    registry
        .beforeStart(() -> continuity.register(persistence))
        .onRole(isReplica -> claims.forget())
        .endOfTurn(terms::endOfTurn);
    registerWaits(registry, parts, failover, acks, synced);
  }

  private void registerWaits(
      Registry registry,
      OwnParts parts,
      Failover failover,
      Acknowledgements acks,
      SyncedWrites synced) {
    Engine engine = parts.engine();
    Replicas replicas = parts.replicas();
    ReplicaWaits waits = new ReplicaWaits(parts, acks);
    ShutdownWait shutdown = new ShutdownWait(parts);
    HandOverWait handOver = new HandOverWait(parts, shutdown);
    Upkeep upkeep = new Upkeep(parts, failover);
    settings.syncReplicas.onChange(synced::switched);
    Guard.Switch least =
        registry.guard(
            Guard.Place.REPLICAS, (client, command, args) -> waits.mayWrite(client, command));
    settings.minReplicas.onChange(() -> least.set(settings.minReplicas.value() > 0));
    replicas.onAck(synced::check);
    replicas.onAck(afterScript(engine, waits::check));
    replicas.onAck(afterScript(engine, shutdown::check));
    replicas.onAck(afterScript(engine, failover::check));
    registry
        .on("wait", waits::waitForReplicas)
        .endDelay(handOver)
        .beforeStart(synced::switched)
        .cron(upkeep::cron)
        .cron(synced::check)
        .onRole(isReplica -> synced.changedRole())
        .cron(shutdown::check)
        .cron(handOver::check)
        .onRole(handOver::changedRole)
        .cron(failover::check)
        .endOfTurn(acks::endOfTurn)
        .endOfTurn(replicas::endOfTurn);
  }

  /** Defers a task until a busy script ends. ACKs are processed during a script; timers are not. */
  private static Runnable afterScript(Engine engine, Runnable task) {
    return () -> {
      if (engine.executor().isInScript()) {
        engine.scheduler().after(0, task);
      } else {
        task.run();
      }
    };
  }

  /** Rejects keyspace commands on a replica's replication connection. */
  private static @Nullable CommandError keepsToItself(Client client, Command command, Args args) {
    boolean aboutKeys =
        client.feed() != null
            && (command.has(CommandFlag.WRITE)
                || command.has(CommandFlag.READONLY)
                || command.has(CommandFlag.MAY_REPLICATE));
    return aboutKeys ? NO_KEYS : null;
  }

  /** Closes the link to the master and cancels full syncs, at shutdown. */
  public void close() {
    upstream().close();
  }

  /**
   * Sets how to connect to a master.
   *
   * @param helper a thread dedicated to loading the master's RDB
   */
  public void connectBy(Dialer dialer, Executor helper) {
    upstream().connectBy(dialer, helper);
  }

  private Upstream upstream() {
    return Objects.requireNonNull(upstream, "not registered");
  }
}
