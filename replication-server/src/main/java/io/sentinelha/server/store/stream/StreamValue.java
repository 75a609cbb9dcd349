package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.LargeArrays;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;
import java.util.Comparator;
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

  private StreamValue(
      CopyOnWriteSortedMap<StreamId, StreamNode> nodes,
      CopyOnWriteSortedMap<Slice, ConsumerGroup> groups) {
    this.nodes = nodes;
    this.groups = groups;
  }

  public StreamValue() {
    this(
        new CopyOnWriteSortedMap<>(Comparator.<StreamId>naturalOrder()),
        new CopyOnWriteSortedMap<>(ConsumerGroup.BY_BYTES));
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
    StreamValue duplicate =
        duplicate(
            new CopyOnWriteSortedMap<>(Comparator.<StreamId>naturalOrder()),
            new CopyOnWriteSortedMap<>(ConsumerGroup.BY_BYTES));
    for (CopyOnWriteSortedMap<StreamId, StreamNode>.Place at = nodes.first();
        !at.isEnd();
        at.next()) {
      StreamNode node = at.value().copy(duplicate.ownerToken);
      duplicate.nodes.put(node.master, node);
      duplicate.bytes += node.memory();
    }
    forEachGroup(
        group -> {
          ConsumerGroup other = group.copy(duplicate.ownerToken, duplicate.tally);
          duplicate.groups.put(other.name(), other);
        });
    return duplicate;
  }

  @Override
  public Value frozen() {
    StreamValue duplicate = duplicate(nodes.snapshot(), groups.snapshot());
    duplicate.bytes = bytes;
    duplicate.tally.bytes = tally.bytes;
    ownerToken = new Object();
    return duplicate;
  }

  private StreamValue duplicate(
      CopyOnWriteSortedMap<StreamId, StreamNode> withNodes,
      CopyOnWriteSortedMap<Slice, ConsumerGroup> withGroups) {
    StreamValue duplicate = new StreamValue(withNodes, withGroups);
    duplicate.length = length;
    duplicate.largestEntry = largestEntry;
    duplicate.tally.longestName = tally.longestName;
    duplicate.lastId = lastId;
    duplicate.firstId = firstId;
    duplicate.maxDeletedId = maxDeletedId;
    duplicate.entriesAdded = entriesAdded;
    return duplicate;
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
      close(last);
      last = null;
    }
    if (last == null) {
      StreamNode node = StreamNode.begin(id, pairs, ownerToken);
      nodes.put(id, node);
      bytes += node.memory();
    } else {
      StreamNode node = writable(last);
      bytes -= node.memory();
      node.append(id, pairs);
      bytes += node.memory();
    }
    length++;
    entriesAdded++;
    lastId = id;
    if (length == 1) {
      firstId = id;
    }
  }

  private void close(StreamNode full) {
    StreamNode owned = writable(full);
    bytes -= owned.memory();
    owned.pack.shrink();
    bytes += owned.memory();
  }

  private StreamNode writable(StreamNode node) {
    if (node.owner == ownerToken) {
      return node;
    }
    StreamNode owned = node.copy(ownerToken);
    nodes.put(owned.master, owned);
    bytes += owned.memory() - node.memory();
    return owned;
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
    StreamNode owned = writable(node);
    bytes -= owned.memory();
    owned.delete(entry.flagsAt());
    bytes += owned.memory();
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
          StreamNode owned = writable(node);
          bytes -= owned.memory();
          length -= some.applyAsLong(owned);
          bytes += owned.memory();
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

  public int groupCount() {
    return groups.size();
  }

  /** Visits the groups in name order. */
  public void forEachGroup(Consumer<ConsumerGroup> visitor) {
    groups().forEach(visitor);
  }

  public Iterable<ConsumerGroup> groups() {
    return groups.values();
  }

  public @Nullable ConsumerGroup group(Slice name) {
    return groups.get(name);
  }

  /** Returns a group for writing, valid until the stream is next frozen. */
  public @Nullable ConsumerGroup groupToChange(Slice name) {
    ConsumerGroup group = groups.get(name);
    if (group == null || group.owner == ownerToken) {
      return group;
    }
    ConsumerGroup owned = group.copyFor(ownerToken, tally);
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
    for (CopyOnWriteSortedMap<StreamId, StreamNode>.Place at = nodes.first();
        !at.isEnd();
        at.next()) {
      StreamNode node = at.value();
      visitor.accept(node.master, node.pack.array(), node.pack.length());
    }
  }

  /** Appends a node from an RDB file and retains the array; false if corrupt or out of order. */
  public boolean addNode(StreamId first, byte[] listpack) {
    if (!StreamNode.isValid(listpack)) {
      return false;
    }
    if (!nodes.isEmpty() && !first.isAfter(nodes.last().key())) {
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
