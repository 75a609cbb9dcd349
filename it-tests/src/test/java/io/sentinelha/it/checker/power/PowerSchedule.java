package io.sentinelha.it.checker.power;

import static java.util.stream.Collectors.joining;

import io.sentinelha.testkit.ServerBinary;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What happens to the three machines in one run. Both sides get the same schedule. */
record PowerSchedule(
    long seed,
    ServerBinary server,
    boolean appendOnly,
    boolean tls,
    boolean isLossless,
    List<Round> rounds) {

  /**
   * Names a machine by its role at the start of a round, because the two sides can elect different
   * masters. If the master stops early, {@code FIRST} is the replica that took over.
   */
  enum Seat {
    MASTER(0),
    FIRST(1),
    SECOND(2);

    final int index;

    Seat(int index) {
      this.index = index;
    }

    @Override
    public String toString() {
      return this == MASTER ? "master" : "replica " + index;
    }
  }

  enum PowerAction {
    /** Stops the units in order. The power goes after the step's limit, as that of a UPS does. */
    SHUT_DOWN,
    /**
     * Begins a shutdown, and cuts the power after the step's limit or at the end of the stop hook.
     * The server gets no SIGTERM on either side.
     */
    CUT_IN_STOP_HOOK,
    CUT,
    /** Ends when the server's unit begins to start, so a next step can fall into the start hook. */
    BOOT
  }

  /** The delay counts from the machine's previous step in the wave, or from the wave's start. */
  record PowerStep(Seat seat, int delayMillis, PowerAction action, int limitMillis) {
    @Override
    public String toString() {
      String what =
          switch (action) {
            case SHUT_DOWN -> "shuts down (power for " + seconds(limitMillis) + ")";
            case CUT_IN_STOP_HOOK -> "is cut " + seconds(limitMillis) + " into its stop hook";
            case CUT -> "is cut";
            case BOOT -> "boots";
          };
      return seat + " +" + seconds(delayMillis) + " " + what;
    }
  }

  /**
   * Begins and ends with all machines running. All servers take a snapshot, and clients write.
   *
   * @param snapshots the servers that take another snapshot after these writes
   * @param earlyStop stops one machine, after which clients write to the other two
   * @param waves run one after another; within one, the machines act at the same time
   */
  record Round(List<Seat> snapshots, Optional<PowerStep> earlyStop, List<List<PowerStep>> waves) {
    @Override
    public String toString() {
      StringBuilder text = new StringBuilder("  writes");
      if (!snapshots.isEmpty()) {
        text.append(", then a snapshot on ").append(snapshots);
      }
      earlyStop.ifPresent(step -> text.append("\n  ").append(step).append("\n  writes"));
      for (List<PowerStep> wave : waves) {
        text.append("\n  ").append(wave.stream().map(PowerStep::toString).collect(joining("; ")));
      }
      return text.toString();
    }
  }

  static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }

  String title() {
    return "seed %d: %s, %s%s%s"
        .formatted(
            seed,
            server,
            appendOnly ? "append-only file" : "snapshots",
            tls ? ", TLS" : "",
            isLossless ? ", lossless" : "");
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(title());
    for (int i = 0; i < rounds.size(); i++) {
      text.append("\n round ").append(i + 1).append('\n').append(rounds.get(i));
    }
    return text.toString();
  }
}
