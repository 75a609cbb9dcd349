package io.sentinelha.server.command.key;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.HashValue;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the BY and GET patterns of SORT, such as {@code weight_*} or {@code object_*->field}.
 */
final class SortPattern {

  private final DataCall call;
  private boolean hasHiddenField;

  SortPattern(DataCall call) {
    this.call = call;
  }

  /** Whether a field had expired. Replicas and the AOF have no clock, and would still see it. */
  boolean hasHiddenField() {
    return hasHiddenField;
  }

  /** The value that a pattern refers to for an element; null if it does not exist. */
  byte @Nullable [] lookUp(Slice pattern, byte[] element) {
    byte[] text = pattern.toArray();
    if (text.length > 0 && text[0] == '#' && (text.length == 1 || text[1] == 0)) {
      return element;
    }
    String characters = pattern.toString();
    int star = characters.indexOf('*');
    if (star < 0) {
      return null;
    }
    int arrow = characters.indexOf("->", star + 1);
    boolean field = arrow >= 0 && arrow + 2 < text.length;
    int end = field ? arrow : text.length;
    byte[] key = Allocations.copyOf(text, end - 1 + element.length);
    System.arraycopy(element, 0, key, star, element.length);
    System.arraycopy(text, star + 1, key, star + element.length, end - star - 1);
    Object item = call.engine().keys().find(call.db(), key);
    if (item == null) {
      return null;
    }
    if (!field) {
      return Items.isString(item) ? Items.text(item).toArray() : null;
    }
    return item instanceof HeapEntry entry && entry.value() instanceof HashValue hash
        ? field(hash, text, arrow + 2, call.engine().keys().fieldExpiryTime())
        : null;
  }

  private byte @Nullable [] field(HashValue hash, byte[] text, int from, long now) {
    ElementView found = new ElementView();
    if (!hash.get(text, from, text.length - from, found)) {
      return null;
    }
    boolean isExpired = hash.isExpired(text, from, text.length - from, now);
    hasHiddenField |= isExpired;
    return isExpired ? null : found.toArray();
  }
}
