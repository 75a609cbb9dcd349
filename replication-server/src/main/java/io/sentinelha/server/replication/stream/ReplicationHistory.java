package io.sentinelha.server.replication.stream;

import io.sentinelha.quorum.view.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * This server's replication ID and offset. Two servers with the same ID and offset have the same
 * data. After a promotion, the previous ID stays valid for partial resyncs up to the offset at
 * which it ended.
 */
public final class ReplicationHistory {

  /** The ID that stands for "none". */
  static final String NONE = "0".repeat(40);

  private String id;
  private String previousId = NONE;
  private long secondOffset = -1;
  private long offset;
  private final List<Consumer<Position>> beforeChange = new ArrayList<>();

  public ReplicationHistory(String id) {
    this.id = id;
  }

  /** Adds a listener that runs before the ID changes, and receives the next position. */
  public void beforeChange(Consumer<Position> listener) {
    beforeChange.add(listener);
  }

  private void announce(String nextId, long nextOffset) {
    beforeChange.forEach(listener -> listener.accept(new Position(nextId, nextOffset)));
  }

  public String id() {
    return id;
  }

  /** The previous ID ({@code master_replid2}), or {@link #NONE}. */
  public String previousId() {
    return previousId;
  }

  /** The first offset that does not belong to the previous ID, or -1. */
  public long secondOffset() {
    return secondOffset;
  }

  /** The number of bytes in the replication stream so far. */
  public long offset() {
    return offset;
  }

  void advance(long bytes) {
    offset += bytes;
  }

  /** Switches to a new ID, and keeps the current one as the previous ID. */
  public void shift(String newId) {
    announce(newId, offset);
    previousId = id;
    secondOffset = offset + 1;
    id = newId;
  }

  /** Switches to a new ID and forgets the old ones, which forces full syncs. Keeps the offset. */
  public void renew(String newId) {
    announce(newId, offset);
    id = newId;
    forgetPrevious();
  }

  /** Adopts the ID and offset of other data, as after a full sync. */
  public void adopt(String newId, long newOffset) {
    announce(newId, newOffset);
    id = newId;
    offset = newOffset;
    forgetPrevious();
  }

  /** Makes a position loaded from disk the previous ID. */
  public void resumeFrom(String savedId, long savedOffset) {
    previousId = savedId;
    secondOffset = savedOffset + 1;
  }

  void forgetPrevious() {
    previousId = NONE;
    secondOffset = -1;
  }

  /** Whether this server has the stream of the given ID up to an offset. */
  public boolean has(String askedId, long upTo) {
    return (askedId.equalsIgnoreCase(id) && upTo <= offset)
        || (askedId.equalsIgnoreCase(previousId) && upTo < secondOffset);
  }

  /** Whether a replica with this ID, which needs offset {@code from} next, has not diverged. */
  public boolean covers(String askedId, long from) {
    return askedId.equalsIgnoreCase(id)
        || (askedId.equalsIgnoreCase(previousId) && from <= secondOffset);
  }
}
