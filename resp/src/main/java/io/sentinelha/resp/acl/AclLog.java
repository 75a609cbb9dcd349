package io.sentinelha.resp.acl;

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

  /** A denial and the number of times it occurred. */
  public static final class Entry {
    private final AclDenial.Kind kind;
    private final String context;
    private final String object;
    private final String user;
    private String client;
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

  AclLog() {}

  void add(Entry entry, long nowMillis, long maxEntries) {
    entry.millis = nowMillis;
    for (Iterator<Entry> all = entries.iterator(); all.hasNext(); ) {
      Entry before = all.next();
      if (before.isRepeatOf(entry)) {
        all.remove();
        before.count++;
        before.millis = nowMillis;
        before.client = entry.client;
        entries.addFirst(before);
        return;
      }
    }
    entries.addFirst(entry);
    while (entries.size() > maxEntries) {
      entries.removeLast();
    }
  }

  public void clear() {
    entries.clear();
  }

  public List<Entry> newest(long count) {
    return entries.stream().limit(count).toList();
  }
}
