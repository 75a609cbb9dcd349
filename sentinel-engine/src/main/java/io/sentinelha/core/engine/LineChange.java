package io.sentinelha.core.engine;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A {@code monitor} line that was changed after the last saved change of master, and that the
 * supervisor has not finished with.
 *
 * @param named the server in the line; a saved node unless the stage is {@link Stage#UNRESOLVED}
 */
public record LineChange(Stage stage, Endpoint named) {

  public enum Stage {
    /** The line's host name does not resolve, so it may or may not mean a saved node. */
    UNRESOLVED,
    /** The servers have yet to show whether the line or the saved master holds. */
    OPEN,
    /** The saved master has stayed. The named node may have writes of its own, and keeps them. */
    OVERRULED
  }

  /** Reads the form of {@link #toString}. */
  public static Optional<LineChange> parse(String text) {
    String[] words = text.split(" ", 2);
    return Stream.of(Stage.values())
        .filter(stage -> words.length == 2 && stage.name().equalsIgnoreCase(words[0]))
        .findFirst()
        .flatMap(stage -> Endpoint.parse(words[1]).map(at -> new LineChange(stage, at)));
  }

  /** Whether the supervisor names no master for the group, and changes none of its servers. */
  public boolean holdsGroupBack() {
    return stage != Stage.OVERRULED;
  }

  /** Whether a lookup of this host name must succeed first. */
  public boolean awaits(String host) {
    return stage == Stage.UNRESOLVED && named.equals(new Endpoint(host, named.port()));
  }

  /** Why the group is held back, for an error or a finding. */
  public String reason() {
    return "the monitor line was changed to "
        + named
        + (stage == Stage.UNRESOLVED
            ? ", whose name does not resolve"
            : ", and the servers have not shown yet which is the master");
  }

  @Override
  public String toString() {
    return stage.name().toLowerCase(Locale.ROOT) + " " + named;
  }
}
