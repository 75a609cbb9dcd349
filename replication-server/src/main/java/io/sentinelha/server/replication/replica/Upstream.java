package io.sentinelha.server.replication.replica;

import io.sentinelha.resp.server.Client;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.engine.Registry;
import io.sentinelha.server.persist.file.StreamPosition;
import io.sentinelha.server.persist.load.SideLoad;
import io.sentinelha.server.replication.master.OwnParts;
import io.sentinelha.server.replication.replica.ReplicaOf.Master;
import io.sentinelha.server.replication.view.Participant;
import io.sentinelha.server.replication.wire.Dialer;
import io.sentinelha.server.replication.wire.IncomingDump;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this server's role and its link to the master: connects and retries, applies full and
 * partial syncs, and performs promotion, demotion and fencing.
 */
public final class Upstream implements MasterLinkOwner {

  private static final Logger log = LoggerFactory.getLogger(Upstream.class);
  private static final String UNBLOCKED =
      "UNBLOCKED force unblock from blocking operation, instance state changed (master ->"
          + " replica?)";

  private final OwnParts parts;
  private final Failover failover;
  private final Engine engine;
  private final ReplicaOf replicaOf = new ReplicaOf();
  private final EmptyMasters emptyMasters;
  private final LostWrites lostWrites;
  private final MissedCommand missedCommand;
  private final Standing standing;
  private final Fencing fencing;
  private final Connector connector;
  private final Fetch fetch;
  private final Retries retries;
  private @Nullable Executor helper;
  private @Nullable MasterLink link;

  /** The failover protocol state of the current link; null unless it began with sync-replicas. */
  private @Nullable ViewFollower follower;

  /** Whether a FAILOVER is in progress, so that the handshake must promote the peer. */
  private boolean handsOver;

  /** Whether this process was promoted, as opposed to started as a master. */
  private boolean wasPromoted;

  /** Supplies the offset up to which writes were confirmed to clients. */
  private LongSupplier confirmed = () -> 0;

  private long lastSecondMillis;
  private long downSinceMillis;

  /** The offset last acknowledged on this link. */
  private long acknowledged;

  /** Whether the last acknowledgement was held back, because the files were not ready. */
  private boolean owesAck;

  public Upstream(OwnParts parts) {
    this.parts = parts;
    this.engine = parts.engine();
    this.emptyMasters = new EmptyMasters(engine, parts.settings());
    this.lostWrites = new LostWrites(engine, parts.settings(), parts.ranking());
    this.standing = new Standing(parts);
    this.missedCommand = new MissedCommand(engine);
    this.retries = new Retries(engine);
    this.fencing = new Fencing(parts.persistence());
    this.connector = new Connector(parts, standing);
    this.fetch = new Fetch(this, connector, parts, standing);
    this.failover = new Failover(engine, parts.history(), parts.replicas(), this);
  }

  public Failover failover() {
    return failover;
  }

  public void register(Registry registry) {
    registry.setting(replicaOf);
    new ReplicaCommands(parts, this).register(registry);
    registry.beforeStart(this::start);
    registry.cron(this::cron);
    parts.settings().syncReplicas.onChange(this::relink);
  }

  /**
   * Sets how to connect to a master.
   *
   * @param other a thread dedicated to loading the master's RDB
   */
  public void connectBy(Dialer means, Executor other) {
    connector.use(means);
    helper = other;
  }

  /** Sets the source of the confirmed offset, which a demoted master must not lose. */
  public void confirmsBy(LongSupplier offset) {
    confirmed = offset;
  }

  /** Closes all links and cancels full syncs, at shutdown. */
  public void close() {
    connector.use(null);
    drop();
    parts.fullSyncs().close();
  }

  /** Reconnects after sync-replicas is toggled, because only then is the member ID sent. */
  private void relink() {
    boolean isOn = parts.settings().syncReplicas.value() > 0;
    if (isOn ? follower == null && isLinkUp() : follower != null) {
      reconnect();
    }
  }

  /** Reconnects now instead of at the next retry. */
  void reconnect() {
    drop();
    retries.reset();
    connectSoon();
  }

  private void start() {
    engine.replica(replicaOf.master() != null);
    fencing.start(engine.isReplica());
  }

  // --- State ---

  public boolean wasPromoted() {
    return wasPromoted;
  }

  /** Whether the master's command stream is being received. */
  public boolean isLinkUp() {
    MasterLink current = link;
    return current != null && current.isUp();
  }

  @Nullable MasterLink link() {
    return link;
  }

  @Nullable Master master() {
    return replicaOf.master();
  }

  /** When the link went down; 0 if it is up or has never been up. */
  long downSinceMillis() {
    return downSinceMillis;
  }

  public Fencing fencing() {
    return fencing;
  }

  Fetch fetch() {
    return fetch;
  }

  EmptyMasters emptyMasters() {
    return emptyMasters;
  }

  LostWrites lostWrites() {
    return lostWrites;
  }

  public MissedCommand missedCommand() {
    return missedCommand;
  }

  /** Whether the data is exactly that of the replication ID and offset. */
  public boolean isExact() {
    return !standing.isRough() && !missedCommand.isHalfDone();
  }

  /** The database that the master's stream has selected, for RDB files and the AOF. */
  public int database() {
    MasterLink current = isLinkUp() ? link : fetch.link();
    return current != null && current.isUp() ? current.database() : standing.database();
  }

  /** Adopts the position of the data loaded at start-up. */
  public void restored(StreamPosition position) {
    standing.restored(position);
  }

  /** Sends REPLCONF ACK if the link is up. */
  public void acknowledge() {
    MasterLink current = link;
    if (current != null && current.isUp()) {
      current.acknowledge();
    }
  }

  // --- Roles ---

  /**
   * Becomes a replica of the given master and lifts any fence. The data stays until a sync.
   *
   * @param byHand whether an operator sent the command; only an operator overrides a refusal
   */
  void follow(Master master, boolean byHand) {
    becomeReplicaOf(master, byHand);
    fencing.lift();
  }

  private void becomeReplicaOf(Master master, boolean byHand) {
    boolean wasMaster = !engine.isReplica();
    drop();
    if (parts.participant().state().leading()) {
      parts.participant().stepDown();
      parts.replicas().disconnectAll();
    }
    if (wasMaster) {
      lostWrites.demoted(parts.history(), confirmed.getAsLong());
    } else if (!master.sameAs(replicaOf.master())) {
      lostWrites.redirected(parts.history(), fencing.isUp() && standing.mayGoOn());
    } else if (byHand && (lostWrites.hasRefused() || emptyMasters.hasRefused())) {
      parts.participant().leave();
      lostWrites.letGo();
    }
    for (Client client : engine.blocking().all()) {
      if (!engine.ending().isAwaitedBy(client)) {
        engine.blocking().unblock(client, UNBLOCKED);
        client.closeAfterReply();
      }
    }
    engine.replica(true);
    if (wasMaster) {
      standing.wasMaster();
    }
    replicaOf.master(master);
    retries.reset();
    emptyMasters.ordered(byHand);
    connectSoon();
  }

  /** Makes this replica a master, under a new replication ID. */
  public void promote() {
    if (!engine.isReplica()) {
      return;
    }
    drop();
    fencing.lift();
    replicaOf.master(null);
    wasPromoted = true;
    handsOver = false;
    downSinceMillis = 0;
    emptyMasters.forget();
    lostWrites.forget();
    standing.becomesMaster(isExact());
    missedCommand.forget();
    if (parts.settings().syncReplicas.value() > 0 && !parts.stream().exists()) {
      parts.stream().create(); // Offsets advance only while there is a backlog.
    }
    parts.replicas().disconnectAll();
    // Otherwise the backlog could expire before replicas connect.
    parts.replicas().startCountingTime();
    parts.own().selectAgain();
    engine.replica(false);
  }

  /** Becomes a replica of the target, and promotes it with PSYNC FAILOVER. */
  void failOverTo(String host, int port) {
    follow(new Master(host, port), false);
    handsOver = true;
  }

  /**
   * Fences this replica durably and disconnects from the master.
   *
   * @throws IOException if the fence cannot be written; the state is then unchanged
   */
  void fence(long epoch) throws IOException {
    fencing.raise(epoch);
    dropMaster(); // Keep a running fetch: it may outlast one leader's attempt.
    log.warn(
        "fenced in epoch {} at offset {}: replication is stopped until the next REPLICAOF",
        epoch,
        parts.history().offset());
  }

  /**
   * Turns this master into a fenced replica.
   *
   * @throws IOException if the fence cannot be written; the state is then unchanged
   */
  void demote(long epoch, Master master) throws IOException {
    fencing.raise(epoch);
    becomeReplicaOf(master, false);
    log.warn("demoted and fenced in epoch {} at offset {}", epoch, parts.history().offset());
  }

  /** Lifts the fence and reconnects to the configured master. */
  void unfence() {
    fencing.lift();
    reconnect();
  }

  /** Closes the links to the master and to the source of a fetch. */
  public void drop() {
    fetch.end();
    dropMaster();
  }

  /** Closes the link to the master; the next retry opens it again if that is allowed. */
  void dropMaster() {
    MasterLink current = link;
    if (current != null) {
      current.end();
    }
  }

  // --- Timers ---

  private void cron() {
    if (!engine.isReplica() || engine.keys().isLoading()) {
      return;
    }
    MasterLink current = link;
    if (current != null) {
      current.tick(Retries.SECOND * parts.settings().timeout.value());
    } else if (retries.isDue()) {
      connect();
    }
    fetch.tick();
    relink();
    if (owesAck) {
      acknowledge();
    }
    if (engine.now() - lastSecondMillis >= Retries.SECOND) {
      lastSecondMillis = engine.now();
      fetch.everySecond();
      MasterLink still = link;
      if (still != null) {
        still.everySecond();
      }
    }
  }

  private void connectSoon() {
    retries.now();
    engine.scheduler().after(1, this::connect);
  }

  private void connect() {
    Master master = replicaOf.master();
    if (master == null
        || !connector.isOpen()
        || link != null
        || (fetch.link() != null && parts.participant().isManaged())
        || (fencing.isUp() && parts.settings().syncReplicas.value() == 0)
        || engine.keys().isLoading()
        || !retries.isDue()) {
      return;
    }
    retries.began();
    log.info("Connecting to MASTER {}:{}", master.host(), master.port());
    link = connector.dial(master, this, handsOver && standing.mayGoOn());
    log.info("MASTER <-> REPLICA sync started");
  }

  // --- Link callbacks ---

  @Override
  public void introduce(Handshake handshake) {
    connector.introduce(handshake);
    Participant participant = parts.participant();
    ViewFollower next =
        parts.settings().syncReplicas.value() > 0 ? new ViewFollower(participant) : null;
    follower = next;
    if (next != null) {
      Handshake.Sent judge = handsOver ? next::judgeSuccessor : next::judge;
      handshake.say(judge, "REPLCONF", ViewFollower.OPTION, participant.state().id());
    }
    if (!participant.isManaged()) {
      lostWrites.tell(handshake, standing, parts.history());
    }
    if (fencing.isUp()) {
      // A fenced replica takes no data, but a master that lost writes must still learn of it.
      handshake.askForNothing();
    }
  }

  @Override
  public SideLoad load(IncomingDump payload, SideLoad.Listener listener) {
    Executor other = helper;
    if (other == null) {
      throw new IllegalStateException("no helper");
    }
    String how = parts.settings().disklessLoad.value();
    boolean fromSocket =
        how.equals("swapdb") || (how.equals("on-empty-db") && EmptyMasters.keysOf(engine) == 0);
    handedOver();
    return parts
        .persistence()
        .loadAside(payload.pipe(), payload.size(), !fromSocket, other, listener);
  }

  private void handedOver() {
    if (handsOver) {
      handsOver = false;
      failover.succeeded();
    }
  }

  @Override
  public @Nullable String install(MasterLink from, SideLoad load) {
    String refusal =
        load.keys() > 0 || parts.participant().isManaged()
            ? null
            : emptyMasters.refusal(from, parts.history(), replicaOf.get());
    if (refusal != null) {
      return refusal;
    }
    parts.fullSyncs().close();
    parts.replicas().disconnectAll();
    Runnable adoptHistory =
        () -> {
          standing.begin(from.dumpId(), from.dumpOffset());
          missedCommand.forget();
        };
    parts.persistence().install(load, parts.settings().deleteSynced.value(), adoptHistory);
    if (load.keys() > 0) {
      parts.ranking().copied();
    }
    retries.synced();
    log.info("MASTER <-> REPLICA sync: Finished with success, {} keys", load.keys());
    return null;
  }

  @Override
  public int goOn(@Nullable String id) {
    handedOver();
    standing.goesOn(id);
    return standing.database();
  }

  /** With sync-replicas, acknowledges only what would survive a kill of this process. */
  @Override
  public long acknowledgeable() {
    ViewFollower views = follower;
    long offset = parts.history().offset();
    owesAck = views != null && !(parts.persistence().catchUp(offset) && views.mayAcknowledge());
    acknowledged = owesAck ? acknowledged : offset;
    return acknowledged;
  }

  @Override
  public void toldTerm(String term) {
    ViewFollower views = follower;
    if (views == null || !views.announced(term)) {
      parts.ranking().follow(term);
    }
  }

  @Override
  public void up(MasterLink from) {
    standing.flows(from);
    acknowledged = 0;
    downSinceMillis = 0;
    emptyMasters.forget();
    lostWrites.flows();
  }

  @Override
  public void lost(MasterLink from, Loss loss, String why) {
    boolean wasUp = from.isUp();
    link = null;
    follower = null;
    if (wasUp) {
      downSinceMillis = engine.now();
      standing.stopped(from, loss != Loss.UNUSABLE && loss != Loss.REFUSED);
    }
    if (loss == Loss.ENDED) {
      return;
    }
    String master = replicaOf.get();
    String what = wasUp ? "Connection with master lost" : "MASTER <-> REPLICA sync failed";
    log.warn("{}: {}: {}", what, master, why);
    if (loss == Loss.OUTDATED) {
      lostWrites.told(master, parts.history());
    } else if (loss == Loss.NOT_NOW && parts.participant().isManaged()) {
      lostWrites.accepted();
      handedOver();
    } else if (loss == Loss.NOT_NOW && fencing.isUp()) {
      lostWrites.accepted();
    }
    Refusal refusal = from.refusal();
    if (refusal != null) {
      missedCommand.refused(refusal, master);
    }
    if (retries.lost(from, loss, master)) {
      connectSoon();
    }
    if (handsOver && loss == Loss.REJECTED) {
      handsOver = false;
      failover.failed(why);
    }
  }
}
