package io.sentinelha.server.warmup;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the JVM compile the code for clients while the server is a replica, which runs only its
 * master's writes. Compiled code belongs to the process, so the workload goes to a scratch server
 * that shares nothing else with the real one.
 */
public final class ReplicaWarmUp implements AutoCloseable {

  /** An empty server in this JVM, on a loopback port. */
  public interface Target extends AutoCloseable {
    int port();

    String password();

    @Override
    void close();
  }

  /** Starts a {@link Target}. */
  @FunctionalInterface
  public interface TargetFactory {
    Target start() throws IOException;
  }

  /** When the warm-up begins, and how it proceeds. */
  public record Pace(Duration delay, int steps, boolean isBudgeted) {
    /** The delay leaves the CPU to the start of the group, and spares a short-lived process. */
    public static final Pace USUAL = new Pace(Duration.ofSeconds(15), ClientWorkload.STEPS, true);
  }

  private static final Logger log = LoggerFactory.getLogger(ReplicaWarmUp.class);
  private static final int FIRST_TARGET_STEPS = 14;
  private static final long POLL_MILLIS = 50;
  private static final long IDLE_POLL_MILLIS = 1_000;

  private final BooleanSupplier isWanted;
  private final TargetFactory targets;
  private final Pace pace;
  private final Thread thread = new Thread(this::run, "warm-up");
  private final AtomicInteger steps = new AtomicInteger();

  /**
   * Creates a warm-up, which ends after its last step.
   *
   * @param isWanted asked on the warm-up's thread before each step. While it is false, there is no
   *     scratch server
   */
  public ReplicaWarmUp(BooleanSupplier isWanted, TargetFactory targets, Pace pace) {
    this.isWanted = isWanted;
    this.targets = targets;
    this.pace = pace;
    thread.setDaemon(true);
  }

  public void start() {
    thread.start();
  }

  /** The number of steps that have run. */
  public int steps() {
    return steps.get();
  }

  public boolean isRunning() {
    return thread.isAlive();
  }

  private void run() {
    try {
      while (steps() < pace.steps) {
        awaitWanted();
        CpuBudget budget = new CpuBudget(now(), cpuMillis());
        while (steps() < pace.steps && isWanted.getAsBoolean()) {
          // The JVM discards compiled code when it takes a branch for the first time. So the
          // branches of a server's first requests must run again while it watches.
          runOnNewTarget(Math.min(pace.steps, 2L * steps() + FIRST_TARGET_STEPS), budget);
        }
      }
      DescriptorTable.grow();
      log.info("Warm-up finished: the code for clients is compiled, in case of a promotion");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The server is closing.
    } catch (IOException | RuntimeException e) {
      log.info(
          "Warm-up abandoned, so this server would be slower for some seconds after a promotion: {}",
          e.toString());
    }
  }

  /** Returns once the warm-up has been wanted for the whole delay. */
  private void awaitWanted() throws InterruptedException {
    long delay = pace.delay.toMillis();
    long since = now();
    do {
      TimeUnit.MILLISECONDS.sleep(Math.min(IDLE_POLL_MILLIS, delay + 1));
      since = isWanted.getAsBoolean() ? since : now();
    } while (now() - since <= delay);
  }

  private void runOnNewTarget(long lastStep, CpuBudget budget)
      throws IOException, InterruptedException {
    try (Target target = targets.start();
        ClientWorkload workload = new ClientWorkload(target.port(), target.password())) {
      while (steps() < lastStep && isWanted.getAsBoolean()) {
        if (!pace.isBudgeted || budget.tryStep(now(), cpuMillis())) {
          workload.step(steps());
          steps.incrementAndGet();
        }
        TimeUnit.MILLISECONDS.sleep(pace.isBudgeted ? POLL_MILLIS : 1);
      }
    }
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private static long cpuMillis() {
    return ProcessHandle.current().info().totalCpuDuration().map(Duration::toMillis).orElse(0L);
  }

  /** Does not wait: the thread closes its scratch server after the current step. */
  @Override
  public void close() {
    thread.interrupt();
  }
}
