package io.sentinelha.core.sim;

import io.sentinelha.core.engine.AofState;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Event.PingReply;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.HandoverRequest;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.NodeFacts.Keyspace;
import io.sentinelha.core.engine.NodeFacts.Link;
import io.sentinelha.core.engine.NodeFacts.Loading;
import io.sentinelha.core.engine.NodeFacts.Memory;
import io.sentinelha.core.engine.NodeFacts.Replicas;
import io.sentinelha.core.engine.NodeFacts.Replication;
import io.sentinelha.core.engine.NodeFacts.Server;
import io.sentinelha.core.engine.NodeFacts.Sync;
import io.sentinelha.core.engine.NodeFacts.Upstream;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SyncDelaySettings;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.model.NodeSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/** A simulated Redis server, modelled as far as supervisors and clients can observe it. */
public final class SimulatedDataServer extends SimulatedHost {

  private static final long CRON_MILLIS = 1_000;
  private static final int SNAPSHOT_CRONS = 5;
  private static final Endpoint UNRELATED_REPLICA = new Endpoint("10.7.0.1", 6379);

  /** The name of the monitored master whose group it belongs to. */
  public final String group;

  private final SimulatedReplication replication = new SimulatedReplication(this);
  final SimulatedConfig config = new SimulatedConfig(this);
  final ReplicaFence fence = new ReplicaFence(this);
  final SimulatedProtocolServer participant = new SimulatedProtocolServer(this);
  final List<SimulatedClient> clients = new ArrayList<>();
  private String runId;
  private boolean wasRestarted;
  private long startedAt;
  private boolean lacksData;
  private boolean isFlushed;

  /** It restarted without a snapshot's replication ID, and has had no replication link since. */
  private boolean lacksBacklog;

  private boolean wasReconfigured;
  SyncFault syncFault = SyncFault.NONE;
  private final Set<String> forgottenStreams = new HashSet<>();
  private Optional<Endpoint> follows;
  private Dataset data;
  private Dataset file;
  private int priority = 100;
  private Guard guard = Guard.OFF;
  private long promotedAt = -1;
  private boolean isPromotedByHand;
  private long pausedUntil = -1;
  private long loadingUntil = -1;

  /** The number of role change commands received. */
  int roleChanges;

  /** A FAILOVER command waits for a replica: writes and PUBLISH block, and REPLICAOF is refused. */
  private boolean isFailingOver;

  private final Set<SimulatedConnection> blocked = new HashSet<>();

  /** A client's CLIENT PAUSE WRITE blocks PUBLISH, and all that follows it on a connection. */
  boolean isPausedByClient;

  private int crons;
  private boolean wasSynchronous;
  public boolean refusesTransactions;
  boolean refusesInfo;

  /** It stays a redis-server, and sync-replicas stands for clients that send WAIT. */
  boolean isAlwaysRedis;

  /**
   * Saving fails, so it answers PING and writes with an error (MISCONF), but accepts other
   * commands.
   */
  public boolean cannotSave;

  /** What INFO reports as availability_zone. */
  public String zone = "";

  /** It started from a file without a replication ID, such as redis-server's append-only file. */
  boolean lacksReplicationId;

  /** It restarts from an append-only file, and so with a new replication ID. */
  public boolean isAppendOnly;

  /** Until its next start. */
  public boolean hasSkippedCommands;

  final SimulatedStats stats = new SimulatedStats();

  public final SimulatedMemory memory = new SimulatedMemory();

  /** How long a replica waits for a full sync to begin: {@code repl-diskless-sync-delay}. */
  public long syncDelayMillis;

  /** Present if its clients write through a proxy, and not with their own WAIT. */
  Optional<SimulatedBarrier> barrier = Optional.empty();

  /** Whether the supervisors' user may not run CLIENT LIST. */
  boolean refusesClientList;

  /** It has {@code appendfsync always}. */
  boolean syncsEveryWrite;

  final SimulatedAof aof = new SimulatedAof();

  /** It is started with {@code --replicaof 127.0.0.1 0}. */
  boolean startsWithoutRole;

  /** How late it receives its master's stream, also the backlog after a partial sync. */
  public long streamDelayMillis;

  /** Whether this process has loaded keys, from a file or in a full sync. */
  private boolean hasLoaded;

  /** The keys that this process has expired or evicted as a master. */
  private long expired;

  private boolean isUnrelated;
  private boolean isStandalone;
  private boolean hasJustTakenAddress;

  public int promotions;

  /** Extra time that a full sync or REPLICATION FETCH takes. */
  long fetchMillis;

  SimulatedDataServer(
      SimulationRun world,
      String group,
      String name,
      Endpoint address,
      Optional<Endpoint> follows) {
    super(world, name, address);
    world.add(this);
    this.group = group;
    this.follows = follows;
    this.runId = world.newId();
    this.data = Dataset.empty(world.newId(), 0);
    this.file = data.copy();
    world.scheduler.in(1 + 37L * index % CRON_MILLIS, this::cron);
    follows.ifPresent(at -> world.scheduler.in(1, replication::connect));
  }

  public boolean isMaster() {
    return follows.isEmpty();
  }

  public Optional<Endpoint> follows() {
    return follows;
  }

  /** Whether this is a replica whose replication link is up. */
  public boolean isLinked() {
    return replication.isUp();
  }

  /** The time of its last REPLICAOF NO ONE, or -1. */
  public long promotedAt() {
    return promotedAt;
  }

  public Dataset data() {
    return data;
  }

  public Guard guard() {
    return guard;
  }

  public void setGuard(Guard value) {
    wasSynchronous |= guard.isSynchronous();
    guard = value;
  }

  public int priority() {
    return priority;
  }

  public void setPriority(int value) {
    priority = value;
  }

  /** Gives it unrelated data and an unreachable master, so that it has never synchronized. */
  public void makeForeign() {
    replication.forget();
    data = Dataset.foreign(world.newId());
    follows = Optional.of(new Endpoint("10.9.9.9", 1));
  }

  /** Its next start is as a master, since no file has its REPLICAOF. */
  void forgetMaster() {
    follows = Optional.empty();
  }

  /** Starts another application's master, which has a replica, at this dead server's address. */
  public void giveAddressAway() {
    giveAddressAway(false);
  }

  /** The same with the choice of a standalone server, which has no replica. */
  public void giveAddressAway(boolean standalone) {
    isStandalone = standalone;
    forgetMaster();
    isAppendOnly = false;
    restart(StartupData.FOREIGN);
    if (standalone) {
      data = data.withoutHistory(data.stream()); // Only a replica makes Redis count an offset.
      lacksBacklog = true;
    }
    file = data.copy();
    isUnrelated = true;
    hasJustTakenAddress = true;
  }

  /** Whether it is unrelated, and its process is the first at this address that is. */
  public boolean hasJustTakenAddress() {
    return hasJustTakenAddress;
  }

  /** Whether it is the server of another application. */
  public boolean isUnrelated() {
    return isUnrelated;
  }

  /** Gives it a configuration file with {@code repl-diskless-sync no}, as before Redis 7. */
  public void startFromOlderFile() {
    config.startFromFile(Map.of(SyncDelaySettings.DISKLESS, "no", SyncDelaySettings.DELAY, "5"));
  }

  /** Whether it delays full syncs, or has a file in which the supervisors can make it do so. */
  public boolean canDelayFullSyncs(boolean mayBeConfigured) {
    return syncDelayMillis > 0
        || (mayBeConfigured && config.hasFile() && !config.isReadOnly && !config.isDenied);
  }

  /** Sets keys that no checker tracks. */
  public void addKeys(int count) {
    for (int i = 0; i < count; i++) {
      append(0);
    }
  }

  /** A master evicts down to its limit. A replica ignores the limit. */
  private void evict() {
    while (isMaster() && !areWritesPaused() && memory.mustEvict(data.keys())) {
      world.observers().forEach(observer -> observer.evicts(this));
      append(Dataset.EVICTION);
      expired++;
    }
  }

  /** Whether it refuses writes because it is full and may not evict. */
  public boolean isOutOfMemory() {
    return memory.isExhausted(data.keys());
  }

  /** Sets keys with a time to live. */
  public void addExpiringKeys(int count) {
    for (int i = 0; i < count; i++) {
      append(Dataset.EXPIRING_KEY);
    }
  }

  /** Lets keys expire. Only a master deletes them, even one that refuses writes. */
  public void expire(long count) {
    for (long left = Math.min(count, data.expiring());
        left > 0 && isMaster() && isRunning();
        left--) {
      append(Dataset.EXPIRY);
      expired++;
    }
  }

  /** What goes wrong with a replica's full syncs. */
  public enum SyncFault {
    NONE,
    /** The transfer never ends; the replica keeps its old data. */
    ENDLESS,
    /**
     * The replica flushes its data and then cannot load the RDB, as if it came from a newer Redis.
     */
    UNLOADABLE
  }

  /** With a fault, the link breaks and only a full sync could restore it. */
  public void failSyncs(SyncFault fault) {
    syncFault = fault;
    if (fault != SyncFault.NONE && !isMaster()) {
      replication.stopFollowing();
    }
  }

  /** Like Redis, it goes on reporting the replication ID and offset of the data that it dropped. */
  void flush() {
    replace(Dataset.empty(data.stream(), data.offset()));
    isFlushed = true;
  }

  /** Whether it flushed for a full sync that it has not completed since. */
  public boolean isFlushed() {
    return isFlushed;
  }

  /** Whether its role or its master was ever changed. */
  public boolean wasReconfigured() {
    return wasReconfigured;
  }

  /** The data that a server finds on disk when it restarts. */
  public enum StartupData {
    /** All its data. */
    DATA,
    /** A snapshot from some seconds before the crash. */
    OLD,
    /** No data. */
    EMPTY,
    /** The data of an unrelated server. */
    FOREIGN
  }

  /** Replaces the file that {@link StartupData#OLD} loads. */
  void replaceFile(Dataset snapshot) {
    file = snapshot.copy();
  }

  long uptimeMillis() {
    return world.scheduler.now() - startedAt;
  }

  /** Whether it has ever restarted. */
  public boolean wasRestarted() {
    return wasRestarted;
  }

  /** Whether it lost part of this replication history in a restart. */
  public boolean hasForgotten(String replicationId) {
    return forgottenStreams.contains(replicationId);
  }

  public boolean hasEverLostData() {
    return !forgottenStreams.isEmpty();
  }

  /** Whether this is a master that restarted without data that its replicas may still have. */
  public boolean lacksData() {
    return lacksData;
  }

  @Override
  public void restart() {
    restart(StartupData.DATA);
  }

  /** Restarts in the role that it had when it died, unless it starts without one. */
  public void restart(StartupData wanted) {
    StartupData with =
        isFlushed && wanted == StartupData.DATA ? StartupData.OLD : wanted; // A flush is not saved.
    isFlushed = false;
    isUnrelated &= with != StartupData.EMPTY;
    hasJustTakenAddress = false;
    start();
    config.restart();
    if (startsWithoutRole) {
      follows = Optional.of(NodeSnapshot.NO_MASTER);
    }
    world.journal.note(this, "has " + with);
    runId = world.newId();
    wasRestarted = true;
    startedAt = world.scheduler.now();
    lacksData = with != StartupData.DATA && isMaster();
    if (with != StartupData.DATA) {
      forgottenStreams.add(data.history().id());
      forgottenStreams.add(data.history().previousId()); // A restart may have forked it.
    }
    Dataset before = data;
    data =
        switch (with) {
          case DATA -> aof.outdatedContent().orElse(data);
          case OLD -> file.copy();
          case EMPTY -> Dataset.empty(world.newId(), 0);
          case FOREIGN -> Dataset.foreign(world.newId());
        };
    if (with == StartupData.DATA || with == StartupData.OLD) {
      participant.restart(with == StartupData.DATA); // A reboot can leave an old file.
    } else {
      participant.loseDisk();
    }
    hasLoaded = data.keys() > 0 || (syncsEveryWrite && with != StartupData.EMPTY);
    aof.started(data, with == StartupData.EMPTY);
    expired = 0;
    hasSkippedCommands = false;
    barrier.ifPresent(SimulatedBarrier::connectionClosed);
    if (isAppendOnly) {
      participant.changeHistory(() -> data = data.withoutHistory(world.newId()));
    } else if (isMaster() && with != StartupData.EMPTY) {
      // The snapshot's replication ID becomes the previous one.
      participant.changeHistory(() -> data.fork(world.newId()));
    } else if (isAlwaysRedis) {
      data.forgetPrevious();
    }
    lacksBacklog = (isMaster() || startsWithoutRole) && (isAppendOnly || with == StartupData.EMPTY);
    stats.started(data, isAppendOnly && with == StartupData.DATA);
    replication.begin();
    switch (with) {
      case DATA -> {}
      case OLD -> replaced(before, SimulationObserver.Discard.OLD_FILE);
      case EMPTY -> replaced(before, SimulationObserver.Discard.EMPTY_START);
      case FOREIGN -> replaced(before, SimulationObserver.Discard.FOREIGN_FILE);
    }
    if (!isMaster()) {
      replication.connect();
    }
  }

  String runId() {
    return runId;
  }

  /** A replica attaches. Redis takes a new replication ID when it creates its backlog. */
  void createBacklog() {
    if (lacksBacklog && !isBundled()) {
      participant.changeHistory(() -> data.rename(world.newId()));
      data.forgetPrevious();
    }
    lacksBacklog = false;
  }

  void replace(Dataset by) {
    Dataset before = data;
    if (isAlwaysRedis) {
      by.forgetPrevious();
      lacksBacklog = false;
    }
    participant.changeHistory(() -> data = by);
    hasLoaded = by.keys() > 0;
    aof.fullSyncEnded(before, by, world.scheduler.now());
    isFlushed = false;
    stats.loaded(by);
    replaced(before, SimulationObserver.Discard.RESYNC);
  }

  private void replaced(Dataset before, SimulationObserver.Discard why) {
    for (SimulationObserver observer : world.observers()) {
      observer.replaced(this, before, why);
    }
  }

  @Override
  protected void died() {
    aof.died(world.scheduler.now());
    replication.forget();
    clients.clear();
    isFailingOver = false;
  }

  boolean areWritesPaused() {
    return world.scheduler.now() < pausedUntil;
  }

  SimulatedReplication replication() {
    return replication;
  }

  private void cron() {
    world.scheduler.in(CRON_MILLIS, this::cron);
    if (!isRunning()) {
      return;
    }
    crons++;
    if (crons % SNAPSHOT_CRONS == 0 && !isFlushed) {
      file = data.copy();
    }
    evict();
    replication.cron(crons);
  }

  /** The result of a write. */
  enum WriteResult {
    TAKEN,
    READONLY,
    NOREPLICAS,
    /** The write is blocked. */
    WAITS
  }

  /** Handles a client's write. */
  WriteResult write(int id) {
    if (!isMaster()) {
      return WriteResult.READONLY;
    }
    if (isFailingOver || areWritesPaused()) {
      return WriteResult.WAITS;
    }
    evict();
    if (cannotSave || isOutOfMemory() || (guard.isOn() && goodReplicas() < guard.minReplicas())) {
      return WriteResult.NOREPLICAS;
    }
    for (SimulationObserver observer : world.observers()) {
      observer.accepted(id, this);
    }
    append(id);
    return WriteResult.TAKEN;
  }

  /** Calls back once {@code sync-replicas} replicas have acknowledged all current data. */
  void whenConfirmed(Runnable then) {
    if (guard.isSynchronous()) {
      replication.whenConfirmed(guard.syncReplicas(), then);
    } else {
      then.run();
    }
  }

  /** Enables {@code sync-replicas}, as a promise does. */
  void requireSyncReplicas() {
    guard = guard.isSynchronous() ? guard : guard.withSyncReplicas(1);
  }

  /** Whether it is a bundled server; redis-server is modelled without sync-replicas. */
  private boolean isBundled() {
    return !isAlwaysRedis && (wasSynchronous || guard.isSynchronous());
  }

  /** Whether it is the master of a term of the failover protocol. */
  public boolean isLeading() {
    return participant.state().leading();
  }

  boolean isSynchronous() {
    return guard.isSynchronous();
  }

  void append(int entry) {
    data.append(entry);
    replication.propagate();
  }

  private int goodReplicas() {
    return replication.goodReplicas(1_000L * guard.maxLagSeconds());
  }

  @Override
  protected void handle(SimulatedConnection from, LinkRequest request) {
    long attempt = from.attempt();
    if ((isFailingOver || isPausedByClient)
        && (request instanceof LinkRequest.Hello || blocked.contains(from))) {
      blocked.add(from);
      return;
    }
    switch (request) {
      case LinkRequest.Ping _ -> {
        PingReply reply =
            isLoading() || replication.isLoading() ? PingReply.LOADING : PingReply.PONG;
        reply = cannotSave ? PingReply.OTHER : reply;
        from.toClient(new Event.PingAnswered(from.link(), attempt, reply));
      }
      case LinkRequest.Info _ -> answerInfo(from, false);
      case LinkRequest.FullInfo _ -> answerInfo(from, true);
      case LinkRequest.Hello hello -> {
        publish(hello.payload());
        if (startsWithoutRole && isMaster() && !areWritesPaused()) {
          append(Dataset.MESSAGE); // So even a master that refuses writes moves away from its fork.
        }
        for (SimulationObserver observer : world.observers()) {
          observer.helloPublished(this, hello.payload());
        }
        from.toClient(new Event.HelloAnswered(from.link(), attempt, hello.masterId(), true));
      }
      case LinkRequest.ChangeRole change -> changeRole(from, change);
      case LinkRequest.ReadGuard _ ->
          from.toClient(new Event.GuardRead(from.link(), attempt, Optional.of(guard)));
      case LinkRequest.ReadConfig read ->
          from.toClient(
              new Event.ConfigRead(from.link(), attempt, read.pattern(), config.read(read)));
      case LinkRequest.SetConfig set -> {
        config.set(set);
        from.toClient(new Event.ConfigChanged(from.link(), attempt));
      }
      case LinkRequest.SaveConfig save ->
          from.toClient(new Event.ConfigSaved(from.link(), attempt, config.save(save)));
      case LinkRequest.DisconnectReplicas _ -> {
        replication.disconnectFollowers();
        from.toClient(new Event.ReplicasDisconnected(from.link(), attempt));
      }
      case LinkRequest.ReadFileSettings _ ->
          from.toClient(new Event.FileSettingsRead(from.link(), attempt, config.fileSettings()));
      case LinkRequest.RewriteFile rewrite -> rewriteFile(from, rewrite);
      case LinkRequest.CloseBarriers _ -> {
        barrier.filter(any -> !refusesClientList).ifPresent(SimulatedBarrier::connectionClosed);
        from.toClient(
            new Event.BarriersClosed(
                from.link(), attempt, Optional.of("NOPERM").filter(any -> refusesClientList)));
      }
      case LinkRequest.SetGuard set -> {
        guard = set.guard();
        config.rewrite();
        from.toClient(new Event.GuardAnswered(from.link(), attempt, Optional.empty()));
      }
      case LinkRequest.SetEvictionPolicy set -> {
        memory.setPolicy(set.policy());
        from.toClient(new Event.EvictionPolicySet(from.link(), attempt));
      }
      case LinkRequest.PauseWrites pause -> {
        pausedUntil = world.scheduler.now() + pause.millis();
        if (pause.disconnectsClients()) {
          killClients();
        }
        from.toClient(new Event.WritesPaused(from.link(), attempt, Optional.empty()));
      }
      case LinkRequest.FenceReplica command ->
          answer(from, command.fenced() ? command.epoch() : 0, fence.apply(command));
      case LinkRequest.Demote command -> answer(from, command.epoch(), fence.demote(command));
      case LinkRequest.FetchStream fetch -> answer(from, fetch.epoch(), replication.fetch(fetch));
      case LinkRequest.Promise promise ->
          answer(from, promise.term().epoch(), participant.promise(promise.term()));
      case LinkRequest.Lead lead ->
          answer(from, lead.view().term().epoch(), participant.lead(lead, runId));
      case LinkRequest.RemoveMember remove ->
          from.toClient(
              new Event.MemberRemoved(from.link(), attempt, participant.remove(remove.id())));
      case LinkRequest.AddMember add -> answer(from, 0, participant.add(add));
      default -> throw new AssertionError("unexpected request to a data server:  " + request);
    }
  }

  private void rewriteFile(SimulatedConnection from, LinkRequest.RewriteFile request) {
    boolean isRefused = request.isRestart() ? config.isDenied : aof.refusesRewrite;
    from.toClient(new Event.FileRewriteAnswered(from.link(), from.attempt(), isRefused));
    if (isRefused) {
      return;
    }
    if (request.isRestart()) {
      aof.restart(data, world.scheduler.now());
      closeConnectionsExcept(from);
    } else {
      aof.rewrite(world.scheduler.now());
    }
  }

  private void answerInfo(SimulatedConnection to, boolean isFull) {
    Optional<NodeInfo> reply = refusesInfo ? Optional.empty() : Optional.of(info(isFull));
    reply.ifPresent(info -> world.observers().forEach(observer -> observer.reported(this, info)));
    to.toClient(new Event.InfoAnswered(to.link(), to.attempt(), reply));
  }

  private static void answer(SimulatedConnection to, long epoch, Optional<String> error) {
    to.toClient(new Event.ProtocolAnswered(to.link(), to.attempt(), epoch, error));
  }

  /** Publishes a handover request, as a bundled master does when it shuts down. */
  void requestHandover(HandoverRequest farewell) {
    publish(client -> new Event.PrimaryLeaves(client.link(), client.attempt(), farewell));
  }

  /** Publishes on the hello channel. */
  public void publish(String payload) {
    publish(client -> new Event.HelloHeard(client.link(), client.attempt(), payload));
  }

  private void publish(Function<SimulatedConnection, Event> message) {
    for (SimulatedConnection client : new ArrayList<>(inboundConnections)) {
      if (client.kind() == ChannelKind.PUBSUB) {
        Event heard = message.apply(client);
        client.toClient(heard);
        if (world.network.isDuplicated()) {
          world.scheduler.in(world.network.duplicateDelay(), () -> client.toClient(heard));
        }
      }
    }
  }

  /** Simulates loading the data set, during which commands fail with LOADING. */
  void loadFor(long millis) {
    loadingUntil = world.scheduler.now() + millis;
  }

  boolean isLoading() {
    return world.scheduler.now() < loadingUntil;
  }

  private void changeRole(SimulatedConnection from, LinkRequest.ChangeRole change) {
    roleChanges++;
    if (isLoading()) {
      Optional<String> error = Optional.of("LOADING Redis is loading the dataset in memory");
      from.toClient(new Event.RoleChangeAnswered(from.link(), from.attempt(), error));
      return;
    }
    if (change.stopsEviction() && !memory.setPolicy(MemoryUse.NO_EVICTION)) {
      from.toClient(
          new Event.RoleChangeAnswered(from.link(), from.attempt(), Optional.of("NOPERM")));
      return;
    }
    if (change.abortsFailover()) {
      abortFailover();
    }
    if (isFailingOver) {
      Optional<String> error = Optional.of("ERR REPLICAOF not allowed while failing over.");
      from.toClient(new Event.RoleChangeAnswered(from.link(), from.attempt(), error));
      return;
    }
    if (refusesTransactions && !change.withoutTransaction()) {
      Optional<String> error = Optional.of("EXECABORT Transaction discarded");
      from.toClient(new Event.RoleChangeAnswered(from.link(), from.attempt(), error));
      return;
    }
    if (change.guard().isOn()) {
      guard = change.guard();
    }
    isPromotedByHand = false;
    long promised = participant.state().promised().epoch();
    Optional<String> refusal =
        change.epoch().orElse(promised) < promised
            ? Optional.of("STALEEPOCH")
            : fence.rejection(change);
    boolean isByHand = change.withoutTransaction() && change.epoch().isEmpty();
    if (refusal.isEmpty() && (isByHand || isMaster() || !change.master().equals(follows))) {
      // A supervisor naming the current master does not lift a fence.
      if (change.forcesFullSync()) {
        participant.changeHistory(() -> data.fork(world.newId()));
      }
      replicaOf(change.master(), false);
    }
    config.rewrite();
    from.toClient(new Event.RoleChangeAnswered(from.link(), from.attempt(), refusal));
    closeConnectionsExcept(from);
  }

  private void closeConnectionsExcept(SimulatedConnection from) {
    for (SimulatedConnection other : new ArrayList<>(inboundConnections)) {
      if (other != from) {
        other.reset();
        if (isAlwaysRedis) {
          other.dropRequests();
        }
      }
    }
    killClients();
  }

  /** FAILOVER TO a replica that never catches up. */
  public void beginFailover() {
    isFailingOver = true;
  }

  /** FAILOVER ABORT by an operator. The model drops the blocked connections. */
  public void abortFailover() {
    isFailingOver = false;
    new ArrayList<>(inboundConnections)
        .stream().filter(blocked::remove).forEach(SimulatedConnection::reset);
  }

  /** Promotes it by hand, without a supervisor. */
  public void promoteByHand() {
    isPromotedByHand = true;
    replicaOf(Optional.empty());
  }

  /** Whether it was promoted by hand and no supervisor has reconfigured it since. */
  public boolean isPromotedByHand() {
    return isPromotedByHand;
  }

  /** REPLICAOF by an operator. */
  public void replicaOf(Optional<Endpoint> master) {
    replicaOf(master, true);
  }

  private void replicaOf(Optional<Endpoint> master, boolean isByOperator) {
    boolean promoted = master.isEmpty();
    if (promoted) {
      promotedAt = world.scheduler.now(); // This also counts for a server that is already a master.
    }
    boolean wasFenced = fence.isUp();

    fence.lift();
    if (master.equals(follows)) {
      if (wasFenced) {
        replication.connect();
      }
      return;
    }
    follows = master;
    lacksBacklog &= startsWithoutRole;
    isUnrelated = false;
    wasReconfigured = true;
    isFlushed &= !promoted;
    lacksData = false;
    participant.stepDown();
    if (promoted) {
      world.journal.note(this, "becomes a primary");
      participant.changeHistory(() -> data.fork(world.newId()));
      replication.endFollowing();
      aof.resume(world.scheduler.now());
      promotions++;
      for (SimulationObserver observer : world.observers()) {
        observer.promoted(this);
      }
    } else {
      world.journal.note(this, "follows another");
      world.observers().forEach(observer -> observer.repointed(this, isByOperator));
      replication.beginFollowing();
      replication.connect();
    }
  }

  private void killClients() {
    barrier.ifPresent(SimulatedBarrier::connectionClosed);
    List<SimulatedClient> attached = new ArrayList<>(clients);
    clients.clear();
    attached.forEach(client -> client.closedBy(this));
  }

  /** Its role, data and fence, for failure messages. */
  public String describe() {
    History own = data.history();
    return String.format(
        Locale.ROOT,
        "%s follows %s, has %.4s:%d after %.4s:%d, %s%s",
        this,
        follows.map(Endpoint::host).orElse("nobody"),
        own.id(),
        own.offset(),
        own.previousId(),
        own.forkedAt() - 1,
        participant.report(),
        fence.isUp() ? ", fenced in " + fence.epoch() : "");
  }

  /** Its INFO reply. */
  NodeInfo info() {
    return info(false);
  }

  private NodeInfo info(boolean isFull) {
    List<Endpoint> replicas = replication.attached();
    if (isUnrelated && !isStandalone && promotedAt < startedAt) {
      replicas.add(UNRELATED_REPLICA);
    }
    boolean replica = follows.isPresent();
    History history = lacksReplicationId ? new History(runId, "", 0, -1) : data.history();
    KeyStats keyStats =
        new KeyStats(
            data.expiring(),
            expired,
            hasLoaded ? KeyStats.Load.DATA : KeyStats.Load.NOTHING,
            isAppendOnly && !aof.isStopped(),
            hasSkippedCommands,
            isAlwaysRedis && isAppendOnly ? aof.state(world.scheduler.now()) : AofState.NONE,
            hasSkippedCommands ? 1 : stats.unexpectedErrors(),
            stats.moduleErrors(isFull),
            stats.backlogStart(isAlwaysRedis && replica && replication.linkDownSeconds() >= 0),
            memory.use(data.keys()),
            uptimeMillis() <= Timings.RECONNECTED);
    Link link =
        replica
            ? new Link(
                follows,
                Optional.of(replication.isUp()),
                replication.linkDownSeconds(),
                false,
                replication.refusesMaster())
            : Link.NONE;
    Replicas attached =
        new Replicas(
            replicas,
            replication.synchronizing(),
            replication.silent(),
            guard.isOn() ? goodReplicas() : -1);
    NodeInfo none = NodeInfo.NONE;
    return new NodeInfo(
        new Server(
            runId,
            zone,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            0,
            Optional.of(true).filter(_ -> config.hasFile()),
            false,
            uptimeMillis() >= NodeFacts.SETTLED_MILLIS),
        none.clients(),
        new Memory(keyStats.memory(), 0, 0, 0, 0),
        none.persistence(),
        new Loading(isLoading(), 0, 0, 0, 0),
        new Replication(
            Optional.of(replica ? Role.REPLICA : Role.PRIMARY),
            Optional.of(history),
            OptionalLong.empty(),
            List.of(),
            attached,
            isFailingOver),
        new Upstream(
            link,
            Optional.empty(),
            replica ? OptionalInt.of(priority) : OptionalInt.empty(),
            replica
                ? OptionalLong.of(lacksReplicationId || isFlushed ? 0 : data.offset())
                : OptionalLong.empty(),
            Optional.empty(),
            false,
            false,
            new Sync(replica && replication.isLoading(), 0, 0)),
        new Keyspace(
            OptionalLong.of(data.keys()),
            Map.of(),
            Map.of(),
            0,
            stats.changesSinceSave(data),
            keyStats),
        isBundled() ? participant.section(fence.isUp() ? fence.epoch() : 0) : none.lossless(),
        none.handover(),
        none.voting(),
        "");
  }
}
