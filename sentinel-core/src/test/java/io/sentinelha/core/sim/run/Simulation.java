package io.sentinelha.core.sim.run;

import io.sentinelha.core.sim.fault.FaultPlan;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The {@code bin/sim} program, which runs seeds in parallel and prints a summary. */
public final class Simulation {

  private static final int WRONG_USAGE = 2;

  private final RunSummary tally = new RunSummary();
  private final int threads;
  private final LongFunction<RunOutcome> worlds;
  private final PrintStream err;
  private final AtomicBoolean died = new AtomicBoolean();
  private final long began = System.nanoTime();

  private Simulation(SimulationOptions request, LongFunction<RunOutcome> worlds, PrintStream err) {
    this.threads = request.threads();
    this.worlds = n -> worlds.apply(request.nthSeed().applyAsLong(n));
    this.err = err;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    System.exit(
        run(List.of(args), SeedRun::of, Simulation::runWithTranscript, System.out, System.err));
  }

  /**
   * Runs a command line and returns the exit status.
   *
   * @param worlds runs one seed
   * @param transcriptRunner runs one seed with a transcript
   */
  public static int run(
      List<String> args,
      LongFunction<RunOutcome> worlds,
      LongFunction<RunOutcome> transcriptRunner,
      PrintStream out,
      PrintStream err)
      throws IOException, InterruptedException {
    SimulationOptions request;
    try {
      request = SimulationOptions.read(args);
    } catch (IllegalArgumentException e) {
      err.println("sim: " + e.getMessage());
      err.print(SimulationOptions.USAGE);
      return WRONG_USAGE;
    }
    if (request.help()) {
      out.print(SimulationOptions.USAGE);
      return 0;
    }
    if (request.json().isPresent() && !isWritable(request.json().get(), err)) {
      return WRONG_USAGE;
    }
    if (request.only().isPresent()) {
      return one(transcriptRunner.apply(request.only().get()), out);
    }
    Simulation simulation = new Simulation(request, worlds, err);
    simulation.runConsecutive(request.from(), request.seeds());
    simulation.runRandom(request.randomSeconds());
    return simulation.report(request.json(), out);
  }

  /** Checked up front, because the run may take hours. */
  private static boolean isWritable(Path file, PrintStream err) {
    try {
      Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
      return true;
    } catch (IOException e) {
      err.println(
          "sim: --json " + file + " cannot be written (" + e + "); choose a writable directory");
      return false;
    }
  }

  private static RunOutcome runWithTranscript(long seed) {
    System.out.println("seed " + seed + ": " + FaultPlan.of(seed));
    return SeedRun.withTranscript(seed);
  }

  private static int one(RunOutcome outcome, PrintStream out) {
    outcome.lines().forEach(out::println);
    out.println(outcome.hasPassed() ? "no rule was broken" : "BROKEN " + outcome.message());
    out.printf("history %016x, %d writes acknowledged%n", outcome.hash(), outcome.acknowledged());
    return outcome.hasPassed() ? 0 : 1;
  }

  private void runConsecutive(long from, long count) throws InterruptedException {
    if (count == 0) {
      return;
    }
    AtomicLong next = new AtomicLong(from);
    AtomicLong left = new AtomicLong(count);
    work(next::getAndIncrement, () -> left.getAndDecrement() > 0, count);
  }

  private void runRandom(long seconds) throws InterruptedException {
    if (seconds <= 0) {
      return;
    }
    SplittableRandom random = new SplittableRandom();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    LongSupplier fresh =
        () -> {
          synchronized (random) {
            return random.nextLong() >>> 1;
          }
        };
    work(fresh, () -> System.nanoTime() - end < 0, -1);
  }

  private void work(LongSupplier seeds, BooleanSupplier more, long count)
      throws InterruptedException {
    CountDownLatch done = new CountDownLatch(threads);
    long before = tally.worlds();
    long start = System.nanoTime();
    for (int i = 0; i < threads; i++) {
      Thread worker =
          new Thread(
              () -> {
                boolean whole = false;
                try {
                  while (more.getAsBoolean()) {
                    runSeed(seeds.getAsLong());
                  }
                  whole = true;
                } finally {
                  if (!whole) {
                    died.set(true);
                  }
                  done.countDown();
                }
              },
              "worlds-" + i);
      worker.start();
    }
    while (!done.await(2, TimeUnit.SECONDS)) {
      progress(tally.worlds() - before, count, (System.nanoTime() - start) / 1e9);
    }
  }

  /** Counts any exception as a failure of this seed, so that the other seeds continue. */
  private void runSeed(long seed) {
    RunOutcome outcome;
    try {
      outcome = worlds.apply(seed);
    } catch (Throwable e) {
      String message = "seed " + seed + ": nothing throws: " + e;
      tally.addThrown(seed, message);
      err.println("BROKEN " + message);
      return;
    }
    tally.add(outcome);
    if (!outcome.hasPassed()) {
      err.println("BROKEN " + outcome.message());
    }
  }

  private void progress(long worlds, long count, double seconds) {
    double rate = worlds / seconds;
    String end =
        count > 0 && rate > 0
            ? String.format(" of %d, %.0f s left", count, (count - worlds) / rate)
            : "";
    err.printf("sim: %d runs%s, %.0f runs/s, %d failed%n", worlds, end, rate, tally.violations());
  }

  private int report(Optional<Path> json, PrintStream out) throws IOException {
    Map<String, Object> summary = tally.summary((System.nanoTime() - began) / 1e9);
    ObjectMapper mapper =
        JsonMapper.builderWithJackson2Defaults().enable(SerializationFeature.INDENT_OUTPUT).build();
    out.println(mapper.writeValueAsString(summary));
    if (json.isPresent()) {
      Files.write(json.get(), mapper.writeValueAsBytes(summary));
    }
    if (died.get()) {
      err.println("sim: a worker thread died, so some seeds did not run");
    }
    return tally.violations() == 0 && !died.get() ? 0 : 1;
  }
}
