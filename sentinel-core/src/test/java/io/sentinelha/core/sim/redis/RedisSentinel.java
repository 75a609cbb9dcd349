package io.sentinelha.core.sim.redis;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.sim.SimulatedConnection;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A model of Redis Sentinel, for simulating mixed groups. As in Redis, saves are synchronous, and
 * unsaved state (the candidate it voted for, down states) is lost in a crash.
 */
public final class RedisSentinel extends SimulatedSentinel {

  private final String runId;
  private final SplittableRandom random;
  private final Map<String, RedisMasterState> masters = new LinkedHashMap<>();
  private final Map<LinkId, Holder> byLink = new HashMap<>();
  private final RedisPeerHandler gossip = new RedisPeerHandler(this, masters);
  private DurableState disk;
  private long lastLink;
  private long lastMaster;

  long currentEpoch;
  private long previousTick = RedisInstanceState.NEVER;
  private long tiltSince = RedisInstanceState.NEVER;

  private record Holder(RedisMasterState master, RedisInstanceState instance, boolean isPeer) {}

  public RedisSentinel(
      SimulationRun world,
      String name,
      Endpoint address,
      DurableState initial,
      SplittableRandom random) {
    super(world, name, address);
    world.add(this);
    this.runId = initial.myId();
    this.random = random;
    this.disk = initial;
    load();
  }

  private void load() {
    masters.clear();
    byLink.clear();
    currentEpoch = disk.currentEpoch().value();
    for (DurableState.Primary p : disk.primaries()) {
      RedisInstanceState node = newInstance(p.address(), Role.PRIMARY);
      RedisMasterState master = new RedisMasterState(p.name(), ++lastMaster, p.settings(), node);
      register(master, node, false);
      master.configEpoch = p.configEpoch().value();
      master.leaderEpoch = p.leaderEpoch().value();
      p.replicas().forEach(r -> addReplica(master, r));
      p.peers().forEach(peer -> addPeer(master, peer.runId(), peer.address()));
      masters.put(p.name(), master);
    }
  }

  RedisInstanceState newInstance(Endpoint address, Role role) {
    return new RedisInstanceState(address, new LinkId(++lastLink), role, localNow());
  }

  void register(RedisMasterState master, RedisInstanceState instance, boolean isPeer) {
    byLink.put(instance.link, new Holder(master, instance, isPeer));
  }

  void addReplica(RedisMasterState master, Endpoint address) {
    if (!address.equals(master.node.address) && !master.replicas.containsKey(address)) {
      RedisInstanceState replica = newInstance(address, Role.REPLICA);
      master.replicas.put(address, replica);
      register(master, replica, false);
    }
  }

  RedisInstanceState addPeer(RedisMasterState master, String id, Endpoint address) {
    RedisInstanceState peer = newInstance(address, Role.PRIMARY);
    peer.runId = id;
    master.peers.put(id, peer);
    register(master, peer, true);
    return peer;
  }

  // Queries from the simulation.

  @Override
  public String runId() {
    return runId;
  }

  @Override
  public void begin() {
    for (RedisMasterState master : masters.values()) {
      publishEvent("+monitor", subject(master) + " quorum " + master.settings.quorum());
    }
    planTick();
  }

  @Override
  public void restart() {
    start();
    load();
    previousTick = RedisInstanceState.NEVER;
    tiltSince = RedisInstanceState.NEVER;
    begin();
  }

  @Override
  protected void died() {
    for (Holder holder : byLink.values()) {
      close(holder.instance);
    }
    byLink.clear();
  }

  @Override
  public Optional<Endpoint> addressOf(String masterName) {
    return Optional.ofNullable(masters.get(masterName)).map(RedisMasterState::address);
  }

  @Override
  public boolean isFailingOver(String masterName) {
    return master(masterName).stage != RedisMasterState.Stage.NONE;
  }

  @Override
  public int peersOf(String masterName) {
    return master(masterName).peers.size();
  }

  @Override
  public int replicasOf(String masterName) {
    return master(masterName).replicas.size();
  }

  @Override
  public PersistedElectionState persistedState(String masterName) {
    return RedisSavedState.promises(disk, masterName);
  }

  private RedisMasterState master(String masterName) {
    return Optional.ofNullable(masters.get(masterName)).orElseThrow();
  }

  // Events and persistence.

  void publishEvent(String event, String details) {
    announce(new Notice(Notice.Level.WARNING, event, details));
  }

  String subject(RedisMasterState master) {
    return "master " + master.name + " " + hostAndPort(master.node.address);
  }

  String subject(RedisMasterState master, RedisInstanceState of) {
    if (of == master.node) {
      return subject(master);
    }
    boolean peer = master.peers.containsValue(of);
    String kind = peer ? "sentinel " + of.runId : "slave " + of.address;
    return kind
        + " "
        + hostAndPort(of.address)
        + " @ "
        + master.name
        + " "
        + hostAndPort(master.node.address);
  }

  static String hostAndPort(Endpoint address) {
    return address.host() + " " + address.port();
  }

  /** Saves synchronously. If the disk fails, the in-memory state still takes effect. */
  void flush() {
    if (!diskFails()) {
      disk = RedisSavedState.of(disk, currentEpoch, masters.values());
    }
  }

  int randomBelow(int bound) {
    return random.nextInt(bound);
  }

  void adopt(long epoch) {
    currentEpoch = epoch;
    flush();
    publishEvent("+new-epoch", Long.toString(epoch));
  }

  /** Grants one vote per master and epoch, to the first candidate that asks. */
  Optional<String> vote(RedisMasterState master, long epoch, String candidate) {
    if (epoch > currentEpoch) {
      adopt(epoch);
    }
    if (master.leaderEpoch < epoch && currentEpoch <= epoch) {
      master.leader = Optional.of(candidate);
      master.leaderEpoch = currentEpoch;
      flush();
      publishEvent("+vote-for-leader", candidate + " " + epoch);
      if (!candidate.equals(runId)) {
        master.failoverStart = localNow() + randomBelow(RedisPeriods.DESYNC);
      }
    }
    return master.leader;
  }

  boolean isTilted() {
    return tiltSince != RedisInstanceState.NEVER;
  }

  // The timer.

  private void planTick() {
    int hertz = 10 + randomBelow(10);
    int thisLife = incarnation();
    long due = localNow() + 1_000 / hertz;
    world.scheduler.in(untilLocal(due), () -> wake(thisLife));
  }

  private void wake(int thatLife) {
    if (thatLife != incarnation() || !isAlive()) {
      return;
    }
    receive(() -> {
      tick();
      planTick();
    });
  }

  private void tick() {
    long now = localNow();
    long passed = now - previousTick;
    if (previousTick != RedisInstanceState.NEVER
        && (passed < 0 || passed > RedisPeriods.TILT_TRIGGER)) {
      tiltSince = now;
      publishEvent("+tilt", "#tilt mode entered");
    }
    previousTick = now;
    if (isTilted() && now - tiltSince > RedisPeriods.TILT) {
      tiltSince = RedisInstanceState.NEVER;
      publishEvent("-tilt", "#tilt mode exited");
    }
    for (RedisMasterState master : masters.values()) {
      new RedisMonitor(this, master).tick();
    }
    // Switch at most one master per tick: the last one that is ready.
    List<RedisMasterState> ready = new ArrayList<>();
    masters.values().stream()
        .filter(m -> m.stage == RedisMasterState.Stage.UPDATE)
        .forEach(ready::add);
    if (!ready.isEmpty()) {
      RedisMasterState last = ready.getLast();
      RedisInstanceState promoted = last.promoted;
      if (promoted != null) {
        moveTo(last, promoted.address);
      }
    }
  }

  /** Switches to a new master address. Peers are kept and all other state is reset. */
  void moveTo(RedisMasterState master, Endpoint to) {
    Endpoint from = master.node.address;
    publishEvent("+switch-master", master.name + " " + hostAndPort(from) + " " + hostAndPort(to));
    List<Endpoint> replicas = new ArrayList<>(master.replicas.keySet());
    replicas.add(from);
    for (RedisInstanceState node : master.dataNodes()) {
      forget(node);
    }
    master.replicas.clear();
    long lastAttempt = master.node.lastAttempt;
    master.node = newInstance(to, Role.PRIMARY);
    master.node.lastAttempt = lastAttempt; // Redis keeps the link and its retry time.
    register(master, master.node, false);
    master.objectivelyDownSince = RedisInstanceState.NEVER;
    master.leader = Optional.empty();
    master.promoted = null;
    master.forced = false;
    master.failoverStart = -2 * master.settings.failoverTimeoutMillis();
    master.enter(RedisMasterState.Stage.NONE, localNow());
    for (Endpoint replica : replicas) {
      addReplica(master, replica);
      RedisInstanceState added = master.replicas.get(replica);
      if (added != null) {
        publishEvent("+slave", subject(master, added));
      }
    }
    for (RedisInstanceState peer : master.peers.values()) {
      peer.saysDown = false;
      peer.leader = Optional.empty();
      peer.lastHello = RedisInstanceState.NEVER;
    }
    flush();
  }

  void forget(RedisInstanceState instance) {
    close(instance);
    byLink.remove(instance.link);
  }

  // Links.

  void open(RedisInstanceState to, ChannelKind kind) {
    long attempt = ++to.attempts;
    SimulatedConnection connection = connect(to.link, kind, attempt, to.address, 60_000);
    long now = localNow();
    if (kind == ChannelKind.COMMAND) {
      to.command = connection;
      to.commandOpen = false;
      to.commandSince = now;
    } else {
      to.pubsub = connection;
      to.pubsubSince = now;
      to.lastHeard = now;
    }
  }

  void close(RedisInstanceState instance) {
    closeCommand(instance);
    closePubsub(instance);
  }

  void closeCommand(RedisInstanceState instance) {
    if (instance.command != null) {
      instance.command.closedByClient();
      instance.command = null;
    }
  }

  void closePubsub(RedisInstanceState instance) {
    if (instance.pubsub != null) {
      instance.pubsub.closedByClient();
      instance.pubsub = null;
    }
  }

  /** Sends on the command link. Returns false if the link is not open. */
  boolean sendCommand(RedisInstanceState to, LinkRequest request) {
    if (to.command == null || !to.commandOpen) {
      return false;
    }
    send(to.command, request);
    return true;
  }

  @Override
  protected void onEvent(SimulatedConnection connection, Event event) {
    Holder holder = byLink.get(connection.link());
    if (holder == null) {
      return;
    }
    RedisInstanceState instance = holder.instance;
    if (event instanceof Event.ChannelOpened) {
      if (connection == instance.command) {
        instance.commandOpen = true;
        sendCommand(instance, new LinkRequest.Ping());
      }
    } else if (event instanceof Event.ChannelClosed) {
      if (connection == instance.command) {
        instance.command = null;
      } else if (connection == instance.pubsub) {
        instance.pubsub = null;
      }
    } else {
      new RedisReplyHandler(this, holder.master, instance, holder.isPeer).handle(event);
    }
  }

  // Requests from peers.

  @Override
  protected void handle(SimulatedConnection from, LinkRequest request) {
    long attempt = from.attempt();
    switch (request) {
      case LinkRequest.Ping _ ->
          from.toClient(new Event.PingAnswered(from.link(), attempt, Event.PingReply.PONG));
      case LinkRequest.Info _ ->
          from.toClient(new Event.InfoAnswered(from.link(), attempt, Optional.of(NodeInfo.NONE)));
      case LinkRequest.Hello hello -> {
        onHello(hello.payload());
        from.toClient(new Event.HelloAnswered(from.link(), attempt, hello.masterId(), true));
      }
      case LinkRequest.IsDown question -> answer(from, question, gossip.answerDownQuery(question));
      case LinkRequest.SendSummary unknown ->
          from.toClient(
              new Event.SummaryAnswered(
                  from.link(), attempt, unknown.masterId(), Optional.empty()));
      default -> throw new AssertionError("unexpected request to a Redis Sentinel:  " + request);
    }
  }

  /** Handles a hello message, received through Pub/Sub or directly from the peer. */
  void onHello(String payload) {
    gossip.onHello(payload);
  }
}
