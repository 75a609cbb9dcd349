package io.sentinelha.core.engine;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Records that an operator removed a replica or a supervisor from a group. Supervisors save and
 * exchange these records, so that one that was down learns of the removal and does not undo a later
 * return.
 *
 * @param subject a replica's {@code host:port}, or a supervisor's id
 * @param stamp of two records about one subject, the one with the higher stamp wins
 */
public record Removal(Kind kind, String subject, long stamp, State state) {

  /** Far above any timestamp, and low enough that adding to it cannot overflow. */
  public static final long HIGHEST_STAMP = 1L << 52;

  /** The size of the list that {@link #words} returns. */
  public static final int WORDS = 4;

  public enum Kind {
    REPLICA,
    SUPERVISOR
  }

  /** What has happened since the removal. */
  public enum State {
    /** The replica may still be attached to the master; that does not count as a return. */
    REMOVED,
    /** This supervisor has seen the master without the replica. */
    DETACHED,
    /** It has come back, and belongs to the group again. */
    RETURNED
  }

  public boolean isInEffect() {
    return state != State.RETURNED;
  }

  public boolean isAbout(Kind otherKind, String otherSubject) {
    return kind == otherKind && subject.equals(otherSubject);
  }

  /** Whether this record replaces another one about the same subject. */
  public boolean supersedes(Removal other) {
    return stamp == other.stamp ? other.isInEffect() && !isInEffect() : stamp > other.stamp;
  }

  public Removal in(State next) {
    return new Removal(kind, subject, stamp, next);
  }

  /** The encoding in the state file and between supervisors. */
  public List<String> words() {
    return List.of(word(kind), subject, Long.toString(stamp), word(state));
  }

  /** Parses the output of {@link #words}; empty for anything else. */
  public static Optional<Removal> parse(List<String> words) {
    if (words.size() != WORDS || !words.get(2).matches("\\d{1,16}")) {
      return Optional.empty();
    }
    String subject = words.get(1);
    long stamp = Long.parseLong(words.get(2));
    return named(Kind.values(), words.get(0))
        .filter(kind -> stamp <= HIGHEST_STAMP && TextRule.isId(subject))
        .filter(kind -> kind == Kind.SUPERVISOR || Endpoint.parse(subject).isPresent())
        .flatMap(
            kind ->
                named(State.values(), words.get(3))
                    .map(state -> new Removal(kind, subject, stamp, state)));
  }

  private static <T extends Enum<T>> Optional<T> named(T[] values, String word) {
    return Arrays.stream(values).filter(value -> word(value).equals(word)).findFirst();
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
