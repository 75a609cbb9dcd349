package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.Marks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The latest promotions of a group's stock servers. A server reports only two replication IDs, so
 * after a second promotion nothing else shows where its data came from. Each entry is a fact about
 * the servers, so supervisors can join their logs whatever they have missed or forgotten.
 *
 * @param forks the latest first
 */
public record ForkLog(List<Entry> forks) {

  public static final ForkLog NONE = new ForkLog(List.of());

  private static final int MAX_FORKS = 16;
  private static final String PREFIX = GroupSummary.MARKS + "fork_";
  private static final Pattern MARK =
      Pattern.compile(PREFIX + "(\\d{1,15})_(\\p{Alnum}{1,40})_(\\p{Alnum}{1,40})(_followed)?");

  /**
   * The history {@code child} begins with the first {@code offset} bytes of {@code parent}.
   *
   * @param sequence orders the entries, so that all supervisors drop the same ones
   * @param wasFollowed whether the promoted server has had a replica
   */
  public record Entry(
      long sequence, String parent, String child, long offset, boolean wasFollowed) {

    private String name() {
      return PREFIX + sequence + "_" + parent + "_" + child + (wasFollowed ? "_followed" : "");
    }

    private Entry joinedWith(Entry other) {
      return new Entry(
          Math.max(sequence, other.sequence),
          parent,
          child,
          offset,
          wasFollowed || other.wasFollowed);
    }
  }

  public ForkLog {
    forks = List.copyOf(forks);
  }

  /** Adds the history of the server that began it. A replica reports only where it joined. */
  public ForkLog withPromotion(History own) {
    if (own.forkedAt() <= 1 || entry(own.id()).isPresent()) {
      return this;
    }
    long next = forks.isEmpty() ? 1 : forks.get(0).sequence + 1;
    Entry fork = new Entry(next, own.previousId(), own.id(), own.forkedAt() - 1, false);
    return MARK.matcher(fork.name()).matches() && Marks.isValid(fork.name(), fork.offset)
        ? joinedWith(List.of(fork))
        : this;
  }

  /** Notes that a replica has synced with the master of this history. */
  public ForkLog withFollower(String id) {
    return entry(id)
        .filter(f -> !f.wasFollowed)
        .map(f -> joinedWith(List.of(new Entry(f.sequence, f.parent, id, f.offset, true))))
        .orElse(this);
  }

  public ForkLog joinedWith(List<Entry> others) {
    Map<String, Entry> byChild = new HashMap<>();
    Stream.concat(forks.stream(), others.stream())
        .forEach(fork -> byChild.merge(fork.child, fork, Entry::joinedWith));
    return new ForkLog(
        byChild.values().stream()
            .sorted(
                Comparator.comparingLong(Entry::sequence).reversed().thenComparing(Entry::child))
            .limit(MAX_FORKS)
            .toList());
  }

  public Optional<Entry> entry(String child) {
    return forks.stream().filter(fork -> fork.child.equals(child)).findFirst();
  }

  public boolean descendsFrom(String id, String ancestor) {
    return Stream.iterate(entry(id), Optional::isPresent, fork -> entry(fork.orElseThrow().parent))
        .limit(MAX_FORKS)
        .anyMatch(fork -> fork.orElseThrow().parent.equals(ancestor));
  }

  /** Up to which offset the data has each history: its own first, and then its ancestors. */
  public Map<String, Long> heldBy(NodeData data) {
    Map<String, Long> held = new LinkedHashMap<>();
    if (data.history().isEmpty()) {
      return held;
    }
    History own = data.history().get();
    ForkLog known = withPromotion(own); // If the fork is unknown, this is a lower bound for it.
    long offset = data.offset();
    held.put(own.id(), offset);
    Optional<Entry> fork = known.entry(own.id());
    while (fork.isPresent() && !held.containsKey(fork.get().parent)) {
      offset = Math.min(offset, fork.get().offset);
      held.put(fork.get().parent, offset);
      fork = entry(fork.get().parent);
    }
    return held;
  }

  /** The form in the state file and between supervisors. */
  public Marks addTo(Marks marks) {
    Map<String, Long> all = new LinkedHashMap<>(marks.values());
    forks.forEach(fork -> all.put(fork.name(), fork.offset));
    return new Marks(all);
  }

  /** Reads what {@link #addTo} has added. */
  public static ForkLog in(Marks marks) {
    List<Entry> forks = new ArrayList<>();
    for (Map.Entry<String, Long> mark : marks.values().entrySet()) {
      Matcher name = MARK.matcher(mark.getKey());
      if (name.matches() && Marks.isValid(mark.getKey(), mark.getValue())) {
        forks.add(
            new Entry(
                Long.parseLong(name.group(1)),
                name.group(2),
                name.group(3),
                mark.getValue(),
                name.group(4) != null));
      }
    }
    return NONE.joinedWith(forks);
  }
}
