package io.sentinelha.core.sim.mutation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs mutation testing: for each mutation, it tries seeds until an invariant is violated. */
public final class MutationRunner {

  static final int MAX_RUNS = 2_000;

  private MutationRunner() {}

  /**
   * The result for one mutation.
   *
   * @param seed the seed that detected it; empty if none of {@link #MAX_RUNS} did
   * @param caughtBy the violated invariant
   */
  record Detection(SourceMutation mutation, Optional<Long> seed, String caughtBy) {

    /** A row of the table. */
    String row() {
      String seeds = seed.map(String::valueOf).orElse("not caught");
      return String.join(" | ", "| " + mutation.name(), mutation.breaks(), seeds, caughtBy + " |");
    }
  }

  private static Detection detect(SourceMutation mutation, long firstGuess) {
    Mutant mutant = Mutant.of(mutation);
    LongStream inARow =
        LongStream.iterate(1, seed -> seed + 1).filter(mutation::isTriedBy).limit(MAX_RUNS);
    for (long seed : LongStream.concat(LongStream.of(firstGuess), inARow).distinct().toArray()) {
      Optional<String> rule = mutant.brokenRule(seed);
      // A seed that also fails without the mutation proves nothing.
      if (rule.isPresent() && passesUnmutated(mutation, seed)) {
        return new Detection(mutation, Optional.of(seed), rule.get());
      }
    }
    return new Detection(mutation, Optional.empty(), "nothing");
  }

  private static boolean passesUnmutated(SourceMutation mutation, long seed) {
    if (mutation.isOfStandby()) {
      return MutantEntryPoint.brokenRuleOfStandby(seed).isEmpty();
    }
    if (mutation.isOfCopies()) {
      return MutantEntryPoint.brokenRuleOfCopies(seed).isEmpty();
    }
    return mutation.isOfCluster()
        ? MutantEntryPoint.brokenRuleOfCluster(seed).isEmpty()
        : MutantEntryPoint.brokenRule(seed).isEmpty();
  }

  static List<SourceMutation> all() {
    return Stream.concat(SourceMutation.ALL.stream(), StandbyMutations.ALL.stream()).toList();
  }

  /** Tests all mutations in parallel and reports the results in list order. */
  static List<Detection> detectAll(
      List<SourceMutation> mutations,
      Map<String, Integer> firstGuesses,
      Consumer<Detection> listener) {
    ExecutorService pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      List<Future<Detection>> running = new ArrayList<>();
      for (SourceMutation mutation : mutations) {
        running.add(
            pool.submit(() -> detect(mutation, firstGuesses.getOrDefault(mutation.name(), 1))));
      }
      List<Detection> all = new ArrayList<>();
      for (Future<Detection> one : running) {
        all.add(one.get());
        listener.accept(one.get());
      }
      return all;
    } catch (InterruptedException | ExecutionException e) {
      throw new IllegalStateException(e);
    } finally {
      pool.shutdownNow();
    }
  }

  /** Prints the results as a table. The exit status is 1 if a mutation survived. */
  public static void main(String[] args) {
    System.out.println("| mutation | rule that it breaks | seeds until caught | caught by |");
    System.out.println("| --- | --- | ---: | --- |");
    List<Detection> all =
        detectAll(
            List.of(args).contains("--standby") ? StandbyMutations.ALL : all(),
            Map.of(),
            one -> System.out.println(one.row()));
    System.exit(all.stream().allMatch(one -> one.seed.isPresent()) ? 0 : 1);
  }
}
