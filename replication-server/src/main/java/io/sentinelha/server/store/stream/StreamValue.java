package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.LargeArrays;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;
import io.sentinelha.server.store.packed.ListpackEntry;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A Redis stream: entries in ID order, packed into listpack nodes, and consumer groups. Unlike
 * other collections, it may be empty.
 *
 * <p>To load one, call {@link #addNode} for each node, then {@link #restore}, then {@link
 * #addGroup}, {@link ConsumerGroup#addConsumer} and {@link ConsumerGroup#putPending}.
 */
public final class StreamValue implements Value {

  /** The maximum node size, regardless of the configuration. */
  public static final int LARGEST_NODE = 1 << 30;

  private static final int OBJECT_BYTES = 176;
  private static final int NODE_BYTES = 96;
  private static final int GROUP_BYTES = 240;

  private final CopyOnWriteSortedMap<StreamId, StreamNode> nodes;
  private final CopyOnWriteSortedMap<Slice, ConsumerGroup> groups;
  private final ConsumerGroup.MemoryTally tally = new ConsumerGroup.MemoryTally();

  /** The copy-on-write token: nodes and groups with another owner are copied before a write. */
  private Object ownerToken = new Object();

  private long bytes;
  private long length;
  private long largestEntry;
  private StreamId lastId = StreamId.MIN;
  private StreamId firstId = StreamId.MIN;
  private StreamId maxDeletedId = StreamId.MIN;
  private long entriesAdded;

  public StreamValue() {
    nodes = new CopyOnWriteSortedMap<>(StreamId::compareTo);
    groups = new CopyOnWriteSortedMap<>(ConsumerGroup.BY_BYTES);
  }

  private StreamValue(StreamValue other) {
    nodes = other.nodes.snapshot();
    groups = other.groups.snapshot();
    tally.bytes = other.tally.bytes;
    tally.longestName = other.tally.longestName;
    bytes = other.bytes;
    length = other.length;
    largestEntry = other.largestEntry;
    lastId = other.lastId;
    firstId = other.firstId;
    maxDeletedId = other.maxDeletedId;
    entriesAdded = other.entriesAdded;
  }

  @Override
  public ValueType type() {
    return ValueType.STREAM;
  }

  @Override
  public String encoding() {
    return "stream";
  }

  @Override
  public long memory() {
    return OBJECT_BYTES
        + bytes
        + (long) NODE_BYTES * nodes.size()
        + (long) GROUP_BYTES * groups.size()
        + tally.bytes;
  }

  @Override
  public long size() {
    return length;
  }

  /** A change to an entry may be propagated with the names of each group and its consumer. */
  @Override
  public long largestElement() {
    return largestEntry + groups.size() * (GROUP_BYTES + 2L * tally.longestName);
  }

  @Override
  public Value copy() {
    ownerToken = new Object();
    return new StreamValue(this);
  }

  /** The greatest id that it ever had. */
  public StreamId lastId() {
    return lastId;
  }

  /** The id of the first entry; {@link StreamId#MIN} if there is none. */
  public StreamId firstId() {
    return firstId;
  }

  /** The greatest ID that XDEL has removed. */
  public StreamId maxDeletedId() {
    return maxDeletedId;
  }

  /** How many entries it ever had. */
  public long entriesAdded() {
    return entriesAdded;
  }

  /** Sets the metadata that cannot be derived from the entries, for loading and XSETID. */
  public void restore(StreamId last, StreamId maxDeleted, long added) {
    lastId = last;
    maxDeletedId = maxDeleted;
    entriesAdded = added;
    findFirst();
  }

  private void findFirst() {
    StreamCursor cursor = range(StreamId.MIN, StreamId.MAX, false);
    firstId = cursor.next() ? cursor.id() : StreamId.MIN;
  }

  // --- Entries ---

  /** Iterates over an inclusive ID range. */
  public StreamCursor range(StreamId least, StreamId greatest, boolean backwards) {
    return new StreamCursor(nodes, least, greatest, backwards);
  }

  /** How many entries {@link #range} would give, counted up to a limit. */
  public long count(StreamId least, StreamId greatest, boolean backwards, long most) {
    StreamCursor cursor = range(least, greatest, backwards);
    long count = 0;
    while (count < most && cursor.next()) {
      count++;
    }
    return count;
  }

  /** The id of the first entry, deleted or not; {@link StreamId#MAX} if there is none. */
  public StreamId firstNodeId() {
    return nodes.isEmpty() ? StreamId.MAX : nodes.first().key();
  }

  /** The ID range of a node, including deleted entries, and the number of its live entries. */
  public record NodeSpan(StreamId first, StreamId last, long count) {}

  /** The first node that begins at or after an ID, or null. */
  public @Nullable NodeSpan nodeFrom(StreamId id) {
    var at = nodes.ceiling(id);
    return at.isEnd() ? null : new NodeSpan(at.key(), at.value().lastId(), at.value().count());
  }

  public boolean contains(StreamId id) {
    return range(id, id, false).next();
  }

  /** The id of the last entry that is still there; {@link StreamId#MIN} if there is none. */
  public StreamId lastEntryId() {
    StreamCursor cursor = range(StreamId.MIN, StreamId.MAX, true);
    return cursor.next() ? cursor.id() : StreamId.MIN;
  }

  /**
   * Appends an entry.
   *
   * @param id must be greater than {@link #lastId}
   * @param pairs alternating fields and values; copied
   * @param maxBytes the node size at which a new node is started
   * @param maxEntries the same limit in entries; 0 for none
   */
  public void append(StreamId id, List<Slice> pairs, int maxBytes, long maxEntries) {
    long size = 0;
    for (Slice each : pairs) {
      size += each.length();
    }
    largestEntry = Math.max(largestEntry, size + (long) Long.BYTES * pairs.size());
    StreamNode last = nodes.isEmpty() ? null : nodes.last().value();
    if (last != null
        && (last.pack.length() + size >= maxBytes
            || (maxEntries > 0 && last.count() + last.deleted() >= maxEntries))) {
      change(last, node -> node.pack.shrink());
      last = null;
    }
    if (last == null) {
      StreamNode node = StreamNode.begin(id, pairs, ownerToken);
      nodes.put(id, node);
      bytes += node.memory();
    } else {
      change(last, node -> node.append(id, pairs));
    }
    length++;
    entriesAdded++;
    lastId = id;
    if (length == 1) {
      firstId = id;
    }
  }

  /** Changes a node, or its copy if it is shared, and accounts for the memory. */
  @SuppressWarnings("ReferenceEquality") // An owner token has only an identity.
  private void change(StreamNode node, Consumer<StreamNode> change) {
    StreamNode owned = node;
    bytes -= node.memory();
    if (node.owner != ownerToken) {
      owned = node.copy(ownerToken);
      nodes.put(owned.master, owned);
    }
    change.accept(owned);
    bytes += owned.memory();
  }

  /** Deletes entries; returns how many existed. */
  public long delete(List<StreamId> ids) {
    long count = 0;
    boolean first = false;
    for (StreamId id : ids) {
      StreamCursor cursor = range(id, id, false);
      if (cursor.next()) {
        delete(cursor);
        count++;
        first |= id.equals(firstId);
        if (id.isAfter(maxDeletedId)) {
          maxDeletedId = id;
        }
      }
    }
    if (first || length == 0) {
      findFirst();
    }
    return count;
  }

  private void delete(StreamCursor entry) {
    StreamNode node = entry.node();
    length--;
    if (node.count() == 1) {
      drop(node);
      return;
    }
    change(node, owned -> owned.delete(entry.flagsAt()));
  }

  private void drop(StreamNode node) {
    nodes.remove(node.master);
    bytes -= node.memory();
  }

  /**
   * Removes the oldest entries until {@code left} remain; returns the number removed.
   *
   * @param whole whether to remove only whole nodes, as with {@code MAXLEN ~}
   * @param limit the maximum to remove; 0 for no limit
   */
  public long trimToLength(long left, boolean whole, long limit) {
    if (length <= left) {
      return 0; // The common case for XADD; avoids copying a node shared with a snapshot.
    }
    return trim(
        node -> length - node.count() >= left,
        node -> node.deleteFirst(length - left, id -> true),
        whole,
        limit);
  }

  /** Like {@link #trimToLength}, for MINID. */
  public long trimBefore(StreamId least, boolean whole, long limit) {
    return trim(
        node -> node.lastId().isBefore(least),
        node -> node.deleteFirst(Long.MAX_VALUE, id -> id.isBefore(least)),
        whole,
        limit);
  }

  private long trim(
      Predicate<StreamNode> all, ToLongFunction<StreamNode> some, boolean whole, long limit) {
    long before = length;
    while (!nodes.isEmpty()) {
      StreamNode node = nodes.first().value();
      if (limit > 0 && before - length + node.count() > limit) {
        break;
      }
      if (!all.test(node)) {
        if (!whole) {
          change(node, owned -> length -= some.applyAsLong(owned));
        }
        break;
      }
      drop(node);
      length -= node.count();
    }
    if (length < before) {
      findFirst();
    }
    return before - length;
  }

  // --- Groups ---

  /**
   * How many entries the stream had ever received up to an ID; {@link ConsumerGroup#UNKNOWN} if
   * that cannot be derived.
   */
  public long entriesUpTo(StreamId id) {
    if (entriesAdded == 0 || id.equals(lastId) || (length == 0 && id.isBefore(lastId))) {
      return entriesAdded;
    }
    boolean gapless = maxDeletedId.equals(StreamId.MIN) || maxDeletedId.isBefore(firstId);
    if (id.isAfter(lastId) || !gapless || id.isAfter(firstId)) {
      return ConsumerGroup.UNKNOWN;
    }
    return entriesAdded - length + (id.equals(firstId) ? 1 : 0);
  }

  /** Whether XDEL has removed an entry at or after this ID. */
  public boolean hasGapFrom(StreamId id) {
    return length > 0
        && !maxDeletedId.equals(StreamId.MIN)
        && !maxDeletedId.isBefore(firstId)
        && !maxDeletedId.isBefore(id);
  }

  public int groupCount() {
    return groups.size();
  }

  /** In name order. */
  public Iterable<ConsumerGroup> groups() {
    return groups.values();
  }

  public @Nullable ConsumerGroup group(Slice name) {
    return groups.get(name);
  }

  /** Returns a group for writing, valid until the stream is next frozen. */
  @SuppressWarnings("ReferenceEquality") // An owner token has only an identity.
  public @Nullable ConsumerGroup groupToChange(Slice name) {
    ConsumerGroup group = groups.get(name);
    if (group == null || group.owner == ownerToken) {
      return group;
    }
    ConsumerGroup owned = new ConsumerGroup(group, ownerToken, tally);
    groups.put(owned.name(), owned);
    return owned;
  }

  /** Adds a group; the name is copied. Null if there is one of that name. */
  public @Nullable ConsumerGroup addGroup(Slice name, StreamId last, long entriesRead) {
    if (groups.get(name) != null) {
      return null;
    }
    ConsumerGroup group =
        new ConsumerGroup(Slice.of(name.toArray()), last, entriesRead, ownerToken, tally);
    groups.put(group.name(), group);
    return group;
  }

  public boolean removeGroup(Slice name) {
    ConsumerGroup group = groups.remove(name);
    if (group == null) {
      return false;
    }
    tally.bytes -= group.memory();
    return true;
  }

  // --- RDB ---

  @FunctionalInterface
  public interface NodeVisitor<E extends Exception> {
    /** Receives a node's listpack in RDB format, valid only during this call. */
    void accept(StreamId first, byte[] bytes, int length) throws E;
  }

  public int nodeCount() {
    return nodes.size();
  }

  public <E extends Exception> void forEachNode(NodeVisitor<E> visitor) throws E {
    for (StreamNode node : nodes.values()) {
      visitor.accept(node.master, node.pack.array(), node.pack.length());
    }
  }

  /** Appends a node from an RDB file and retains the array; false if corrupt or out of order. */
  public boolean addNode(StreamId first, byte[] stored) {
    byte[] listpack = ListpackEntry.withUsualWidths(stored);
    if (!StreamNode.isValid(listpack) || (!nodes.isEmpty() && !first.isAfter(nodes.last().key()))) {
      return false;
    }
    StreamNode node = StreamNode.of(first, listpack, ownerToken);
    nodes.put(first, node);
    bytes += LargeArrays.padded(listpack.length);
    largestEntry = Math.max(largestEntry, listpack.length);
    length += node.count();
    return true;
  }
}
