package io.sentinelha.server.engine;

import io.sentinelha.resp.CommandError;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A task that must succeed before the server shuts down, such as saving the data. */
@FunctionalInterface
public interface ShutdownTask {

  /**
   * The options of SHUTDOWN.
   *
   * @param save save even if no save points are configured
   * @param noSave do not save
   * @param now do not wait for replicas
   * @param force shut down even if a task fails
   */
  record ShutdownOptions(boolean save, boolean noSave, boolean now, boolean force) {

    /**
     * Parses {@code shutdown-on-sigterm}: {@code default}, or options separated by spaces.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static ShutdownOptions of(String text) {
      List<String> tokens = List.of(text.toLowerCase(Locale.ROOT).strip().split(" +"));
      boolean isDefault = tokens.equals(List.of("default"));
      // Valkey's options are ignored: hand-over-on-shutdown covers "failover", and "safe" concerns
      // cluster mode.
      boolean isKnown =
          isDefault
              || List.of("save", "nosave", "now", "force", "failover", "safe").containsAll(tokens);
      if (!isKnown || (tokens.contains("save") && tokens.contains("nosave"))) {
        throw new IllegalArgumentException(
            "argument(s) must be 'default', or some of save or nosave, now, force");
      }
      return of(tokens);
    }

    /** Collects options in lower case, and ignores any other token. */
    public static ShutdownOptions of(List<String> tokens) {
      return new ShutdownOptions(
          tokens.contains("save"),
          tokens.contains("nosave"),
          tokens.contains("now"),
          tokens.contains("force"));
    }
  }

  /** Runs the task. Returns an error that prevents the shutdown, or null. */
  @Nullable CommandError beforeShutdown(ShutdownOptions options);
}
