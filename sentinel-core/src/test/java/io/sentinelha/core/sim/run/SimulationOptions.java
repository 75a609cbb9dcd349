package io.sentinelha.core.sim.run;

import io.sentinelha.core.sim.fault.FaultPlan;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.LongUnaryOperator;

/**
 * The command-line options of {@code bin/sim}.
 *
 * @param seeds the number of consecutive seeds; 0 if only random ones were requested
 */
record SimulationOptions(
    boolean help,
    LongUnaryOperator nthSeed,
    long from,
    long seeds,
    long randomSeconds,
    Optional<Long> only,
    Optional<Path> json,
    int threads) {

  static final String USAGE =
      """
      Usage: sim [--seeds N] [--from S] [--random-for SECONDS] [--seed S] [--json FILE] [--threads N]
             sim --mutations

        --seeds N             run N consecutive seeds (default 1000 without --random-for)
        --from S              the first seed (default 1)
        --random-for SECONDS  then run random seeds for this long
        --seed S              run one seed and print its transcript
        --json FILE           also write the summary to FILE
        --lossless            only runs with write-safety lossless; a third of them lose a disk
        --lost-disk           only those that lose a disk
        --threads N           default: one for each core
        --mutations           list the deliberate bugs and the seeds that detect them
        --help                print this help

      The summary is JSON on standard output, the progress is on standard error. The exit status is 1
      if an invariant was violated, 2 for an invalid option.
      """;

  private static final long DEFAULT_SEEDS = 1_000;

  /**
   * Parses a command line.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static SimulationOptions read(List<String> args) {
    boolean help = false;
    LongUnaryOperator nthSeed = n -> n;
    long from = 1;
    Optional<Long> seeds = Optional.empty();
    long randomSeconds = 0;
    Optional<Long> only = Optional.empty();
    Optional<Path> json = Optional.empty();
    int threads = Runtime.getRuntime().availableProcessors();
    Queue<String> left = new ArrayDeque<>(args);
    while (!left.isEmpty()) {
      String option = left.remove();
      switch (option) {
        case "-h", "--help" -> help = true;
        case "--seeds" -> seeds = Optional.of(positive(option, left, Long.MAX_VALUE));
        case "--lossless" -> nthSeed = FaultPlan::losslessSeed;
        case "--lost-disk" -> nthSeed = FaultPlan::lostDiskSeed;
        case "--from" -> from = number(option, value(option, left));
        case "--random-for" -> randomSeconds = positive(option, left, Integer.MAX_VALUE);
        case "--seed" -> only = Optional.of(number(option, value(option, left)));
        case "--json" -> json = Optional.of(Path.of(value(option, left)));
        case "--threads" -> threads = (int) positive(option, left, Short.MAX_VALUE);
        case "--mutations" ->
            throw new IllegalArgumentException(option + " must be the first argument");
        default -> throw new IllegalArgumentException("unknown option " + option);
      }
    }
    long count = seeds.orElse(randomSeconds > 0 ? 0L : DEFAULT_SEEDS);
    return new SimulationOptions(help, nthSeed, from, count, randomSeconds, only, json, threads);
  }

  private static String value(String option, Queue<String> left) {
    return Optional.ofNullable(left.poll())
        .orElseThrow(() -> new IllegalArgumentException(option + " needs a value"));
  }

  private static long number(String option, String value) {
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(option + " must be a number: got " + value, e);
    }
  }

  private static long positive(String option, Queue<String> left, long most) {
    String value = value(option, left);
    long number = number(option, value);
    if (number < 1 || number > most) {
      throw new IllegalArgumentException(
          option + " must be a number from 1 to " + most + ": got " + value);
    }
    return number;
  }
}
