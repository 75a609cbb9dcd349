package io.sentinelha.server.engine;

import io.sentinelha.resp.CommandError;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A task that must succeed before the server shuts down, such as saving the data. */
@FunctionalInterface
public interface EndStep {

  /**
   * The options of SHUTDOWN.
   *
   * @param save save even if no save points are configured
   * @param noSave do not save
   * @param now do not wait for replicas
   * @param force shut down even if a task fails
   */
  record Wish(boolean save, boolean noSave, boolean now, boolean force) {
    /** SHUTDOWN without arguments. */
    public static final Wish PLAIN = new Wish(false, false, false, false);

    /**
     * Parses {@code shutdown-on-sigterm}: {@code default}, or options separated by spaces.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static Wish of(String text) {
      List<String> words = List.of(text.toLowerCase(Locale.ROOT).strip().split(" +"));
      boolean isDefault = words.equals(List.of("default"));
      // Valkey's options are ignored: hand-over-on-shutdown covers "failover", and "safe" concerns
      // cluster mode.
      boolean isKnown =
          isDefault
              || List.of("save", "nosave", "now", "force", "failover", "safe").containsAll(words);
      if (!isKnown || (words.contains("save") && words.contains("nosave"))) {
        throw new IllegalArgumentException(
            "argument(s) must be 'default', or some of save or nosave, now, force");
      }
      return new Wish(
          words.contains("save"),
          words.contains("nosave"),
          words.contains("now"),
          words.contains("force"));
    }
  }

  /** Runs the task. Returns an error that prevents the shutdown, or null. */
  @Nullable CommandError beforeEnd(Wish wish);
}
