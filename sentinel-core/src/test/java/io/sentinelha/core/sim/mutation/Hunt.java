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

/** Runs mutation testing: for each mutation, it tries seeds until an invariant is violated. */
public final class Hunt {

  static final int MAX_WORLDS = 2_000;

  private Hunt() {}

  /**
   * The result for one mutation.
   *
   * @param seed the seed that detected it; empty if none of {@link #MAX_WORLDS} did
   * @param caughtBy the violated invariant
   */
  record Catch(Mutation mutation, Optional<Long> seed, String caughtBy) {

    /** A row of the table. */
    String row() {
      String seeds = seed.map(String::valueOf).orElse("not caught");
      return String.join(" | ", "| " + mutation.name(), mutation.breaks(), seeds, caughtBy + " |");
    }
  }

  private static Catch hunt(Mutation mutation, long firstGuess) {
    Mutant mutant = Mutant.of(mutation);
    LongStream inARow =
        LongStream.iterate(1, seed -> seed + 1).filter(mutation::isTriedBy).limit(MAX_WORLDS);
    for (long seed : LongStream.concat(LongStream.of(firstGuess), inARow).distinct().toArray()) {
      Optional<String> rule = mutant.brokenRule(seed);
      // A seed that also fails without the mutation proves nothing.
      if (rule.isPresent() && isSound(mutation, seed)) {
        return new Catch(mutation, Optional.of(seed), rule.get());
      }
    }
    return new Catch(mutation, Optional.empty(), "nothing");
  }

  private static boolean isSound(Mutation mutation, long seed) {
    return mutation.isOfCluster()
        ? Trial.brokenRuleOfCluster(seed).isEmpty()
        : Trial.brokenRule(seed).isEmpty();
  }

  /** Tests all mutations in parallel and reports the results in list order. */
  static List<Catch> huntAll(Map<String, Integer> firstGuesses, Consumer<Catch> told) {
    ExecutorService pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      List<Future<Catch>> running = new ArrayList<>();
      for (Mutation mutation : Mutation.ALL) {
        running.add(
            pool.submit(() -> hunt(mutation, firstGuesses.getOrDefault(mutation.name(), 1))));
      }
      List<Catch> all = new ArrayList<>();
      for (Future<Catch> one : running) {
        all.add(one.get());
        told.accept(one.get());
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
    List<Catch> all = huntAll(Map.of(), one -> System.out.println(one.row()));
    System.exit(all.stream().allMatch(one -> one.seed.isPresent()) ? 0 : 1);
  }
}
