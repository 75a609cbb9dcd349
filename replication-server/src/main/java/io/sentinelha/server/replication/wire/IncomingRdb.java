package io.sentinelha.server.replication.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end of the RDB that a master sends before its command stream, by the announced length
 * or EOF mark, and forwards the RDB bytes to a {@link RdbPipe}.
 */
public final class IncomingRdb {

  private static final String MARK_PREFIX = "$EOF:";
  private static final int MARK_LENGTH = 40;

  private final RdbPipe pipe;

  /** The EOF mark, or null if the length is known. */
  private final byte @Nullable [] mark;

  /** The Boyer-Moore-Horspool shift table for the mark. */
  private final int[] shifts;

  private final long size;
  private long read;
  private boolean complete;

  /** The last bytes received, which are held back because they may start the mark. */
  private byte[] tail = {};

  private IncomingRdb(byte @Nullable [] mark, long size) {
    this.pipe = new RdbPipe();
    this.mark = mark;
    this.size = size;
    this.shifts = mark == null ? new int[0] : shifts(mark);
    endIfComplete();
  }

  /** Parses the header, {@code $length} or {@code $EOF:mark}. Returns null if it is neither. */
  public static @Nullable IncomingRdb announced(String line) {
    if (line.startsWith(MARK_PREFIX)) {
      byte[] mark = line.substring(MARK_PREFIX.length()).getBytes(ISO_8859_1);
      return mark.length == MARK_LENGTH ? new IncomingRdb(mark, Long.MAX_VALUE) : null;
    }
    if (!line.matches("\\$\\d{1,18}")) {
      return null;
    }
    return new IncomingRdb(null, Long.parseLong(line.substring(1)));
  }

  private static int[] shifts(byte[] mark) {
    int[] all = new int[256];
    Arrays.fill(all, MARK_LENGTH);
    for (int i = 0; i < MARK_LENGTH - 1; i++) {
      all[mark[i] & 0xff] = MARK_LENGTH - 1 - i;
    }
    return all;
  }

  /** The pipe from which the loader reads. */
  public RdbPipe pipe() {
    return pipe;
  }

  /** The announced size, or {@link Long#MAX_VALUE} if unknown. */
  public long size() {
    return size;
  }

  public boolean hasMark() {
    return mark != null;
  }

  public long read() {
    return read;
  }

  public boolean isComplete() {
    return complete;
  }

  /** Consumes received bytes. Returns the index of the first byte that is not part of the RDB. */
  public int take(byte[] bytes, int from, int to) {
    byte[] sought = mark;
    return sought == null ? takeCounted(bytes, from, to) : takeMarked(sought, bytes, from, to);
  }

  private int takeCounted(byte[] bytes, int from, int to) {
    int count = (int) Math.min(to - from, size - read);
    pipe.put(bytes, from, count);
    read += count;
    endIfComplete();
    return from + count;
  }

  private void endIfComplete() {
    if (read == size) {
      complete = true;
      pipe.end();
    }
  }

  private int takeMarked(byte[] sought, byte[] bytes, int from, int to) {
    // Search across the boundary with the previous input first, then in the new input.
    byte[] seam = seam(bytes, from, Math.min(to, from + MARK_LENGTH - 1));
    int place = find(sought, seam, 0, seam.length);
    if (place >= 0) {
      pipe.put(seam, 0, place);
      return end(from, from + place + MARK_LENGTH - tail.length);
    }
    place = find(sought, bytes, from, to);
    if (place >= 0) {
      pipe.put(tail, 0, tail.length);
      pipe.put(bytes, from, place - from);
      return end(from, place + MARK_LENGTH);
    }
    read += to - from;
    int sure = to - (MARK_LENGTH - 1);
    if (sure >= from) {
      pipe.put(tail, 0, tail.length);
      pipe.put(bytes, from, sure - from);
      tail = Arrays.copyOfRange(bytes, sure, to);
    } else { // The whole input fits in the seam.
      int known = Math.max(0, seam.length - (MARK_LENGTH - 1));
      pipe.put(seam, 0, known);
      tail = Arrays.copyOfRange(seam, known, seam.length);
    }
    return to;
  }

  private byte[] seam(byte[] bytes, int from, int to) {
    byte[] both = Arrays.copyOf(tail, tail.length + to - from);
    System.arraycopy(bytes, from, both, tail.length, to - from);
    return both;
  }

  private int end(int from, int to) {
    read += to - from;
    complete = true;
    pipe.end();
    return to;
  }

  /** The index of the mark, or -1. */
  private int find(byte[] sought, byte[] bytes, int from, int to) {
    int at = from;
    while (at + MARK_LENGTH <= to) {
      if (Arrays.equals(sought, 0, MARK_LENGTH, bytes, at, at + MARK_LENGTH)) {
        return at;
      }
      at += shifts[bytes[at + MARK_LENGTH - 1] & 0xff];
    }
    return -1;
  }
}
