package io.sentinelha.quorum.standby;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The chain of a group's replication IDs. A server remembers only two, so after two changes of the
 * master nothing else shows that the histories are one. Each fork is a fact, so the lineages of
 * several observers may be joined.
 *
 * @param forks the oldest first
 */
public record Lineage(List<Fork> forks) {

  public static final Lineage NONE = new Lineage(List.of());

  /** The field of SENTINEL MASTER in which a source of Sentinel HA publishes its lineage. */
  public static final String PUBLISHED = "replication-forks";

  private static final int MAX_FORKS = 16;
  private static final String PREFIX = "fork_";
  private static final Pattern MARK =
      Pattern.compile(PREFIX + "(\\p{Alnum}+)_(\\p{Alnum}+)(_handover)?");

  /**
   * The history {@code child} continues {@code parent} from this offset.
   *
   * @param isHandover a supervisor has seen a running, current replica take over, and the former
   *     master step down. That loses at most {@link ReceivedLog#FAILOVER_LOSS_MILLIS} of writes
   */
  public record Fork(String parent, String child, long offset, boolean isHandover) {

    /** The one that a master's INFO shows. */
    public static Optional<Fork> of(ReplicationState master) {
      return Optional.of(new Fork(master.previousId(), master.id(), master.inherited(), false))
          .filter(
              fork ->
                  Marks.isValid(fork.name(), fork.offset) && MARK.matcher(fork.name()).matches());
    }

    public Fork asHandover() {
      return new Fork(parent, child, offset, true);
    }

    private String name() {
      return PREFIX + parent + "_" + child + (isHandover ? "_handover" : "");
    }
  }

  public Lineage {
    forks = List.copyOf(forks);
  }

  /** Adds an observation, and forgets the oldest forks. */
  public Lineage with(Fork fork) {
    if (forks.contains(fork) || forks.contains(fork.asHandover())) {
      return this;
    }
    List<Fork> all = new ArrayList<>(forks);
    all.removeIf(known -> known.child.equals(fork.child));
    all.add(fork);
    return new Lineage(all.subList(Math.max(0, all.size() - MAX_FORKS), all.size()));
  }

  /** Adds the forks in the replies of the source's Sentinels to SENTINEL MASTER. */
  public Lineage withPublished(List<Map<String, String>> replies) {
    Stream<Fork> published =
        replies.stream()
            .flatMap(reply -> Marks.parse(reply.getOrDefault(PUBLISHED, "")).stream())
            .flatMap(marks -> of(marks).forks.stream());
    return new Lineage(Stream.concat(forks.stream(), published).distinct().toList());
  }

  /** Up to which offset the server has this history; negative if nothing connects the two. */
  long shares(ReplicationState server, String history) {
    long direct = server.shares(history);
    return direct >= 0
        ? direct
        : path(server, history).stream().mapToLong(Fork::offset).min().orElse(-1);
  }

  /** Whether nothing but handovers lies between this history and the server's. */
  boolean isHandedOver(ReplicationState server, String history) {
    List<Fork> path = path(server, history);
    return !path.isEmpty() && path.stream().allMatch(Fork::isHandover);
  }

  /** The forks from the server's history back to this one; empty if they do not lead there. */
  private List<Fork> path(ReplicationState server, String history) {
    Map<String, Fork> byChild = new HashMap<>();
    forks.forEach(
        fork -> byChild.merge(fork.child, fork, (one, other) -> one.isHandover ? one : other));
    Fork.of(server).ifPresent(own -> byChild.putIfAbsent(own.child, own));
    List<Fork> path = new ArrayList<>();
    for (Fork fork = byChild.remove(server.id());
        fork != null;
        fork = byChild.remove(fork.parent)) {
      path.add(fork);
      if (fork.parent.equals(history)) {
        return path;
      }
    }
    return List.of();
  }

  public static Lineage of(Marks marks) {
    List<Fork> forks = new ArrayList<>();
    marks
        .values()
        .forEach(
            (name, offset) -> {
              Matcher mark = MARK.matcher(name);
              if (mark.matches()) {
                forks.add(new Fork(mark.group(1), mark.group(2), offset, mark.group(3) != null));
              }
            });
    return new Lineage(forks);
  }

  /** These marks, with this lineage in place of theirs. */
  public Marks in(Marks marks) {
    Marks all = marks.without(PREFIX);
    for (Fork fork : forks) {
      all = all.with(fork.name(), fork.offset);
    }
    return all;
  }

  /** The value of {@link #PUBLISHED}. */
  @Override
  public String toString() {
    return in(Marks.NONE).toString();
  }
}
