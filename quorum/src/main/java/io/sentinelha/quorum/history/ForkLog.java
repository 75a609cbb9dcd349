package io.sentinelha.quorum.history;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The latest promotions of a group's servers. A server reports only two replication IDs, so after a
 * second promotion nothing else shows where its data came from. Each entry is a fact, so observers
 * can join their logs whatever they have missed or forgotten.
 *
 * @param entries the oldest first
 */
public record ForkLog(List<Entry> entries) implements KnownForks {

  public static final ForkLog NONE = new ForkLog(List.of());

  private static final int MAX_ENTRIES = 16;

  /** The sequence number orders the entries, so that all observers forget the same ones. */
  public record Entry(long sequence, Fork fork) {

    private Entry joinedWith(Entry other) {
      Fork longer = other.fork.offset() > fork.offset() ? other.fork : fork;
      return new Entry(Math.max(sequence, other.sequence), longer);
    }
  }

  public ForkLog {
    Map<String, Entry> byChild = new HashMap<>();
    entries.forEach(entry -> byChild.merge(entry.fork.child(), entry, Entry::joinedWith));
    entries =
        byChild.values().stream()
            .sorted(Comparator.comparingLong(Entry::sequence).thenComparing(e -> e.fork.child()))
            .skip(Math.max(0, byChild.size() - MAX_ENTRIES))
            .toList();
  }

  /** Adds an observation, and forgets the oldest. */
  public ForkLog with(Fork fork) {
    Optional<Entry> known = entry(fork.child());
    if (known.filter(entry -> entry.fork.offset() >= fork.offset()).isPresent()) {
      return this;
    }
    long next = entries.isEmpty() ? 1 : entries.getLast().sequence + 1;
    return joinedWith(
        new ForkLog(List.of(new Entry(known.map(Entry::sequence).orElse(next), fork))));
  }

  public ForkLog joinedWith(ForkLog other) {
    return new ForkLog(Stream.concat(entries.stream(), other.entries.stream()).toList());
  }

  @Override
  public Optional<Fork> forkOf(String child) {
    return entry(child).map(Entry::fork);
  }

  private Optional<Entry> entry(String child) {
    return entries.stream().filter(entry -> entry.fork.child().equals(child)).findFirst();
  }
}
