package io.sentinelha.server.replication.replica;

import static io.sentinelha.server.keyspace.NotificationClass.STREAM;
import static java.util.Objects.requireNonNull;

import io.sentinelha.resp.Args;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.persist.load.FullSyncLoad;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.replica.MasterLinkOwner.CloseReason;
import io.sentinelha.server.replication.stream.ReplicationStream;
import io.sentinelha.server.replication.wire.IncomingRdb;
import io.sentinelha.server.replication.wire.MasterLineBuffer;
import io.sentinelha.server.replication.wire.MasterLinkOutput;
import io.sentinelha.server.replication.wire.MasterTransport;
import io.sentinelha.server.replication.wire.ReplicationDialer;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection from a replica to its master, through all stages: handshake, optional RDB
 * transfer, and command stream. Its {@link MasterLinkOwner} decides what happens to the data.
 */
final class MasterLink
    implements ReplicationDialer.Receiver, ReplicationHandshake.Listener, RdbReceiver.Listener {

  private static final Logger log = LoggerFactory.getLogger(MasterLink.class);

  /** The time allowed for the rest of a partly received line. */
  private static final long LINE_MILLIS = 5000;

  private final DataEngine engine;
  private final ReplicationStream stream;
  private final MasterLinkOwner owner;
  private final MasterLinkOutput output = new MasterLinkOutput();
  private final MasterLineBuffer line = new MasterLineBuffer();
  private final ReplicationHandshake handshake;
  private final FsyncedOffset fsyncedOffset = new FsyncedOffset();

  /** Stream bytes that arrive behind the RDB while it is still being loaded. */
  private final ByteArrayOutputStream early = new ByteArrayOutputStream();

  private MasterLinkStage stage = MasterLinkStage.CONNECTING;
  private @Nullable MasterTransport wire;
  private @Nullable RdbReceiver reception;
  private @Nullable MasterStream commands;
  private String snapshotId = "";
  private long snapshotOffset;

  /** Whether the master supports only SYNC, and therefore no acknowledgements. */
  private boolean isLegacySync;

  private long lastReadMillis;
  private long upMillis;

  /**
   * Creates a link. {@link #open} must follow.
   *
   * @param id the replication ID to resume, or {@code ?} for a full sync
   * @param handsOver whether to promote the peer with PSYNC FAILOVER
   */
  MasterLink(ReplicationContext parts, MasterLinkOwner owner, String id, boolean handsOver) {
    this.engine = parts.engine();
    this.stream = parts.stream();
    this.owner = owner;
    this.lastReadMillis = engine.now();
    long from = id.equals("?") ? -1 : parts.history().offset() + 1;
    this.handshake = new ReplicationHandshake(this, output, id, from, handsOver);
  }

  void open(MasterTransport connection) {
    wire = connection;
    output.to(connection);
  }

  MasterLinkStage stage() {
    return stage;
  }

  boolean isUp() {
    return stage == MasterLinkStage.STREAM;
  }

  long lastReadMillis() {
    return lastReadMillis;
  }

  /** When the command stream started. */
  long upMillis() {
    return upMillis;
  }

  /** The RDB being received or loaded, or null. */
  @Nullable IncomingRdb dump() {
    return reception == null ? null : reception.dump();
  }

  /** The number of received stream bytes that are not yet part of the offset. */
  long pending() {
    return commands == null ? 0 : commands.pending();
  }

  /** The database that the stream has selected. */
  int database() {
    return commands == null ? 0 : commands.database();
  }

  /** The command that stopped the stream, or null. */
  @Nullable FailedMasterCommand refusal() {
    return commands == null ? null : commands.failure();
  }

  /** Whether the master supports only SYNC. */
  boolean isLegacySync() {
    return isLegacySync;
  }

  String snapshotId() {
    return snapshotId;
  }

  long snapshotOffset() {
    return snapshotOffset;
  }

  // --- Input ---

  @Override
  public void connected() {
    if (stage == MasterLinkStage.CONNECTING) {
      log.info("Non blocking connect for SYNC fired the event.");
      stage = MasterLinkStage.HANDSHAKE;
      lastReadMillis = engine.now();
      handshake.begin();
    }
  }

  @Override
  public void received(byte[] bytes, int from, int to) {
    lastReadMillis = engine.now();
    int at = from;
    while (at < to && stage != MasterLinkStage.CLOSED) {
      switch (stage) {
        case HANDSHAKE, AWAITING_RDB -> at = lineFrom(bytes, at, to);
        case TRANSFER -> at = transferred(bytes, at, to);
        case STREAM -> {
          requireNonNull(commands).receive(bytes, at, to);
          return;
        }
        default -> {
          early.write(bytes, at, to - at); // Reading is suspended.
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
      close(CloseReason.UNUSABLE, "the master sent an overlong line");
    }
    return at;
  }

  private void take(String text) {
    if (stage == MasterLinkStage.HANDSHAKE) {
      handshake.line(text);
      return;
    }
    if (text.isEmpty()) {
      return; // A keep-alive while the master prepares the RDB.
    }
    IncomingRdb announced = IncomingRdb.announced(text);
    if (announced == null) {
      String what =
          text.startsWith("-") ? "MASTER aborted replication" : "Bad protocol from MASTER";
      close(CloseReason.BROKEN, what + ": '" + ReplicationHandshake.printable(text) + "'");
      return;
    }
    log.info(
        "MASTER <-> REPLICA sync: receiving {} from master",
        announced.hasMark() ? "streamed RDB" : announced.size() + " bytes");
    stage = MasterLinkStage.TRANSFER;
    reception = new RdbReceiver(engine.scheduler(), announced, owner::load, this);
    if (announced.isComplete()) {
      beginLoading();
      reception.arrived();
    }
  }

  private int transferred(byte[] bytes, int from, int to) {
    RdbReceiver running = requireNonNull(reception);
    int at = running.take(bytes, from, to);
    if (stage == MasterLinkStage.TRANSFER && running.dump().isComplete()) {
      beginLoading();
      running.arrived();
    }
    return at;
  }

  private void beginLoading() {
    log.info("MASTER <-> REPLICA sync: Loading DB in memory");
    stage = MasterLinkStage.LOADING;
  }

  @Override
  public void reading(boolean on) {
    if (wire != null) {
      wire.reading(on);
    }
  }

  @Override
  public void complete(FullSyncLoad load) {
    String refusal = owner.install(this, load);
    if (refusal != null) {
      load.cancel();
      close(CloseReason.UNUSABLE, refusal);
    }
  }

  /** The snapshot has replaced the data. A load from disk goes on even if the link closes. */
  void installed(int database) {
    reception = null;
    if (stage != MasterLinkStage.CLOSED) {
      startStream(database);
    }
  }

  @Override
  public void unusable(String why) {
    close(CloseReason.UNUSABLE, why);
  }

  private void streamFailed(String problem) {
    close(refusal() == null ? CloseReason.UNUSABLE : CloseReason.COMMAND_FAILED, problem);
  }

  /** Enters the command stream stage. */
  private void startStream(int database) {
    MasterStream started =
        new MasterStream(
            engine, stream, requireNonNull(wire), database, this::onGetAck, this::streamFailed);
    commands = started;
    stage = MasterLinkStage.STREAM;
    upMillis = engine.now();
    lastReadMillis = engine.now();
    owner.onLinkUp(this);
    acknowledge();
    started.resume(early);
  }

  // --- Timers and acknowledgements ---

  /** Checks the timeouts. Runs every 100 ms. */
  void tick(long timeoutMillis) {
    long silence = engine.now() - lastReadMillis;
    if (stage == MasterLinkStage.LOADING
        || (reception != null && reception.isSuspended())
        || (commands != null && commands.isHeld())) {
      lastReadMillis = engine.now();
    } else if (silence > timeoutMillis) {
      close(CloseReason.BROKEN, stage.timeoutText());
    } else if (line.age(engine.now()) > LINE_MILLIS) {
      close(CloseReason.BROKEN, "Timeout in the middle of a line from MASTER");
    }
  }

  void everySecond() {
    if (stage == MasterLinkStage.STREAM) {
      acknowledge();
    } else if (stage == MasterLinkStage.LOADING) {
      output.raw("\n");
    }
  }

  private void onGetAck(Args getAck) {
    if (getAck.count() > 2 && getAck.length(2) > 1) {
      owner.onTermAnnounced(getAck.text(2));
    }
    acknowledge();
  }

  /** Sends REPLCONF ACK. */
  void acknowledge() {
    if (isLegacySync) {
      return;
    }
    long offset = owner.acknowledgeable();
    long fsynced = owner.fsynced(fsyncedOffset, offset);
    if (fsynced == FsyncedOffset.NONE) {
      output.send("REPLCONF", "ACK", Long.toString(offset));
    } else {
      output.send("REPLCONF", "ACK", Long.toString(offset), "FACK", Long.toString(fsynced));
    }
  }

  // --- Closing ---

  @Override
  public void closed(String reason) {
    IncomingRdb incomplete = stage == MasterLinkStage.TRANSFER ? dump() : null;
    close(
        CloseReason.BROKEN,
        incomplete == null
            ? reason
            : "the connection was lost after "
                + incomplete.read()
                + " bytes of the RDB: "
                + reason);
  }

  /** Closes the link deliberately. */
  void end() {
    close(CloseReason.CLOSED_LOCALLY, "closed by this replica");
  }

  private void close(CloseReason loss, String why) {
    if (stage == MasterLinkStage.CLOSED) {
      return;
    }
    if (commands != null) {
      commands.end();
    }
    if (reception != null) {
      reception.cancel(why);
    }
    owner.onLinkClosed(this, loss, why);
    stage = MasterLinkStage.CLOSED;
    early.reset();
    if (wire != null) {
      wire.close();
    }
    if (commands != null) {
      commands.closeClient();
    }
  }

  // --- Handshake callbacks ---

  @Override
  public void introduce(ReplicationHandshake introduction) {
    log.info("Master replied to PING, replication can continue...");
    owner.introduce(introduction);
  }

  @Override
  public void full(String id, long offset) {
    log.info("Full resync from master: {}:{}", id, offset);
    snapshotId = id;
    snapshotOffset = offset;
    stage = MasterLinkStage.AWAITING_RDB;
  }

  @Override
  public void partial(@Nullable String id) {
    startStream(owner.resume(id));
  }

  @Override
  public void legacySync() {
    log.info("Master does not understand PSYNC; asking with SYNC");
    isLegacySync = true;
    snapshotId = engine.newId();
    snapshotOffset = 0;
    stage = MasterLinkStage.AWAITING_RDB;
  }

  @Override
  public void failed(CloseReason loss, String why) {
    close(loss, why);
  }
}
