package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.RoleRecord;
import java.util.Optional;

/**
 * A supervisor's answer to a peer's role record. All of it is on disk.
 *
 * @param record its own, after it has merged the peer's
 * @param votedIn the epoch of its last vote. It accepts no proposal of an earlier leader
 */
public record RoleAnswer(RoleRecord record, long votedIn) {

  /** The answer of a supervisor that cannot save. */
  public static final String UNSAVED = "unsaved";

  /** Parses the output of {@link #toString}; empty for anything else. */
  public static Optional<RoleAnswer> parse(String text) {
    String[] parts = text.split(" ", -1);
    return parts.length == 2 && parts[1].matches("\\d{1,18}")
        ? RoleRecord.parse(parts[0]).map(role -> new RoleAnswer(role, Long.parseLong(parts[1])))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return record + " " + votedIn;
  }
}
