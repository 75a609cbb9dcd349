package io.sentinelha.it.checker.chart;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What happens to one release. */
record LifeSchedule(long seed, Kind kind, boolean isShared, int supervisors, List<Round> rounds) {

  static final int PODS = 3;

  enum Kind {
    GUARDED,
    STOCK_LOSSLESS,
    BUNDLED_LOSSLESS,
    STANDBY
  }

  enum Ending {
    UNINSTALL,
    /** The pods stop as usual, but shared supervisors are not told. */
    UNINSTALL_WITHOUT_HOOKS,
    /** No pod runs its stop hook either. */
    FORCED_DELETION
  }

  /** A pod, by its part in the round's last writes. */
  enum Part {
    MASTER,
    REPLICA,
    /** The one that is away, if any is. */
    OTHER_REPLICA
  }

  /** When the supervisors lose their volumes. */
  enum Amnesia {
    NEVER,
    WHILE_RUNNING,
    WHILE_UNINSTALLED
  }

  /**
   * Writes, the release's end, and its next installation.
   *
   * @param master the pod that gets the master's role first
   * @param late the pod that starts only when the group has decided without it
   */
  record Round(
      int master,
      Amnesia amnesia,
      boolean isReplicaAway,
      Ending ending,
      List<Part> lostVolumes,
      Optional<Part> late) {}

  static LifeSchedule draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Kind kind =
        oneOf(
            random,
            List.of(
                Kind.GUARDED,
                Kind.GUARDED,
                Kind.GUARDED,
                Kind.STOCK_LOSSLESS,
                Kind.STOCK_LOSSLESS,
                Kind.BUNDLED_LOSSLESS,
                Kind.STANDBY));
    boolean isShared = random.nextInt(3) > 0;
    int supervisors = random.nextBoolean() ? 3 : 1;
    // Most of a run's CPU time goes into starting JVMs.
    int rounds = supervisors == 1 && kind != Kind.BUNDLED_LOSSLESS ? 2 : 1;
    return new LifeSchedule(
        seed,
        kind,
        isShared,
        supervisors,
        Stream.generate(() -> round(random)).limit(rounds).toList());
  }

  private static Round round(SplittableRandom random) {
    // Some volume always has all writes.
    List<List<Part>> losses =
        List.of(
            List.of(),
            List.of(Part.MASTER),
            List.of(Part.MASTER),
            List.of(Part.REPLICA),
            List.of(Part.MASTER, Part.OTHER_REPLICA),
            List.of(Part.REPLICA, Part.OTHER_REPLICA));
    return new Round(
        random.nextInt(PODS),
        oneOf(random, List.of(Amnesia.values())),
        random.nextInt(3) > 0,
        oneOf(
            random,
            List.of(
                Ending.UNINSTALL,
                Ending.UNINSTALL,
                Ending.UNINSTALL_WITHOUT_HOOKS,
                Ending.FORCED_DELETION)),
        oneOf(random, losses),
        random.nextBoolean()
            ? Optional.of(oneOf(random, List.of(Part.values())))
            : Optional.empty());
  }

  private static <T> T oneOf(SplittableRandom random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  String title() {
    return "seed %d: %s, supervisors: %d %s"
        .formatted(seed, kind, supervisors, isShared ? "shared" : "own");
  }

  @Override
  public String toString() {
    return title() + rounds.stream().map(round -> "\n  " + round).collect(Collectors.joining());
  }
}
