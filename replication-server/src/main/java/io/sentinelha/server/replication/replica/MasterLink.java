package io.sentinelha.server.replication.replica;

import static io.sentinelha.server.keyspace.NotificationClass.STREAM;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.persist.load.SideLoad;
import io.sentinelha.server.replication.replica.MasterLinkOwner.Loss;
import io.sentinelha.server.replication.stream.History;
import io.sentinelha.server.replication.stream.ReplicationStream;
import io.sentinelha.server.replication.wire.Dialer;
import io.sentinelha.server.replication.wire.IncomingDump;
import io.sentinelha.server.replication.wire.LineBuffer;
import io.sentinelha.server.replication.wire.LinkOutput;
import io.sentinelha.server.replication.wire.MasterWire;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection from a replica to its master, through all stages: handshake, optional RDB
 * transfer, and command stream. Its {@link MasterLinkOwner} decides what happens to the data.
 */
final class MasterLink implements Dialer.Receiver, Handshake.Partner, Reception.Listener {

  private static final Logger log = LoggerFactory.getLogger(MasterLink.class);

  /** The time allowed for the rest of a partly received line. */
  private static final long LINE_MILLIS = 5000;

  private static final long PAUSE_LOOK_MILLIS = 2;

  private final Engine engine;
  private final ReplicationStream stream;
  private final MasterLinkOwner owner;
  private final LinkOutput output = new LinkOutput();
  private final LineBuffer line = new LineBuffer();
  private final Handshake handshake;
  private final ByteArrayOutputStream held = new ByteArrayOutputStream();
  private LinkStage stage = LinkStage.CONNECTING;
  private @Nullable MasterWire wire;
  private @Nullable Reception reception;
  private @Nullable Client client;
  private @Nullable Applier applier;
  private String dumpId = "";
  private long dumpOffset;

  /** Whether the master supports only SYNC, and therefore no acknowledgements. */
  private boolean isOld;

  private long lastReadMillis;
  private long upMillis;

  /**
   * Creates a link. {@link #open} must follow.
   *
   * @param id the replication ID to resume, or {@code ?} for a full sync
   * @param handsOver whether to promote the peer with PSYNC FAILOVER
   */
  MasterLink(
      Engine engine,
      History history,
      ReplicationStream stream,
      MasterLinkOwner owner,
      String id,
      boolean handsOver) {
    this.engine = engine;
    this.stream = stream;
    this.owner = owner;
    this.lastReadMillis = engine.now();
    long from = id.equals("?") ? -1 : history.offset() + 1;
    this.handshake = new Handshake(this, output, id, from, handsOver);
  }

  void open(MasterWire connection) {
    wire = connection;
    output.to(connection);
  }

  LinkStage stage() {
    return stage;
  }

  boolean isUp() {
    return stage == LinkStage.STREAM;
  }

  long lastReadMillis() {
    return lastReadMillis;
  }

  /** When the command stream started. */
  long upMillis() {
    return upMillis;
  }

  /** The RDB being received or loaded, or null. */
  @Nullable IncomingDump dump() {
    Reception running = reception;
    return running == null ? null : running.dump();
  }

  /** The number of received stream bytes that are not yet part of the offset. */
  long pending() {
    Applier running = applier;
    return running == null ? 0 : running.pending() + held.size();
  }

  /** The database that the stream has selected. */
  int database() {
    Client running = client;
    return running == null ? 0 : DataSession.of(running).db().index();
  }

  /** The command that stopped the stream, or null. */
  @Nullable Refusal refusal() {
    Applier running = applier;
    return running == null ? null : running.refusal();
  }

  /** Whether the master supports only SYNC. */
  boolean isOld() {
    return isOld;
  }

  String dumpId() {
    return dumpId;
  }

  long dumpOffset() {
    return dumpOffset;
  }

  // --- Input ---

  @Override
  public void connected() {
    if (stage == LinkStage.CONNECTING) {
      log.info("Non blocking connect for SYNC fired the event.");
      stage = LinkStage.HANDSHAKE;
      lastReadMillis = engine.now();
      handshake.begin();
    }
  }

  @Override
  public void received(byte[] bytes, int from, int to) {
    lastReadMillis = engine.now();
    int at = from;
    while (at < to && stage != LinkStage.OVER) {
      switch (stage) {
        case HANDSHAKE, ANNOUNCEMENT -> at = lineFrom(bytes, at, to);
        case TRANSFER -> at = transferred(bytes, at, to);
        case STREAM -> {
          streamed(bytes, at, to);
          return;
        }
        default -> {
          held.write(bytes, at, to - at); // Stream bytes after the RDB; reading is suspended.
          return;
        }
      }
    }
  }

  private int lineFrom(byte[] bytes, int from, int to) {
    int at = line.take(bytes, from, to, engine.now());
    String text = line.complete();
    if (text != null) {
      take(text);
    } else if (line.isTooLong()) {
      lose(Loss.UNUSABLE, "the master sent an overlong line");
    }
    return at;
  }

  private void take(String text) {
    if (stage == LinkStage.HANDSHAKE) {
      handshake.line(text);
      return;
    }
    if (text.isEmpty()) {
      return; // A keep-alive while the master prepares the RDB.
    }
    IncomingDump announced = IncomingDump.announced(text);
    if (announced == null) {
      String what =
          text.startsWith("-") ? "MASTER aborted replication" : "Bad protocol from MASTER";
      lose(Loss.BROKEN, what + ": '" + Handshake.shown(text) + "'");
      return;
    }
    log.info(
        "MASTER <-> REPLICA sync: receiving {} from master",
        announced.hasMark() ? "streamed RDB" : announced.size() + " bytes");
    stage = LinkStage.TRANSFER;
    reception = new Reception(engine, announced, owner::load, this);
    if (announced.isComplete()) {
      beginLoading();
      reception.arrived();
    }
  }

  private int transferred(byte[] bytes, int from, int to) {
    Reception running = reception;
    if (running == null) {
      throw new IllegalStateException("no dump was announced");
    }
    int at = running.take(bytes, from, to);
    if (stage == LinkStage.TRANSFER && running.dump().isComplete()) {
      beginLoading();
      running.arrived();
    }
    return at;
  }

  private void beginLoading() {
    log.info("MASTER <-> REPLICA sync: Loading DB in memory while serving the current data");
    stage = LinkStage.LOADING;
  }

  @Override
  public void reading(boolean on) {
    MasterWire to = wire;
    if (to != null) {
      to.reading(on);
    }
  }

  @Override
  public void complete(SideLoad load) {
    String refusal = owner.install(this, load);
    if (refusal == null) {
      reception = null;
      flow(load.streamDatabase());
    } else {
      load.cancel();
      lose(Loss.UNUSABLE, refusal);
    }
  }

  @Override
  public void unusable(String why) {
    lose(Loss.UNUSABLE, why);
  }

  private void streamed(byte[] bytes, int from, int to) {
    Applier running = applier;
    if (running == null) {
      throw new IllegalStateException("the command stream has no applier");
    }
    if (held.size() > 0 || engine.pause().isOrdered()) {
      hold(bytes, from, to);
      return;
    }
    String problem = running.receive(bytes, from, to);
    if (problem != null) {
      lose(running.refusal() == null ? Loss.UNUSABLE : Loss.REFUSED, problem);
    }
  }

  /** Enters the command stream stage. */
  private void flow(int database) {
    MasterWire to = wire;
    if (to == null) {
      throw new IllegalStateException("no connection");
    }
    Client master = engine.clients().open(to);
    master.authenticate(true, "default");
    master.replyMode(Client.ReplyMode.OFF);
    master.attach(LinkRole.class, LinkRole.MASTER);
    DataSession.of(master).select(engine.databases().get(database));
    client = master;
    applier = new Applier(engine, stream, master, this::asked);
    stage = LinkStage.STREAM;
    upMillis = engine.now();
    lastReadMillis = engine.now();
    owner.up(this);
    acknowledge();
    runHeld();
  }

  /** Buffers the stream during CLIENT PAUSE, which also freezes a replica's data. */
  private void hold(byte[] bytes, int from, int to) {
    if (held.size() == 0) {
      reading(false);
      awaitEndOfPause();
    }
    held.write(bytes, from, to - from);
  }

  private void awaitEndOfPause() {
    if (stage != LinkStage.STREAM) {
      return;
    }
    engine.updateTime();
    lastReadMillis = engine.now();
    if (engine.pause().isOrdered()) {
      engine.scheduler().after(PAUSE_LOOK_MILLIS, this::awaitEndOfPause);
    } else {
      runHeld();
      engine.endTurn();
    }
  }

  private void runHeld() {
    reading(true);
    byte[] early = held.toByteArray();
    held.reset();
    if (early.length > 0 && stage == LinkStage.STREAM) {
      streamed(early, 0, early.length);
    }
  }

  // --- Timers and acknowledgements ---

  /** Checks the timeouts. Runs every 100 ms. */
  void tick(long timeoutMillis) {
    Reception running = reception;
    long silence = engine.now() - lastReadMillis;
    if (stage == LinkStage.LOADING || (running != null && running.waits())) {
      lastReadMillis = engine.now();
    } else if (silence > timeoutMillis) {
      lose(Loss.BROKEN, stage.timeoutText());
    } else if (line.age(engine.now()) > LINE_MILLIS) {
      lose(Loss.BROKEN, "Timeout in the middle of a line from MASTER");
    }
  }

  void everySecond() {
    if (stage == LinkStage.STREAM) {
      acknowledge();
    } else if (stage == LinkStage.LOADING) {
      output.raw("\n");
    }
  }

  private void asked(Args question) {
    if (question.count() > 2 && question.length(2) > 1) {
      owner.toldTerm(question.text(2));
    }
    acknowledge();
  }

  /** Sends REPLCONF ACK. */
  void acknowledge() {
    if (!isOld) {
      output.send("REPLCONF", "ACK", Long.toString(owner.acknowledgeable()));
    }
  }

  // --- Closing ---

  @Override
  public void closed(String reason) {
    IncomingDump half = stage == LinkStage.TRANSFER ? dump() : null;
    lose(
        Loss.BROKEN,
        half == null
            ? reason
            : "the connection was lost after " + half.read() + " bytes of the RDB: " + reason);
  }

  /** Closes the link deliberately. */
  void end() {
    lose(Loss.ENDED, "closed by this replica");
  }

  private void lose(Loss loss, String why) {
    if (stage == LinkStage.OVER) {
      return;
    }
    Applier running = applier;
    if (running != null) {
      running.end();
    }
    Reception half = reception;
    if (half != null) {
      half.cancel(why);
    }
    owner.lost(this, loss, why);
    stage = LinkStage.OVER;
    held.reset();
    MasterWire to = wire;
    if (to != null) {
      to.close();
    }
    Client gone = client;
    if (gone != null) {
      engine.clients().close(gone);
    }
  }

  // --- Handshake callbacks ---

  @Override
  public void introduce(Handshake talk) {
    log.info("Master replied to PING, replication can continue...");
    owner.introduce(talk);
  }

  @Override
  public void full(String id, long offset) {
    log.info("Full resync from master: {}:{}", id, offset);
    dumpId = id;
    dumpOffset = offset;
    stage = LinkStage.ANNOUNCEMENT;
  }

  @Override
  public void partial(@Nullable String id) {
    flow(owner.goOn(id));
  }

  @Override
  public void old() {
    log.info("Master does not understand PSYNC; asking with SYNC");
    isOld = true;
    dumpId = engine.newId();
    dumpOffset = 0;
    stage = LinkStage.ANNOUNCEMENT;
  }

  @Override
  public void failed(Loss loss, String why) {
    lose(loss, why);
  }
}
