package io.sentinelha.server.replication.master;

import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.ReplicaFeed;
import io.sentinelha.resp.server.loop.Transport;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.replication.stream.ReplicationStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master's record of one connected replica: its sync state, its cursor in the replication
 * stream and its acknowledged offset.
 */
public final class ConnectedReplica implements ReplicaFeed {

  private static final Logger log = LoggerFactory.getLogger(ConnectedReplica.class);

  /** The most bytes to write before checking the socket's capacity again. */
  private static final int WRITE_BYTES = 64 << 10;

  public enum State {
    /** Waits for a snapshot to start. */
    WAITING("wait_bgsave"),
    /** Its snapshot is being created. A diskless one is sent at the same time. */
    SNAPSHOT("wait_bgsave"),
    /** Receives a snapshot from a file. */
    TRANSFER("send_bulk"),
    /** Receives the replication stream, at the latest after its next acknowledgement. */
    ONLINE("online");

    private final String infoName;

    State(String infoName) {
      this.infoName = infoName;
    }

    public String infoName() {
      return infoName;
    }
  }

  private final DataEngine engine;
  private final ConnectedReplicas owner;
  private final ServerClient client;
  private final ReplicaDeclaration announced;

  /** It used the legacy SYNC, so it gets no offset, acknowledges nothing and never times out. */
  private final boolean legacySync;

  private final long sinceMillis;
  private State state = State.WAITING;
  private ReplicationStream.@Nullable Cursor cursor;
  private @Nullable SnapshotTransfer payload;
  private boolean startsOnAck;
  private boolean streaming;
  private long snapshotOffset;
  private long acknowledged;
  private long fsynced = -1;

  /** The offset from which it knows the current term. Lower acknowledgements confirm nothing. */
  long knowsTermAt = Long.MAX_VALUE;

  private long ackMillis;
  private long bytesWritten;
  private long lastBytesSent;
  private long lastProgressMillis;

  ConnectedReplica(
      DataEngine engine,
      ConnectedReplicas owner,
      ServerClient client,
      ReplicaDeclaration announced,
      boolean legacySync) {
    this.engine = engine;
    this.owner = owner;
    this.client = client;
    this.announced = announced;
    this.legacySync = legacySync;
    this.sinceMillis = engine.now();
    this.ackMillis = sinceMillis;
    this.lastProgressMillis = sinceMillis;
  }

  ServerClient client() {
    return client;
  }

  ReplicaDeclaration announced() {
    return announced;
  }

  boolean isLegacySync() {
    return legacySync;
  }

  long sinceMillis() {
    return sinceMillis;
  }

  public State state() {
    return state;
  }

  public boolean isOnline() {
    return state == State.ONLINE;
  }

  long snapshotOffset() {
    return snapshotOffset;
  }

  /** A new cursor at the start of the stream after its snapshot, or null if it has none. */
  ReplicationStream.@Nullable Cursor cursorAtSnapshot() {
    return cursor == null ? null : cursor.copy();
  }

  public String ip() {
    return announced.host(client);
  }

  public int port() {
    return announced.port;
  }

  public String name() {
    return announced.name(client);
  }

  // --- Synchronization ---

  /** Starts a full sync. The cursor retains the stream from the snapshot's offset on. */
  void beginSnapshot(
      ReplicationStream.Cursor from, long offset, @Nullable SnapshotTransfer streamed) {
    cursor = from;
    snapshotOffset = offset;
    payload = streamed;
    state = State.SNAPSHOT;
    lastProgressMillis = engine.now();
  }

  /** Starts sending a completed snapshot file. */
  void beginTransfer(SnapshotTransfer file) {
    payload = file;
    state = State.TRANSFER;
    lastProgressMillis = engine.now();
    owner.pumpSoon();
  }

  /** Resumes the stream after a partial resync. */
  public void resume(ReplicationStream.Cursor from) {
    cursor = from;
    state = State.ONLINE;
    streaming = true;
    ackMillis = engine.now();
    owner.pumpSoon();
  }

  private void snapshotSent(SnapshotTransfer sent) {
    sent.close();
    payload = null;
    if (announced.snapshotOnly) {
      log.info("RDB transfer completed, rdb only replica ({}) should be disconnected asap", name());
      client.closeAfterReply();
      return;
    }
    // A replica that scans for the EOF mark may drop bytes that directly follow it.
    startsOnAck = state == State.SNAPSHOT && !legacySync;
    streaming = !startsOnAck;
    state = State.ONLINE;
    ackMillis = engine.now();
    log.info("Synchronization with replica {} succeeded", name());
    owner.changed();
  }

  /** Handles REPLCONF ACK. */
  public void acknowledge(long offset) {
    ackMillis = engine.now();
    acknowledged = Math.max(acknowledged, offset);
    if (startsOnAck && state == State.ONLINE) {
      startsOnAck = false;
      streaming = true;
      owner.pumpSoon();
    }
    owner.acknowledged();
  }

  public long acknowledged() {
    return acknowledged;
  }

  /** Records the offset up to which its AOF is on disk; -1 if it reports none. */
  public void fsynced(long offset) {
    fsynced = offset;
  }

  boolean hasFsynced(long offset) {
    return isOnline() && fsynced >= offset;
  }

  /** What it has acknowledged since it learned the current term or view; -1 if nothing. */
  long acknowledgedInTerm() {
    return isOnline() && acknowledged >= knowsTermAt ? acknowledged : -1;
  }

  public long lagSeconds() {
    return isOnline() ? Math.max(0, engine.now() - ackMillis) / 1000 : 0;
  }

  long lagMillis() {
    return engine.now() - ackMillis;
  }

  // --- Output ---

  /** Writes a protocol line directly. Not allowed during the snapshot or the stream. */
  public void sendRaw(byte[] text) {
    client.transport().write(text, 0, text.length);
  }

  /**
   * Writes up to {@code maxBytes} bytes, as far as the transport accepts them.
   *
   * @return whether more could be written immediately
   */
  boolean pump(int maxBytes) {
    Transport to = client.transport();
    int left = maxBytes;
    try {
      while (left > 0 && to.isWritable()) {
        int count = next(to, Math.min(WRITE_BYTES, left));
        if (count == 0) {
          return false;
        }
        left -= count;
      }
    } catch (IOException e) {
      log.warn(
          "the snapshot for replica {} cannot be read: {}; disconnecting it", name(), e.toString());
      close();
      return false;
    }
    return left <= 0 && to.isWritable();
  }

  private int next(Transport to, int maxBytes) throws IOException {
    SnapshotTransfer snapshot = payload;
    int count = 0;
    if (snapshot != null) {
      count = snapshot.send(to, maxBytes);
      if (snapshot.isSent()) {
        snapshotSent(snapshot);
      }
    }
    if (count == 0 && streaming && cursor != null) {
      count = cursor.take(maxBytes, to::write);
    }
    bytesWritten += count;
    engine.stats().replicationBytesOut += count;
    return count;
  }

  /** Whether a snapshot transfer has made no progress for this long. */
  boolean isStuck(long millis) {
    long unsent = client.transport().outputBytes();
    long release = bytesWritten - unsent;
    if (payload == null || unsent == 0 || release != lastBytesSent) {
      lastBytesSent = release;
      lastProgressMillis = engine.now();
    }
    return engine.now() - lastProgressMillis > millis;
  }

  @Override
  public long pending() {
    long unsent = cursor == null ? 0 : cursor.pending();
    return streaming ? unsent + client.transport().outputBytes() : unsent;
  }

  @Override
  public long allowance() {
    return owner.backlogSize();
  }

  @Override
  public void onWritable() {
    owner.pumpSoon();
  }

  @Override
  public void heartbeat() {
    ackMillis = engine.now();
  }

  /** Disconnects the replica. */
  void close() {
    client.transport().close();
  }

  /** Releases the cursor and the snapshot after a disconnection. */
  void release() {
    if (cursor != null) {
      cursor.close();
      cursor = null;
    }
    if (payload != null) {
      payload.close();
      payload = null;
    }
    streaming = false;
  }
}
