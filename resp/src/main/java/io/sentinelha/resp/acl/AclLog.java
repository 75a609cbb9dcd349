package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.loop.MemoryShares;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

/**
 * The entries of ACL LOG: recent denials, newest first. A repeat within a minute increments the
 * existing entry.
 */
public final class AclLog {

  private static final long GROUPING_MILLIS = 60_000;

  /** An estimate of the objects' overhead. */
  private static final long ENTRY_BYTES = 200;

  /**
   * A denial and the number of times it occurred.
   *
   * @param context {@code toplevel}, {@code multi} or {@code lua}
   * @param object the denied command, key or channel, one character per byte
   * @param client formatted as in CLIENT LIST
   */
  record Entry(
      AclDenial.Kind kind,
      String context,
      String object,
      String user,
      String client,
      long millis,
      long count) {

    private boolean isRepeatedBy(Entry later) {
      return kind == later.kind
          && context.equals(later.context)
          && later.millis - millis <= GROUPING_MILLIS
          && object.equals(later.object)
          && user.equals(later.user);
    }

    private Entry after(Entry earlier) {
      return new Entry(kind, context, object, user, client, millis, count + earlier.count);
    }

    private long bytes() {
      return ENTRY_BYTES + object.length() + user.length() + client.length();
    }
  }

  private final Deque<Entry> entries = new ArrayDeque<>();

  private long bytes;

  AclLog() {}

  void add(Entry denial, long maxEntries) {
    Entry entry = denial;
    for (Iterator<Entry> all = entries.iterator(); all.hasNext(); ) {
      Entry before = all.next();
      if (before.isRepeatedBy(denial)) {
        all.remove();
        bytes -= before.bytes();
        entry = denial.after(before);
        break;
      }
    }
    entries.addFirst(entry);
    bytes += entry.bytes();
    while (entries.size() > maxEntries || bytes > MemoryShares.ofProcess().log()) {
      bytes -= entries.removeLast().bytes();
    }
  }

  public void clear() {
    entries.clear();
    bytes = 0;
  }

  /** Writes the reply to ACL LOG. */
  public void write(ReplyBuffer reply, long count, long nowMillis) {
    List<Entry> newest = entries.stream().limit(count).toList();
    reply.array(newest.size());
    for (Entry entry : newest) {
      reply.map(7);
      reply.bulk("count").integer(entry.count);
      reply.bulk("reason").bulk(entry.kind.name().toLowerCase(Locale.ROOT).replace('_', '-'));
      reply.bulk("context").bulk(entry.context);
      reply.bulk("object").bulk(entry.object.getBytes(ISO_8859_1));
      reply.bulk("username").bulk(entry.user);
      reply.bulk("age-seconds").dbl((nowMillis - entry.millis) / 1000.0);
      reply.bulk("client-info").bulk(entry.client);
    }
  }
}
