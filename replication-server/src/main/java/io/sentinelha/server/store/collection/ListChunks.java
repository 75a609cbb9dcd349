package io.sentinelha.server.store.collection;

import io.sentinelha.server.store.LargeArrays;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The chunks of a list, in an array with spare capacity at both ends. Copies share the array and
 * the chunks until they are modified (copy-on-write).
 */
final class ListChunks {

  private @Nullable MutableListpack[] array = new MutableListpack[1];
  private int first;
  private int count;
  private int epoch;
  private boolean sharesArray;
  private long bytes;
  private int largestChunk;

  /** The accounted memory of the chunk that {@link #writable} returned last. */
  private long before;

  private int foundIndex;

  /** A copy-on-write copy, made in constant time. */
  ListChunks copy() {
    epoch++;
    sharesArray = true;
    ListChunks copy = new ListChunks();
    copy.array = array;
    copy.first = first;
    copy.count = count;
    copy.epoch = epoch;
    copy.sharesArray = sharesArray;
    copy.bytes = bytes;
    copy.largestChunk = largestChunk;
    return copy;
  }

  int count() {
    return count;
  }

  int largestChunk() {
    return largestChunk;
  }

  long memory() {
    return bytes + 16 + 4L * array.length;
  }

  private static long memory(MutableListpack chunk) {
    return MutableListpack.OVERHEAD + ((LargeArrays.padded(chunk.capacity()) + 7L) & ~7L);
  }

  MutableListpack get(int node) {
    return Objects.requireNonNull(array[first + Objects.checkIndex(node, count)]);
  }

  /** Returns a chunk for writing, copied if it is shared. Call {@link #changed} afterwards. */
  MutableListpack writable(int node) {
    MutableListpack chunk = get(node);
    before = memory(chunk);
    if (chunk.epoch != epoch) {
      chunk = chunk.copy();
      chunk.epoch = epoch;
      ownArray();
      array[first + node] = chunk;
    }
    return chunk;
  }

  /** Updates the memory accounting for the chunk that {@link #writable} returned last. */
  void changed(MutableListpack chunk) {
    bytes += memory(chunk) - before;
    largestChunk = Math.max(largestChunk, chunk.size());
    before = memory(chunk);
  }

  /** Releases a chunk's spare capacity if the chunk is not shared and enough is unused. */
  void trim(int node) {
    MutableListpack there = get(node);
    if (there.epoch == epoch && there.capacity() - there.size() > there.size() / 32) {
      MutableListpack chunk = writable(node);
      chunk.trim();
      changed(chunk);
    }
  }

  private void ownArray() {
    if (sharesArray) {
      array = array.clone();
      sharesArray = false;
    }
  }

  /** Puts a chunk before the one with this index. */
  void insert(int node, MutableListpack chunk) {
    chunk.epoch = epoch;
    bytes += memory(chunk);
    largestChunk = Math.max(largestChunk, chunk.size());
    boolean left = node < count / 2 || (node == 0 && count == 1);
    if (left ? first == 0 : first + count == array.length) {
      int spare = Math.max(1, count / 2);
      // Keep the spare capacity at the other end, or alternating pushes would keep reallocating.
      int other = Math.min(spare, array.length - count);
      @Nullable MutableListpack[] grown = new MutableListpack[count + spare + other];
      int start = left ? spare : other;
      System.arraycopy(array, first, grown, start, count);
      array = grown;
      first = start;
      sharesArray = false;
    }
    ownArray();
    if (left) {
      System.arraycopy(array, first, array, first - 1, node);
      first--;
    } else {
      System.arraycopy(array, first + node, array, first + node + 1, count - node);
    }
    array[first + node] = chunk;
    count++;
  }

  void remove(int node) {
    bytes -= memory(get(node));
    ownArray();
    if (node < count / 2 || node == 0) {
      System.arraycopy(array, first, array, first + 1, node);
      array[first++] = null;
    } else {
      System.arraycopy(array, first + node + 1, array, first + node, count - node - 1);
      array[first + count - 1] = null;
    }
    count--;
    if (count < array.length / 4) {
      array = Arrays.copyOfRange(array, first, first + Math.max(1, count));
      first = 0;
    }
  }

  /**
   * Drops an empty chunk, or merges a small one into its predecessor; returns whether it is gone.
   */
  boolean dropOrMerge(int node, EncodingLimits forms) {
    MutableListpack chunk = get(node);
    if (chunk.count() > 0) {
      if (node == 0) {
        return false;
      }
      MutableListpack left = get(node - 1);
      if (!forms.fitsNode(2 * (left.count() + chunk.count()), 2 * (left.size() + chunk.size()))) {
        return false;
      }
      left = writable(node - 1);
      left.appendAll(chunk);
      changed(left);
    }
    remove(node);
    return true;
  }

  /**
   * Returns the chunk that holds an element and sets {@link #foundIndex} to the index within it.
   *
   * @param size the length of the list
   */
  int find(long index, long size) {
    Objects.checkIndex(index, size);
    if (index < size / 2) {
      long left = index;
      int node = 0;
      for (int there = get(0).count(); left >= there; there = get(node).count()) {
        left -= there;
        node++;
      }
      foundIndex = (int) left;
      return node;
    }
    long left = size - index; // Counted from the tail, from 1 on.
    int node = count - 1;
    for (int there = get(node).count(); left > there; there = get(node).count()) {
      left -= there;
      node--;
    }
    foundIndex = get(node).count() - (int) left;
    return node;
  }

  int foundIndex() {
    return foundIndex;
  }
}
