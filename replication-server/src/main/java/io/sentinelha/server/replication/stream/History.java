package io.sentinelha.server.replication.stream;

import java.util.ArrayList;
import java.util.List;

/**
 * Which history the data belong to, and how far it has come. Two servers with the same id and the
 * same offset have the same data. After a change of masters the history before goes on under
 * another id: who asks for it by the old one is served up to where it ended.
 */
public final class History {

  /** In the place of an id: there is none. */
  static final String NONE = "0".repeat(40);

  private String id;
  private String previousId = NONE;
  private long secondOffset = -1;
  private long offset;
  private final List<Runnable> beforeChange = new ArrayList<>();

  public History(String id) {
    this.id = id;
  }

  /** Runs this before the data get another id. */
  public void beforeChange(Runnable listener) {
    beforeChange.add(listener);
  }

  /** 40 hex digits. */
  public String id() {
    return id;
  }

  /** Of the history that this one goes on from; {@link #NONE} if there is none. */
  public String previousId() {
    return previousId;
  }

  /** The first byte that the history before does not have any more; -1 if there is none. */
  public long secondOffset() {
    return secondOffset;
  }

  /** Bytes of the stream so far: those before the first write are none. */
  public long offset() {
    return offset;
  }

  void advance(long bytes) {
    offset += bytes;
  }

  /** Goes on under another id, and remembers this one. */
  public void shift(String newId) {
    beforeChange.forEach(Runnable::run);
    previousId = id;
    secondOffset = offset + 1;
    id = newId;
  }

  /** Another history begins: nobody who knows this one can go on. The offset stays. */
  public void renew(String newId) {
    beforeChange.forEach(Runnable::run);
    id = newId;
    forgetPrevious();
  }

  /** The data are those of another server now. */
  public void adopt(String newId, long newOffset) {
    beforeChange.forEach(Runnable::run);
    id = newId;
    offset = newOffset;
    forgetPrevious();
  }

  /** Goes on from a history that was saved, under our own id. */
  public void goOnFrom(String savedId, long savedOffset) {
    previousId = savedId;
    secondOffset = savedOffset + 1;
  }

  void forgetPrevious() {
    previousId = NONE;
    secondOffset = -1;
  }

  /** Whether we have all of this history up to an offset. */
  public boolean has(String askedId, long upTo) {
    return (askedId.equalsIgnoreCase(id) && upTo <= offset)
        || (askedId.equalsIgnoreCase(previousId) && upTo < secondOffset);
  }

  /** Whether a server with this id and everything before this byte has our data of then. */
  public boolean covers(String askedId, long from) {
    return askedId.equalsIgnoreCase(id)
        || (askedId.equalsIgnoreCase(previousId) && from <= secondOffset);
  }
}
