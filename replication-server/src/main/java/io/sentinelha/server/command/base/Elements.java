package io.sentinelha.server.command.base;

import static io.sentinelha.server.keyspace.NotificationClass.GENERIC;

import io.sentinelha.resp.Reply;
import io.sentinelha.server.engine.Call;
import io.sentinelha.server.keyspace.NotificationClass;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.Text;

/** What the commands of all collections do alike. */
public final class Elements {
  private Elements() {}

  /** A value without elements is taken away with its key. */
  public static void removeIfEmpty(Call call, int key, Value value) {
    if (value.size() == 0) {
      call.remove(key);
      call.notify(key, GENERIC, "del");
    }
  }

  /** HLEN, LLEN and the like. */
  public static void replySize(Call call, Class<? extends Value> type) {
    Value value = call.read(1, type);
    call.reply().integer(value == null ? 0 : value.size());
  }

  /** Stores a result and replies with its size; an empty result deletes the key instead. */
  public static void store(
      Call call, int key, Value result, NotificationClass kind, String event, long changes) {
    if (result.size() > 0) {
      call.store(key, result);
      call.changed(key, kind, event, changes);
    } else if (call.peek(key) != null) {
      call.remove(key);
      call.changed(key, GENERIC, "del");
    }
    call.reply().integer(result.size());
  }

  /** A text as a bulk string. */
  public static void tell(Reply reply, Text text) {
    reply.bulk(text.array(), text.start(), text.length());
  }

  /**
   * Whether a difference is found sooner by removing the members of the others from a copy of the
   * first than by looking for each of its members in all of them.
   */
  public static boolean isCheaperToRemove(long inFirst, int others, long inOthers) {
    return inFirst + inOthers < inFirst * others / 2;
  }
}
