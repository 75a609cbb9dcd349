package io.sentinelha.cli.backup;

import io.sentinelha.cli.backup.RestoreLog.Checkpoint;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.InterruptHook;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.server.rdb.DumpPayload;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.server.rdb.RdbVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends the rest of a file on one connection to the master. Each batch ends with WAIT, so that the
 * replicas keep up, and the next batch is sent meanwhile.
 */
final class RestoreSession {

  static final String UNDECODABLE = "ERR Bad data format";

  private static final int BATCH_KEYS = 8_192;
  private static final Duration POLL = Duration.ofMillis(20);

  /** Well below the shortest idle timeout that a server can have. */
  private static final long MAX_SILENCE_NANOS = 250_000_000;

  /** What the session reports while it sends. */
  interface Listener {
    void onCheckpoint(Checkpoint checkpoint);

    void onRejected(RdbScanner.Key key);

    /** A part of a large key is confirmed, or keys are skipped, up to this offset in the file. */
    void onPart(long offset);

    /** The command is busy with keys that it does not send. */
    void onSkip();
  }

  private record Batch(List<RdbScanner.Key> keys, long end) {}

  private final BackupFile file;
  private final BackupContents contents;
  private final RestoreScope scope;
  private final NodeConnection master;
  private final RestoreEncoder encoder;
  private final Listener listener;
  private final ReplicaThrottle throttle;
  private final Predicate<RdbScanner.Key> needsParts;
  private final LargeKeyTransfer largeKeys;
  private final LongSupplier clock;
  private long sentAt;

  RestoreSession(RestorePlan plan, NodeConnection master, Listener listener, LongSupplier clock)
      throws IOException {
    this.clock = clock;
    this.sentAt = clock.getAsLong();
    this.file = plan.file();
    this.contents = plan.contents();
    this.scope = plan.scope();
    this.master = master;
    RdbVersion version = contents.file().version();
    this.encoder = new RestoreEncoder(file, version.number(), master.output());
    this.listener = listener;
    this.throttle = new ReplicaThrottle(master);
    this.needsParts = plan::needsParts;
    this.largeKeys = new LargeKeyTransfer(file, version, scope, master, throttle, listener::onPart);
  }

  /** Does what precedes the first key: the functions, and the flush. */
  Checkpoint prepare() throws IOException {
    List<byte[]> libraries = scope.isEverything() ? contents.file().libraries() : List.of();
    // A server may reject a library, so they come before any key is deleted. At maxmemory it
    // rejects them all, until the flush has made room.
    boolean isFull = false;
    try {
      load(libraries);
    } catch (ErrorReplyException e) {
      isFull = e.code().equals("OOM") && scope.flushes();
      if (!isFull) {
        throw e;
      }
    }
    if (scope.flushes()) {
      flush();
    }
    if (isFull) {
      load(libraries);
    }
    master.refresh();
    Checkpoint start = new Checkpoint(0, 0, 0, 0, ReplicationPosition.of(master.info()));
    listener.onCheckpoint(start);
    return start;
  }

  private void load(List<byte[]> libraries) throws IOException {
    if (!libraries.isEmpty()) {
      String payload = ByteText.of(DumpPayload.ofLibraries(libraries));
      master.call("FUNCTION", "RESTORE", payload, scope.replaces() ? "FLUSH" : "REPLACE");
    } else if (scope.isEverything() && scope.replaces() && ExistingData.librariesOn(master) > 0) {
      master.call("FUNCTION", "FLUSH");
    }
  }

  /** A synchronous flush could block the master for so long that it is failed over. */
  private void flush() throws IOException {
    if (scope.database().isPresent()) {
      master.call("SELECT", scope.database().get().toString());
    }
    master.call(scope.flushCommand(), "ASYNC");
    master.refresh();
    // Until the old keys are freed, they count against maxmemory.
    Poll poll = Poll.every(POLL);
    while (master.info().memory().use().limit() > 0 && master.info().memory().pendingFrees() > 0) {
      poll.pause();
      master.refresh();
    }
  }

  /** Sends the keys after a checkpoint, and returns the last checkpoint. */
  Checkpoint send(Checkpoint from) throws IOException {
    InterruptHook hook = InterruptHook.install(largeKeys::abandon);
    try {
      return sendKeys(from);
    } finally {
      hook.remove();
    }
  }

  private Checkpoint sendKeys(Checkpoint from) throws IOException {
    RdbScanner scanner = file.scan();
    Checkpoint reached = from;
    Batch unanswered = null;
    List<RdbScanner.Key> keys = new ArrayList<>();
    long bytes = 0;
    long database = -1;
    RdbScanner.Key key;
    while ((key = file.next(scanner)) != null) {
      if (key.end() <= from.offset() || !scope.selects(key) || scope.hasExpired(key)) {
        listener.onSkip();
        if (clock.getAsLong() - sentAt > MAX_SILENCE_NANOS) {
          reached =
              receive(
                  keys.isEmpty() ? null : finish(keys, key.end()), receive(unanswered, reached));
          unanswered = null;
          keys = new ArrayList<>();
          bytes = 0;
          keepAlive(key.end());
        }
        continue;
      }
      boolean isLarge = needsParts.test(key);
      // In a pipeline, the keys after a rejected SELECT would land in the wrong database.
      boolean needsAllReplies = isLarge || key.database() != database;
      boolean isFull = bytes >= scope.sizes().batchBytes() || keys.size() == BATCH_KEYS;
      if (!keys.isEmpty() && (isFull || needsAllReplies)) {
        Batch sent = finish(keys, keys.getLast().end());
        reached = receive(unanswered, reached);
        unanswered = sent;
        keys = new ArrayList<>();
        bytes = 0;
      }
      if (needsAllReplies) {
        reached = receive(unanswered, reached);
        unanswered = null;
      }
      if (key.database() != database) {
        select(key.database(), database);
        database = key.database();
      }
      if (isLarge) {
        reached = sendLarge(key, reached);
      } else {
        encoder.restore(key, !scope.keepsExistingKeys());
        keys.add(key);
        bytes += key.name().length() + RestoreEncoder.payloadLength(key);
      }
    }
    Batch last = finish(keys, file.size());
    return receive(last, receive(unanswered, reached));
  }

  /** A server closes an idle connection. No reply may be outstanding. */
  private void keepAlive(long offset) throws IOException {
    master.call("INFO", "replication");
    sentAt = clock.getAsLong();
    listener.onPart(offset);
  }

  private Checkpoint sendLarge(RdbScanner.Key key, Checkpoint before) throws IOException {
    int restored = largeKeys.send(key) ? 1 : 0;
    return receive(
        finish(List.of(), key.end()),
        new Checkpoint(
            before.offset(),
            before.restored() + restored,
            before.kept() + 1 - restored,
            before.rejected(),
            before.position()));
  }

  private void select(long database, long previous) throws IOException {
    if (database != 0 || previous != -1) { // A user of database 0 needs no permission for SELECT.
      master.call("SELECT", Long.toString(database));
    }
  }

  private Batch finish(List<RdbScanner.Key> keys, long end) throws IOException {
    throttle.request(encoder);
    encoder.flush();
    sentAt = clock.getAsLong();
    return new Batch(keys, end);
  }

  private Checkpoint receive(@Nullable Batch batch, Checkpoint before) throws IOException {
    if (batch == null) {
      return before;
    }
    long kept = 0;
    long rejected = 0;
    for (RdbScanner.Key key : batch.keys()) {
      if (master.receive(MasterWatchdog.NO_TIMEOUT) instanceof RespValue.ErrorReply error) {
        if (error.code().equals("BUSYKEY")) {
          kept++;
        } else if (error.message().startsWith(UNDECODABLE)) {
          rejected++;
          listener.onRejected(key);
        } else {
          throw new ErrorReplyException(error);
        }
      }
    }
    List<RespValue> replies = throttle.receive();
    ErrorReplyException.throwFirst(replies);
    String info = RespClient.text(replies.get(0));
    Checkpoint after =
        new Checkpoint(
            batch.end(),
            before.restored() + batch.keys().size() - kept - rejected,
            before.kept() + kept,
            before.rejected() + rejected,
            ReplicationPosition.of(NodeInfo.parse(info)));
    listener.onCheckpoint(after);
    return after;
  }
}
