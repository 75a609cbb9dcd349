package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.sim.SimulatedDataServer.SyncFault;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Simulates one server's replication, as master and as replica. A replica connects, resynchronizes
 * partially or fully, then applies the stream and acknowledges once a second. Client replies wait
 * for acknowledgements only if {@code sync-replicas} is set.
 */
final class SimulatedReplication {

  private enum State {
    DOWN,
    CONNECTING,
    /** A full sync is in progress; the old data is still present. */
    LOADING,
    UP
  }

  private static final int KEEP_ALIVE_CRONS = 2;

  /** The master's state for one replica. */
  private static final class Follower {
    final int link;
    long ackAt;
    boolean hasAcknowledged;
    long confirmed = -1;

    /** Whether the replica received this master's term in the handshake. */
    boolean isAdmitted;

    String memberId = "";

    /** The view that it had stored when it last acknowledged. */
    Optional<View> stored = Optional.empty();

    Follower(int link, long ackAt) {
      this.link = link;
      this.ackAt = ackAt;
    }
  }

  private final SimulatedDataServer me;

  // As a replica.
  private State state = State.DOWN;
  private int link;
  private long downSince = -1;
  private long lastReceivedAt;
  private boolean everUp;
  private boolean refusesMaster;
  private boolean hasOverflowed;

  /** The server to which a standby's link has connected it. */
  private Optional<SimulatedDataServer> behindLink = Optional.empty();

  /** The last view that the current link has announced. */
  private Optional<View> stored = Optional.empty();

  /** The link number at which a fetch began; -1 if none is under way. */
  private int fetching = -1;

  // As a master.
  private final Map<SimulatedDataServer, Follower> followers = new LinkedHashMap<>();
  private final List<Waiting> waiting = new ArrayList<>();

  /** The addresses that replicas outside the simulation announce. They acknowledge everything. */
  private final List<Endpoint> foreign = new ArrayList<>();

  /** The addresses of connections that their replicas have replaced. */
  private final List<Endpoint> abandoned = new ArrayList<>();

  /** A client reply that waits until enough replicas acknowledge an offset. */
  private record Waiting(int replicas, long offset, Runnable then) {}

  SimulatedReplication(SimulatedDataServer me) {
    this.me = me;
  }

  private SimulationRun world() {
    return me.world;
  }

  private long now() {
    return me.world.scheduler.now();
  }

  boolean isUp() {
    return state == State.UP;
  }

  /** Whether it is connected, or connecting, to this server through the link. */
  boolean isFedBy(SimulatedDataServer server) {
    return state != State.DOWN && link().isPresent() && behindLink.equals(Optional.of(server));
  }

  private Optional<SimulatedLink> link() {
    return me.follows()
        .flatMap(world()::host)
        .filter(SimulatedLink.class::isInstance)
        .map(SimulatedLink.class::cast);
  }

  private Optional<SimulatedDataServer> source() {
    return link().isPresent() ? behindLink : me.follows().flatMap(world()::server);
  }

  /** The link has closed its connection for this node. */
  void forgetLinked(SimulatedDataServer node) {
    followers.remove(node);
  }

  /**
   * Redis disconnects its own replicas when its history changes. Only a standby depends on that.
   */
  private void disconnectChain() {
    if (world().hasLink()) {
      disconnectFollowers();
    }
  }

  /** Whether its master is outside the lossless group, as after losing its disk. */
  boolean refusesMaster() {
    return refusesMaster;
  }

  boolean isLoading() {
    return state == State.LOADING;
  }

  private boolean awaitsSnapshotOf(SimulatedDataServer source) {
    return state == State.CONNECTING && source.config.fullSyncDelayMillis() > 0;
  }

  /** As in INFO: -1 when there was no link since the start. */
  long linkDownSeconds() {
    if (state == State.UP) {
      return 0;
    }
    return everUp ? (now() - downSince) / 1_000 : -1;
  }

  /** Drops all links, as when the process dies. */
  void forget() {
    link++;
    state = State.DOWN;
    everUp = false;
    dropFollowers();
  }

  /** Resets the state after a restart. */
  void begin() {
    refusesMaster = false;
    fetching = -1;
    link++;
    state = State.DOWN;
    everUp = false;
    followers.clear();
    waiting.clear();
  }

  void endFollowing() {
    fetching = -1;
    everUp = false; // Like Redis, report -1 until linked again.
    link++;
    state = State.DOWN;
    // The replicas hold a prefix of this stream, so they only need to reconnect.
    dropFollowers();
  }

  void beginFollowing() {
    refusesMaster = false;
    fetching = -1;
    link++;
    down();
    dropFollowers();
  }

  private void down() {
    if (state == State.UP || downSince < 0) {
      downSince = now();
    }
    state = State.DOWN;
    link++;
  }

  void whenConfirmed(int replicas, Runnable then) {
    waiting.add(new Waiting(replicas, me.data().offset(), then));
    if (!foreign.isEmpty()) {
      world().scheduler.in(1, () -> me.receive(this::answerConfirmed));
    }
  }

  /** Attaches a replica that no supervisor can reach, until this server changes its role. */
  void attachForeign(Endpoint announced) {
    foreign.add(announced);
  }

  /** Lists a silent connection beside the one that this replica uses. */
  void leaveSilent(Endpoint replica) {
    abandoned.add(replica);
  }

  void detachForeign() {
    foreign.clear();
  }

  private void confirmed(
      SimulatedDataServer replica, int number, long offset, Optional<View> view) {
    Follower follower = followers.get(replica);
    if (follower == null || follower.link != number || !me.isMaster()) {
      return;
    }
    if (follower.isAdmitted && !view.equals(me.participant.led())) {
      sendTo(replica, number); // A partition may have dropped the announcement.
      return;
    }
    follower.stored = view;

    follower.confirmed = Math.max(follower.confirmed, offset);
    answerConfirmed();
    me.participant.commit();
  }

  private void answerConfirmed() {
    List<Waiting> done = waiting.stream().filter(this::isDone).toList();
    waiting.removeAll(done);
    done.forEach(reply -> reply.then.run());
  }

  private boolean isDone(Waiting reply) {
    if (me.participant.isManaged()) {
      return me.participant
          .led()
          .filter(v -> v.confirmedOffset(this::offsetOf) >= reply.offset)
          .isPresent();
    }
    List<Endpoint> confirming = new ArrayList<>(foreign);
    List<Endpoint> behind = new ArrayList<>();
    followers.forEach((replica, follower) -> {
      if (follower.confirmed >= reply.offset) {
        confirming.add(replica.address);
      } else if (!isSilent(follower)) {
        behind.add(replica.address);
      }
    });
    return confirming.size() >= reply.replicas
        && me.barrier.map(proxy -> proxy.confirms(confirming, behind)).orElse(true);
  }

  /** What a member has acknowledged since it stored the current view; -1 for nothing. */
  long offsetOf(String id) {
    if (id.equals(me.participant.state().id())) {
      return me.data().offset();
    }
    for (Follower follower : followers.values()) {
      if (follower.memberId.equals(id) && follower.stored.equals(me.participant.led())) {
        return follower.confirmed;
      }
    }
    return -1;
  }

  /** Acknowledges the current offset to a master with {@code sync-replicas}. */
  private void confirmTo(SimulatedDataServer source) {
    if (source.isSynchronous() && !world().network.isCut(me, source)) {
      int number = link;
      long offset = me.data().offset();
      Optional<View> view = stored;
      world()
          .scheduler
          .in(
              world().network.latency(),
              () -> source.receive(() -> source.replication().confirmed(me, number, offset, view)));
    }
  }

  /** Drops the link to the master, which may be reconnected later. */
  void stopFollowing() {
    down();
  }

  /** The master's buffer for this replica overflows, so that it next offers a full sync. */
  void overflow() {
    hasOverflowed = true;
    down();
    connect();
  }

  /** REPLICATION FETCH; returns the error, if any. */
  Optional<String> fetch(LinkRequest.FetchStream request) {
    SimulatedDataServer source = world().server(request.from()).orElseThrow();
    if (me.isMaster() || !isWaitingIn(request.epoch()) || isUp() || isCutFrom(source)) {
      return Optional.of("ERR cannot fetch");
    }
    if (fetching < 0) {
      down();
      int number = link;
      fetching = number;
      Dataset copy = source.data().copy();
      boolean served = source.isRunning() && source.replication().isWaitingIn(request.epoch());
      boolean partial = copy.continues(me.data(), world().backlog());
      long millis =
          me.fetchMillis + (partial ? 2 * world().network.latency() : world().syncMillis());
      world()
          .scheduler
          .in(
              millis,
              () ->
                  me.receive(() ->
                      fetched(number, request, served ? Optional.of(copy) : Optional.empty())));
    }
    return Optional.empty();
  }

  private boolean isWaitingIn(long epoch) {
    return me.fence.isUpIn(epoch) || me.participant.state().isWaitingIn(epoch);
  }

  private void fetched(int number, LinkRequest.FetchStream request, Optional<Dataset> served) {
    if (number != fetching) {
      return;
    }
    fetching = -1;
    Position wanted = new Position(request.history(), request.offset());
    served.ifPresent(copy -> {
      if (copy.continues(me.data(), Long.MAX_VALUE)) {
        adoptStreamOf(copy);
        me.data().catchUp(copy, copy.offset());
      } else if (new Position(copy.stream(), copy.offset()).covers(wanted)) {
        me.replace(copy);
      }
    });
  }

  private void adoptStreamOf(Dataset source) {
    if (!source.stream().equals(me.data().stream())) {
      me.participant.changeHistory(() -> me.data().adoptStreamOf(source));
      disconnectChain();
    }
  }

  /** Closes all links after a new promise or term. Pending replies stay, as this master may win. */
  void closeLinks() {
    if (!me.isMaster() && state != State.DOWN) {
      down();
    }
    disconnectFollowers();
  }

  private void dropFollowers() {
    waiting.clear();
    foreign.clear();
    disconnectFollowers();
  }

  void disconnectFollowers() {
    for (Map.Entry<SimulatedDataServer, Follower> entry : new ArrayList<>(followers.entrySet())) {
      SimulatedDataServer replica = entry.getKey();
      int number = entry.getValue().link;
      if (me.isOff() || world().network.isCut(me, replica)) {
        continue; // The replica will time out.
      }
      world()
          .scheduler
          .in(world().network.latency(), () -> replica.replication().closedByMaster(number));
    }
    followers.clear();
  }

  private void closedByMaster(int number) {
    me.receive(() -> {
      if (number == link && state != State.DOWN) {
        down();
      }
    });
  }

  /** Once a second. */
  void cron(int count) {
    if (me.isMaster()) {
      if (!followers.isEmpty()) {
        followers.values().removeIf(f -> now() - f.ackAt > world().replicationTimeout());
        if (count % KEEP_ALIVE_CRONS == 0) {
          me.append(0);
        }
      }
      return;
    }
    if (state == State.DOWN) {
      connect();
    } else if (now() - lastReceivedAt > world().replicationTimeout()) {
      down();
      connect();
    } else if (state == State.UP) {
      acknowledge();
      source().ifPresent(this::confirmTo);
    }
  }

  /** Connects to the master if it is reachable. */
  void connect() {
    boolean isSilent = me.fence.isUp() || fetching >= 0;
    if (!me.isRunning() || me.isMaster() || isSilent || state != State.DOWN) {
      return;
    }
    behindLink = link().flatMap(proxy -> proxy.admit(me));
    SimulatedDataServer source = source().orElse(me);
    if (source == me || isCutFrom(source)) {
      return;
    }
    if (me.isSynchronous() && !source.isAlive()) {
      return; // The bundled server tries once a second.
    }

    state = State.CONNECTING;
    lastReceivedAt = now();
    int number = ++link;
    world()
        .scheduler
        .in(
            world().network.latency() + world().network.latency(),
            () -> source.receive(() -> source.replication().requested(me, number)));
  }

  /** Whether this replica rejects the source during the handshake. */
  private boolean refuses(SimulatedDataServer source) {
    SimulatedProtocolServer own = me.participant;
    refusesMaster = own.state().view().isPresent() && !source.participant.isManaged();
    return own.isManaged() && source.participant.led().filter(own.state()::mayFollow).isEmpty();
  }

  private boolean isCutFrom(SimulatedDataServer other) {
    return world().network.isCut(me, other) || world().network.isCut(other, me);
  }

  /** Handles a replica's PSYNC. */
  private void requested(SimulatedDataServer replica, int number) {
    SimulatedReplication its = replica.replication();
    boolean present = its.link == number && replica.isAlive() && !replica.isMaster();
    if (!present || isCutFrom(replica)) {
      return;
    }
    if ((!me.isMaster() && state != State.UP)
        || its.refuses(me)
        || its.link().filter(proxy -> !proxy.admitsRole(replica, me)).isPresent()) {
      world().scheduler.in(world().network.latency(), () -> its.closedByMaster(number));
      return;
    }
    me.createBacklog();
    boolean partial =
        replica.syncFault == SyncFault.NONE
            && !replica.isFlushed()
            && !its.hasOverflowed
            && me.data().continues(replica.data(), world().backlog());
    if (!partial
        && its.link().filter(proxy -> !proxy.admitsSnapshot(replica, me.data())).isPresent()) {
      world().scheduler.in(world().network.latency(), () -> its.closedByMaster(number));
      return;
    }
    Follower follower = new Follower(number, now());
    follower.isAdmitted =
        me.isLeading() && replica.isSynchronous() && !replica.participant.isOldRelease;
    follower.memberId = replica.participant.state().id();
    followers.put(replica, follower);
    if (partial) {
      long upTo = me.data().offset();
      String stream = me.data().stream();
      world()
          .scheduler
          .in(world().network.latency(), () -> its.continued(me, number, stream, upTo));
    } else if (me.config.fullSyncDelayMillis() == 0) {
      sendSnapshot(replica, number);
    } else {
      Runnable begin =
          () -> {
            if (follower.equals(followers.get(replica))) {
              sendSnapshot(replica, number);
            }
          };
      world().scheduler.in(me.config.fullSyncDelayMillis(), () -> me.receive(begin));
    }
  }

  private void sendSnapshot(SimulatedDataServer replica, int number) {
    SimulatedReplication its = replica.replication();
    Dataset copy = me.data().copy();
    its.hasOverflowed = false;
    world().scheduler.in(1, () -> its.loading(number));
    world()
        .scheduler
        .in(replica.fetchMillis + world().syncMillis(), () -> its.loaded(me, number, copy));
  }

  private void loading(int number) {
    me.receive(() -> {
      if (number == link && state == State.CONNECTING) {
        state = State.LOADING;
        me.aof.snapshotArrives(me.data(), now());
      }
    });
  }

  private void continued(SimulatedDataServer source, int number, String stream, long upTo) {
    me.receive(() -> {
      boolean valid =
          number == link
              && !world().network.isCut(source, me)
              && source.data().stream().equals(stream)
              && source.data().continues(me.data(), Long.MAX_VALUE);
      if (valid) {
        adoptStreamOf(source.data());
        if (me.streamDelayMillis == 0) {
          me.data().catchUp(source.data(), upTo);
        }
        up(source);
      } else if (number == link) {
        down();
      }
    });
  }

  private void loaded(SimulatedDataServer source, int number, Dataset copy) {
    me.receive(() -> {
      if (number != link) {
        return;
      }
      if (world().network.isCut(source, me)) {
        down();
        return;
      }
      if (me.syncFault == SyncFault.UNLOADABLE) {
        me.flush();
        down();
      } else if (me.syncFault == SyncFault.NONE) {
        me.replace(copy);
        disconnectChain();
        up(source);
      }
    });
  }

  private void up(SimulatedDataServer source) {
    state = State.UP;
    stored = Optional.empty();
    everUp = true;

    lastReceivedAt = now();
    acknowledge();
    confirmTo(source);
    // Send the writes made during the synchronization.
    source.replication().sendTo(me, link);
  }

  private void acknowledge() {
    SimulatedDataServer source = source().orElse(me);
    if (source == me || world().network.isCut(me, source)) {
      return;
    }
    int number = link;
    world()
        .scheduler
        .in(
            world().network.latency(),
            () -> source.receive(() -> source.replication().acknowledged(me, number)));
  }

  private void acknowledged(SimulatedDataServer replica, int number) {
    Follower follower = followers.get(replica);
    if (follower != null && follower.link == number) {
      follower.ackAt = now();
      follower.hasAcknowledged = true;
    } else if (replica.replication().link == number) {
      // The replica is using a link that the master has dropped.
      world()
          .scheduler
          .in(
              world().network.latency(),
              () -> {
                if (!world().network.isCut(me, replica)) {
                  replica.replication().closedByMaster(number);
                }
              });
    }
  }

  /** Sends new entries to all replicas. */
  void propagate() {
    for (Map.Entry<SimulatedDataServer, Follower> entry : followers.entrySet()) {
      sendTo(entry.getKey(), entry.getValue().link);
    }
  }

  private void sendTo(SimulatedDataServer replica, int number) {
    SimulatedReplication its = replica.replication();
    if (its.link != number || its.state != State.UP || world().network.isCut(me, replica)) {
      return; // Resent with the next entries after the partition heals.
    }
    Dataset source = me.data();
    long upTo = source.offset();
    Follower follower = followers.get(replica);
    boolean isAdmitted = follower != null && follower.link == number && follower.isAdmitted;
    Optional<View> view = me.participant.led().filter(any -> isAdmitted);
    world()
        .scheduler
        .in(
            world().network.latency() + replica.streamDelayMillis,
            () -> replica.receive(() -> its.arrived(number, source, upTo, view)));
  }

  private void arrived(int number, Dataset source, long upTo, Optional<View> view) {
    if (number != link || state != State.UP || !source.stream().equals(me.data().stream())) {
      return;
    }
    lastReceivedAt = now();
    boolean hasNews = upTo > me.data().offset();
    if (hasNews) {
      me.data().catchUp(source, upTo);
      propagate();
    }
    // Deliveries can be reordered in this model, unlike in a real stream.
    if (view.isPresent() && stored.filter(own -> !view.get().isAfter(own)).isEmpty()) {
      me.participant.follow(view.get());
      stored = view;
      hasNews = true;
    }
    if (hasNews) {
      source().ifPresent(this::confirmTo);
    }
  }

  int goodReplicas(long maxLag) {
    int good = foreign.size();
    for (Map.Entry<SimulatedDataServer, Follower> entry : followers.entrySet()) {
      // Redis counts a replica only once it is online.
      boolean hasGivenUp = entry.getKey().isMaster() && !entry.getValue().hasAcknowledged;
      if (now() - entry.getValue().ackAt <= maxLag
          && !hasGivenUp
          && !entry.getKey().replication().awaitsSnapshotOf(me)) {
        good++;
      }
    }
    return good;
  }

  List<Endpoint> attached() {
    List<Endpoint> all = new ArrayList<>(followers.size());
    // The link announces no port, so supervisors ignore it.
    followers.keySet().stream()
        .filter(r -> r.group.equals(me.group) || !world().hasLink())
        .forEach(replica -> all.add(replica.address));
    all.addAll(foreign);
    all.addAll(abandoned);
    return all;
  }

  /** The attached replicas that have missed an acknowledgement. */
  List<Endpoint> silent() {
    Stream<Endpoint> own =
        followers.entrySet().stream()
            .filter(entry -> isSilent(entry.getValue()))
            .map(entry -> entry.getKey().address);
    return Stream.concat(own, abandoned.stream()).toList();
  }

  private boolean isSilent(Follower follower) {
    return now() - follower.ackAt >= 3_000;
  }

  /** The attached replicas whose full sync is due or under way. */
  List<Endpoint> synchronizing() {
    return followers.keySet().stream()
        .filter(r -> r.replication().isLoading() || r.replication().awaitsSnapshotOf(me))
        .map(r -> r.address)
        .toList();
  }
}
