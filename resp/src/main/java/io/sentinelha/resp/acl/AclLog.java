package io.sentinelha.resp.acl;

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

  /** A denial and the number of times it occurred. */
  public static final class Entry {
    private final AclDenial.Kind kind;
    private final String context;
    private final String object;
    private final String user;
    private final String client;
    private long millis;
    private long count = 1;

    Entry(AclDenial.Kind kind, String context, String object, String user, String client) {
      this.kind = kind;
      this.context = context;
      this.object = object;
      this.user = user;
      this.client = client;
    }

    private boolean isRepeatOf(Entry other) {
      return kind == other.kind
          && context.equals(other.context)
          && other.millis - millis <= GROUPING_MILLIS
          && object.equals(other.object)
          && user.equals(other.user);
    }

    private long bytes() {
      return ENTRY_BYTES + object.length() + user.length() + client.length();
    }

    public long count() {
      return count;
    }

    /** {@code command}, {@code key}, {@code channel}, {@code auth} or {@code tls-cert}. */
    public String reason() {
      return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** {@code toplevel}, {@code multi} or {@code lua}. */
    public String context() {
      return context;
    }

    /** The denied command, key or channel, one character per byte. */
    public String object() {
      return object;
    }

    public String user() {
      return user;
    }

    public double ageSeconds(long nowMillis) {
      return (nowMillis - millis) / 1000.0;
    }

    /** The client, formatted as in CLIENT LIST. */
    public String client() {
      return client;
    }
  }

  private final Deque<Entry> entries = new ArrayDeque<>();

  private long bytes;

  AclLog() {}

  void add(Entry entry, long nowMillis, long maxEntries) {
    entry.millis = nowMillis;
    for (Iterator<Entry> all = entries.iterator(); all.hasNext(); ) {
      Entry before = all.next();
      if (before.isRepeatOf(entry)) {
        all.remove();
        bytes -= before.bytes();
        entry.count += before.count;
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

  public List<Entry> newest(long count) {
    return entries.stream().limit(count).toList();
  }
}
