package io.sentinelha.bench.support;

import static io.sentinelha.bench.support.Report.printf;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Lets contenders take turns, and returns one series for each, in the contenders' order. */
public final class Rounds {

  private static final int TRIES_PER_CALM_ROUND = 5;

  /** One round of a contender. Rounds are counted from 1. */
  @FunctionalInterface
  public interface Measurement<C, R> {
    R take(C contender, int round) throws IOException, InterruptedException;
  }

  private Rounds() {}

  public static <C, R> List<Series<R>> alternate(
      int rounds, List<C> contenders, Measurement<C, R> measurement)
      throws IOException, InterruptedException {
    return run(contenders, measurement, false, series -> series.size() >= rounds);
  }

  /** Reverses the order in every other round, so that a drift of the machine favors none. */
  public static <C, R> List<Series<R>> backAndForth(
      int rounds, List<C> contenders, Measurement<C, R> measurement)
      throws IOException, InterruptedException {
    return run(contenders, measurement, true, series -> series.size() >= rounds);
  }

  /**
   * Counts only rounds without noticeable {@link CpuSteal}. If a contender has too few of them,
   * warns and counts all its rounds.
   */
  public static <C, R> List<Series<R>> untilCalm(
      int rounds, List<C> contenders, Predicate<R> isCalm, Measurement<C, R> measurement)
      throws IOException, InterruptedException {
    Predicate<Series<R>> hasEnough = series -> series.where(isCalm).size() >= rounds;
    List<Series<R>> all =
        run(
            contenders,
            measurement,
            false,
            hasEnough.or(series -> series.size() >= TRIES_PER_CALM_ROUND * rounds));
    for (int i = 0; i < all.size(); i++) {
      if (hasEnough.test(all.get(i))) {
        all.set(i, all.get(i).where(isCalm));
      } else {
        printf("too few calm rounds: the figures of %s are those of its host%n", contenders.get(i));
      }
    }
    return all;
  }

  private static <C, R> List<Series<R>> run(
      List<C> contenders,
      Measurement<C, R> measurement,
      boolean reverses,
      Predicate<Series<R>> isComplete)
      throws IOException, InterruptedException {
    List<Series<R>> all = new ArrayList<>();
    contenders.forEach(_ -> all.add(new Series<>(new ArrayList<>())));
    for (int round = 1; !all.stream().allMatch(isComplete); round++) {
      for (int turn = 0; turn < all.size(); turn++) {
        int i = reverses && round % 2 == 0 ? all.size() - 1 - turn : turn;
        if (!isComplete.test(all.get(i))) {
          all.get(i).rounds().add(measurement.take(contenders.get(i), round));
        }
      }
    }
    return all;
  }
}
