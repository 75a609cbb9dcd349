package io.sentinelha.server.replication.master;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.server.loop.Transport;
import io.sentinelha.server.persist.snapshot.SnapshotOutput;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * A diskless full sync snapshot, encoded once and sent to all replicas as it is produced. Its
 * length is unknown, so it ends with a mark announced in advance. The encoding thread blocks while
 * the slowest replica is too far behind, which bounds memory without blocking commands.
 */
public final class DisklessSyncSnapshot implements SnapshotOutput {

  private static final int CHUNK = 64 << 10;

  /** How many chunks the encoding thread may be ahead of the engine's thread. */
  private static final int AHEAD = 8;

  /** How many chunks may be queued for one replica. */
  private static final int WINDOW = 16;

  private static final long POLL_MILLIS = 50;

  /** A buffer that is reused once every replica has been sent its content. */
  private static final class Chunk {
    private final byte[] bytes = new byte[CHUNK];
    private int filled;

    /**
     * Set on the chunk that ends the mark. With a separate end signal, a replica could acknowledge
     * the snapshot while its transfer still counts as running.
     */
    private boolean last;

    /** The number of replicas that have yet to be sent this chunk. */
    private int users;
  }

  private final byte[] mark;
  private final BlockingQueue<Chunk> ready = new ArrayBlockingQueue<>(AHEAD);
  private final Queue<Chunk> free = new ConcurrentLinkedQueue<>();

  /** Used only by the encoding thread. */
  private Chunk chunk = new Chunk();

  private volatile boolean closed;

  /** Used only by the engine's thread. */
  private final List<Share> shares = new ArrayList<>();

  private boolean distributed;

  /** Creates a snapshot that ends with {@code mark}, which must be 40 unpredictable characters. */
  public DisklessSyncSnapshot(String mark) {
    this.mark = mark.getBytes(ISO_8859_1);
  }

  // --- On the encoding thread ---

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    int at = from;
    int left = length;
    while (left > 0) {
      if (chunk.filled == CHUNK) {
        enqueue(chunk);
        chunk = empty();
      }
      int part = Math.min(CHUNK - chunk.filled, left);
      System.arraycopy(bytes, at, chunk.bytes, chunk.filled, part);
      chunk.filled += part;
      at += part;
      left -= part;
    }
  }

  private Chunk empty() {
    Chunk used = free.poll();
    if (used == null) {
      return new Chunk();
    }
    used.filled = 0;
    return used;
  }

  private void enqueue(Chunk full) throws IOException {
    try {
      do {
        if (closed) {
          throw new IOException("all replicas that waited for the snapshot have disconnected");
        }
      } while (!ready.offer(full, POLL_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void prepare() throws IOException {
    write(mark, 0, mark.length);
    chunk.last = true;
    enqueue(chunk);
  }

  @Override
  public void abort() {
    closed = true;
  }

  // --- On the engine's thread ---

  /** Adds the transfer to one replica. All must be added before the first chunk is distributed. */
  public SnapshotTransfer share() {
    Share share = new Share();
    shares.add(share);
    return share;
  }

  /** Cancels the snapshot. */
  void close() {
    closed = true;
    ready.clear();
  }

  /** Whether the last chunk has been distributed. */
  public boolean isDistributed() {
    return distributed;
  }

  /** The number of transfers in progress. */
  public int receivers() {
    return shares.size();
  }

  /** Queues the available chunks for each replica. */
  public void distribute() {
    while (!ready.isEmpty() && longestQueue() < WINDOW) {
      Chunk next = ready.poll();
      if (next != null) {
        next.users = shares.size();
        for (Share share : shares) {
          share.queue.add(next);
        }
        distributed = next.last;
      }
    }
  }

  private void done(Chunk chunk) {
    if (--chunk.users == 0) {
      free.add(chunk);
    }
  }

  private int longestQueue() {
    int longest = 0;
    for (Share share : shares) {
      longest = Math.max(longest, share.queue.size());
    }
    return longest;
  }

  private final class Share implements SnapshotTransfer {
    private final ArrayDeque<Chunk> queue = new ArrayDeque<>();
    private boolean sent;
    private boolean begun;

    @Override
    public int send(Transport to, int maxBytes) {
      if (!begun) {
        begun = true;
        byte[] header = ("$EOF:" + new String(mark, ISO_8859_1) + "\r\n").getBytes(ISO_8859_1);
        to.write(header, 0, header.length);
        return header.length;
      }
      Chunk next = queue.poll();
      if (next == null) {
        return 0;
      }
      sent = next.last;
      int count = next.filled;
      to.write(next.bytes, 0, count);
      done(next);
      return count;
    }

    @Override
    public boolean isSent() {
      return sent;
    }

    @Override
    public void close() {
      shares.remove(this);
      queue.forEach(DisklessSyncSnapshot.this::done);
      queue.clear();
      if (shares.isEmpty() && !sent) {
        DisklessSyncSnapshot.this.close();
      }
    }
  }
}
