package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Slice;
import java.util.List;

/**
 * Iterates over a stream's entries in an inclusive ID range, in either direction. Valid until the
 * stream changes.
 */
public final class StreamCursor {

  private static final StreamNode NONE = StreamNode.begin(StreamId.MIN, List.of(), new Object());

  private final CopyOnWriteSortedMap<StreamId, StreamNode>.Place place;
  private final StreamId start;
  private final StreamId end;
  private final boolean backwards;

  private StreamNode node;

  /** The offset of the current entry in its node. */
  private int at;

  private boolean inNode;
  private boolean isOver;
  private StreamId id = StreamId.MIN;
  private int flagsAt;
  private int fields;

  /** The read position within the current entry's fields and values. */
  private int elementAt;

  private long elementsLeft;
  private int nameAt;
  private boolean masterNames;
  private boolean nameIsNext;

  StreamCursor(
      CopyOnWriteSortedMap<StreamId, StreamNode> nodes,
      StreamId start,
      StreamId end,
      boolean backwards) {
    this.start = start;
    this.end = end;
    this.backwards = backwards;
    CopyOnWriteSortedMap<StreamId, StreamNode>.Place floor = nodes.floor(backwards ? end : start);
    place = floor.isEnd() && !backwards ? nodes.first() : floor;
    node = place.isEnd() ? NONE : place.value();
  }

  /** Advances to the next entry; false at the end. */
  public boolean next() {
    return backwards ? nextBackwards() : nextForwards();
  }

  private boolean nextForwards() {
    while (!isOver && !place.isEnd()) {
      if (inNode) {
        at = entryEnd();
      } else {
        node = place.value();
        at = node.firstEntryAt();
        inNode = true;
      }
      for (; !node.pack.isEnd(at); at = entryEnd()) {
        read(at);
        if (isDeleted()) { // After XSETID, smaller IDs may follow a deleted entry.
          continue;
        }
        if (id.isAfter(end)) {
          isOver = true;
          return false;
        }
        if (!id.isBefore(start)) {
          return true;
        }
      }
      place.next();
      inNode = false;
    }
    return false;
  }

  private boolean nextBackwards() {
    while (!isOver && !place.isEnd()) {
      if (!inNode) {
        node = place.value();
        at = node.pack.length() - 1;
        inNode = true;
      }
      int first = node.firstEntryAt();
      while (at > first) {
        at = node.entryBefore(at);
        read(at);
        if (isDeleted()) {
          continue;
        }
        if (id.isBefore(start)) {
          isOver = true;
          return false;
        }
        if (!id.isAfter(end)) {
          return true;
        }
      }
      place.previous();
      inNode = false;
    }
    return false;
  }

  /** The offset after the current entry. */
  private int entryEnd() {
    return node.pack.skip(elementAt, elementsLeft + 1); // With the trailing element count.
  }

  private void read(int entryAt) {
    flagsAt = entryAt;
    StreamListpack pack = node.pack;
    long flags = pack.number(entryAt);
    int msAt = pack.next(entryAt);
    id = node.idAt(msAt);
    int p = pack.next(pack.next(msAt));
    masterNames = StreamNode.hasMasterFields(flags);
    if (masterNames) {
      fields = (int) node.masterFields();
      nameAt = node.masterFieldsAt();
      elementsLeft = fields;
    } else {
      fields = (int) pack.number(p);
      p = pack.next(p);
      elementsLeft = 2L * fields;
    }
    elementAt = p;
    nameIsNext = true;
  }

  private boolean isDeleted() {
    return StreamNode.isDeleted(node.pack.number(flagsAt));
  }

  public StreamId id() {
    return id;
  }

  /** How many fields the current entry has. */
  public int fields() {
    return fields;
  }

  /**
   * Returns the current entry's field names and values alternately. Call at most twice per field.
   */
  public Slice nextText() {
    boolean name = nameIsNext;
    nameIsNext = !name;
    if (name && masterNames) {
      Slice text = node.pack.text(nameAt);
      nameAt = node.pack.next(nameAt);
      return text;
    }
    Slice text = node.pack.text(elementAt);
    elementAt = node.pack.next(elementAt);
    elementsLeft--;
    return text;
  }

  StreamNode node() {
    return node;
  }

  int flagsAt() {
    return flagsAt;
  }
}
