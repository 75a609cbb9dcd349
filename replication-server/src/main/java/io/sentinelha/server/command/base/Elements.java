package io.sentinelha.server.command.base;

import static io.sentinelha.server.keyspace.NotificationClass.GENERIC;

import io.sentinelha.resp.Reply;
import io.sentinelha.server.engine.Call;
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
