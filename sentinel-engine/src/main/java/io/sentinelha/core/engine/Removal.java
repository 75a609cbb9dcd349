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
  public static final long MAX_STAMP = 1L << 52;

  /** The size of the list that {@link #tokens} returns. */
  public static final int TOKENS = 4;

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
  public List<String> tokens() {
    return List.of(token(kind), subject, Long.toString(stamp), token(state));
  }

  /** Parses the output of {@link #tokens}; empty for anything else. */
  public static Optional<Removal> parse(List<String> tokens) {
    if (tokens.size() != TOKENS || !tokens.get(2).matches("\\d{1,16}")) {
      return Optional.empty();
    }
    String subject = tokens.get(1);
    long stamp = Long.parseLong(tokens.get(2));
    return named(Kind.values(), tokens.get(0))
        .filter(kind -> stamp <= MAX_STAMP && TextValidator.isId(subject))
        .filter(kind -> kind == Kind.SUPERVISOR || Endpoint.parse(subject).isPresent())
        .flatMap(kind ->
            named(State.values(), tokens.get(3))
                .map(state -> new Removal(kind, subject, stamp, state)));
  }

  private static <T extends Enum<T>> Optional<T> named(T[] values, String token) {
    return Arrays.stream(values).filter(value -> token(value).equals(token)).findFirst();
  }

  private static String token(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
