package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Removal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The latest {@link Removal} of each replica and supervisor of one group. */
public final class RemovalLog {

  /** Beyond this number the oldest records are dropped. */
  private static final int MAX_RECORDS = 64;

  private List<Removal> records;

  /** Counts the changes that peers must be sent; 0 while there is nothing to send. */
  private long revision;

  RemovalLog(List<Removal> loaded) {
    records = loaded;
    revision = loaded.size();
  }

  public List<Removal> all() {
    return records;
  }

  public long revision() {
    return revision;
  }

  /** The stamp for a new record: above all known ones, and not before this time. */
  public long nextStamp(long wall) {
    long last = records.stream().mapToLong(Removal::stamp).max().orElse(0);
    return Math.min(Removal.MAX_STAMP, Math.max(last + 1, wall));
  }

  public Optional<Removal> find(Removal.Kind kind, String subject) {
    return records.stream().filter(r -> r.isAbout(kind, subject)).findFirst();
  }

  /** Adds a record unless a later one is known; returns whether the log has changed. */
  public boolean merge(Removal incoming) {
    Optional<Removal> known = find(incoming.kind(), incoming.subject());
    if (known.isPresent() && !incoming.supersedes(known.get())) {
      return false;
    }
    List<Removal> next = new ArrayList<>(records);
    known.ifPresent(next::remove);
    next.add(incoming);
    next.sort(Comparator.comparingLong(Removal::stamp).reversed());
    List<Removal> kept = List.copyOf(next.subList(0, Math.min(MAX_RECORDS, next.size())));
    if (!kept.contains(incoming)) {
      return false;
    }
    records = kept;
    revision++;
    return true;
  }

  /** Notes this supervisor's own observation, which is not sent to peers. */
  public void detached(Removal removal) {
    records =
        records.stream().map(r -> r.equals(removal) ? r.in(Removal.State.DETACHED) : r).toList();
  }
}
