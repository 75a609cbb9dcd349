package io.sentinelha.server.command.base;

import static io.sentinelha.server.keyspace.NotificationClass.GENERIC;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.keyspace.NotificationClass;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.ElementView;
import org.jspecify.annotations.Nullable;

/** Helpers that the hash, list, set and sorted set commands share. */
public final class CollectionCommandSupport {
  private CollectionCommandSupport() {}

  /** Deletes the key of a collection that has become empty. */
  public static void removeIfEmpty(DataCall call, int key, Value value) {
    if (value.size() == 0) {
      call.remove(key);
      call.notify(key, GENERIC, "del");
    }
  }

  /** Removes one element of a collection; returns whether it was there. */
  @FunctionalInterface
  public interface Remover<V> {
    boolean remove(V value, byte[] element, int from, int length);
  }

  /** Implements HDEL, SREM and ZREM, given the collection that was looked up for writing. */
  public static <V extends Value> void removeElements(
      DataCall call, @Nullable V value, Remover<V> remover, NotificationClass kind) {
    Args args = call.args();
    int removed = 0;
    for (int i = 2; value != null && i < args.count() && value.size() > 0; i++) {
      removed += remover.remove(value, args.buffer(), args.start(i), args.length(i)) ? 1 : 0;
    }
    if (value != null && removed > 0) {
      call.changed(1, kind, call.command().name(), removed);
      removeIfEmpty(call, 1, value);
    }
    call.reply().integer(removed);
  }

  /** Implements HLEN, LLEN, SCARD, ZCARD and XLEN. */
  public static void replySize(DataCall call, Class<? extends Value> type) {
    Value value = call.read(1, type);
    call.reply().integer(value == null ? 0 : value.size());
  }

  /** Stores a result and replies with its size; an empty result deletes the key instead. */
  public static void store(
      DataCall call, int key, Value result, NotificationClass kind, String event, long changes) {
    if (result.size() > 0) {
      call.store(key, result);
      call.changed(key, kind, event, changes);
    } else if (call.peek(key) != null) {
      call.delete(key);
    }
    call.reply().integer(result.size());
  }

  /** Writes an element as a bulk string. */
  public static void writeElement(ReplyBuffer reply, ElementView text) {
    reply.bulk(text.array(), text.start(), text.length());
  }

  /**
   * Whether a set difference is faster by removing the other sets' members from a copy of the first
   * than by looking up each of its members in all the others.
   */
  public static boolean isCheaperToRemove(long inFirst, int others, long inOthers) {
    return inFirst + inOthers < inFirst * others / 2;
  }
}
