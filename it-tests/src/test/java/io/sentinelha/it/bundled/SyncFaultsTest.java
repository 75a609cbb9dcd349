package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.bundled.SyncFaultRunner.Fault;
import io.sentinelha.it.bundled.SyncFaultRunner.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * With {@code sync-replicas 1}, no acknowledged write is lost if a server that had it stayed alive,
 * and no supervisor marks a responsive master as down.
 */
final class SyncFaultsTest {

  /** By default only a sample of the faults runs; all of them take 15 minutes. */
  private static final boolean IS_THOROUGH = System.getProperty("sync.faults") != null;

  private static final int ROUNDS = GroupWorkload.rounds("sync.faults", 1);
  private static final long SEED =
      Long.getLong("sync.faults.seed", IS_THOROUGH ? System.nanoTime() : 1);

  private static final int SHORTEST_HANG_MILLIS = 1_200;
  private static final int LONGEST_HANG_MILLIS = 10_000;

  /** Long enough to cover a failover and the time after it. */
  private static final int ABSENCE_MILLIS = 4_000;

  private static final int AT_ONCE_MILLIS = 80;

  /** Faults in which one server fails and returns. */
  enum One implements Fault {
    PRIMARY_KILLED {
      @Override
      public void inject(ServerFaults strikes) throws IOException, InterruptedException {
        ServerOutage outage = strikes.kill(strikes.master).get(0);
        strikes.awaitReplacement(outage);
        strikes.start(outage);
      }
    },
    REPLICA_KILLED {
      @Override
      public void inject(ServerFaults strikes) throws IOException, InterruptedException {
        ServerOutage outage = strikes.kill(strikes.replicas.get(0)).get(0);
        strikes.sleepRandomly(0, ABSENCE_MILLIS);
        strikes.start(outage);
      }
    },
    PRIMARY_HUNG {
      @Override
      public void inject(ServerFaults strikes) throws IOException, InterruptedException {
        strikes.hang(strikes.master, SHORTEST_HANG_MILLIS, LONGEST_HANG_MILLIS);
      }
    },
    REPLICA_HUNG {
      @Override
      public void inject(ServerFaults strikes) throws IOException, InterruptedException {
        strikes.hang(strikes.replicas.get(0), SHORTEST_HANG_MILLIS, LONGEST_HANG_MILLIS);
      }
    },
    PRIMARY_RESTARTED {
      @Override
      public void inject(ServerFaults strikes) throws IOException, InterruptedException {
        restart(strikes, strikes.master);
      }
    },
    REPLICA_RESTARTED {
      @Override
      public void inject(ServerFaults strikes) throws IOException, InterruptedException {
        restart(strikes, strikes.replicas.get(0));
      }
    },
    PRIMARY_SHUT_DOWN_AND_STARTED {
      @Override
      public void inject(ServerFaults strikes) throws IOException, InterruptedException {
        strikes.start(strikes.shutDown(strikes.master));
      }
    };

    private static void restart(ServerFaults strikes, ServerProcess server)
        throws IOException, InterruptedException {
      ServerOutage outage = strikes.kill(server).get(0);
      strikes.sleepRandomly(0, AT_ONCE_MILLIS);
      strikes.start(outage);
    }
  }

  /** Which two servers are killed at once. One replica lags behind the other. */
  enum Two {
    BOTH_REPLICAS,
    PRIMARY_AND_FURTHEST,
    PRIMARY_AND_OTHER
  }

  /** The order in which the killed servers restart. */
  enum Return {
    IN_TURN,
    IN_REVERSE,
    TOGETHER
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  static Stream<One> faults() {
    return IS_THOROUGH ? Stream.of(One.values()) : Stream.of(One.PRIMARY_KILLED, One.PRIMARY_HUNG);
  }

  static Stream<Two> victims() {
    return IS_THOROUGH ? Stream.of(Two.values()) : Stream.of(Two.PRIMARY_AND_FURTHEST);
  }

  @ParameterizedTest
  @MethodSource("faults")
  void oneServerFails(One fault, TestReporter reporter) throws IOException, InterruptedException {
    survive(Map.of(fault.name(), fault), reporter);
  }

  @ParameterizedTest
  @MethodSource("victims")
  void twoServersAreKilled(Two victims, TestReporter reporter)
      throws IOException, InterruptedException {
    Map<String, Fault> faults = new LinkedHashMap<>();
    for (Return order : IS_THOROUGH ? Return.values() : new Return[] {Return.IN_REVERSE}) {
      faults.put(victims + "_" + order, strikes -> killTwo(strikes, victims, order));
    }
    survive(faults, reporter);
  }

  @Test
  void allAreKilledAndTheReplicasComeBackFromDisk(TestReporter reporter)
      throws IOException, InterruptedException {
    survive(Map.of("ALL", SyncFaultsTest::killAll), reporter, "--appendonly", "yes");
  }

  /** Runs all rounds against one group, and reports the failed ones at the end. */
  private void survive(Map<String, Fault> faults, TestReporter reporter, String... directives)
      throws IOException, InterruptedException {
    List<Outcome> bad = new ArrayList<>();
    // Similar seeds would give Random almost the same first value.
    Random random = new Random(new SplittableRandom(SEED).nextLong());
    try (SyncFaultRunner ordeal = SyncFaultRunner.begin(directory, directives)) {
      if (faults.containsValue(One.PRIMARY_HUNG)) {
        // Below this level, a master that resumes during the promotion still gets acknowledgements
        // from the other replica.
        ordeal.makeLossless();
      }
      for (int round = 1; round <= ROUNDS; round++) {
        for (Map.Entry<String, Fault> fault : faults.entrySet()) {
          Outcome outcome = ordeal.round(fault.getKey() + "_" + round, random, fault.getValue());
          reporter.publishEntry(outcome.figures());
          if (!outcome.isGood()) {
            bad.add(outcome);
          }
        }
      }
    } catch (IllegalStateException e) {
      throw new IllegalStateException(
          "seed " + SEED + ", so far " + bad + ": " + e.getMessage(), e);
    }
    assertThat(bad).as("seed %d, logs in %s", SEED, directory).isEmpty();
  }

  private static void killTwo(ServerFaults strikes, Two victims, Return order)
      throws IOException, InterruptedException {
    ServerProcess furthest = strikes.replicas.get(0);
    ServerProcess lagging = strikes.replicas.get(1);
    strikes.makeLag(lagging);
    List<ServerOutage> outages =
        switch (victims) {
          case BOTH_REPLICAS -> strikes.kill(furthest, lagging);
          case PRIMARY_AND_FURTHEST -> strikes.kill(strikes.master, furthest);
          case PRIMARY_AND_OTHER -> strikes.kill(strikes.master, lagging);
        };
    if (victims == Two.PRIMARY_AND_FURTHEST) {
      lagging.resume();
    }
    if (victims != Two.BOTH_REPLICAS) {
      strikes.recordSurvivorWrites(
          outages.get(0), victims == Two.PRIMARY_AND_OTHER ? furthest : lagging);
    }
    strikes.sleepRandomly(0, ABSENCE_MILLIS);
    strikes.start(outages.get(order == Return.IN_REVERSE ? 1 : 0));
    if (order != Return.TOGETHER) {
      strikes.sleepRandomly(0, ABSENCE_MILLIS);
    }
    strikes.start(outages.get(order == Return.IN_REVERSE ? 0 : 1));
  }

  /** The master stays down until a replica has replaced it. */
  private static void killAll(ServerFaults strikes) throws IOException, InterruptedException {
    ServerProcess furthest = strikes.replicas.get(0);
    ServerProcess lagging = strikes.replicas.get(1);
    strikes.makeLag(lagging);
    List<ServerOutage> outages = strikes.kill(strikes.master, lagging, furthest);
    List<ServerOutage> returning = outages.subList(1, outages.size());
    for (ServerOutage outage : returning) {
      strikes.start(outage);
    }
    strikes.recordRestartedWrites(outages.get(0), returning);
    strikes.awaitReplacement(outages.get(0));
    strikes.start(outages.get(0));
  }
}
