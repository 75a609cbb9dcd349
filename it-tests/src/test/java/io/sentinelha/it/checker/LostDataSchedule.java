package io.sentinelha.it.checker;

import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restarts one stock server at a time with less data than it has acknowledged. Rounds of
 * partitions, pauses and switchovers come in between.
 */
record LostDataSchedule(long seed, Duration length) implements CheckerRun.FaultSchedule {

  private static final int WRITES_AT_RISK = 10;

  private enum Damage {
    WIPED_DISK,
    SHORT_APPEND_ONLY_FILE,
    OLD_SNAPSHOT
  }

  @Override
  public void execute(CheckerRun run) throws IOException, InterruptedException {
    Random random = new Random(seed);
    long end = run.now() + length.toNanos();
    try (FaultInjector injector = FaultInjector.sparing(run, run.group().servers())) {
      for (int number = 1; run.now() < end; number++) {
        run.report("round " + number);
        if (number % 3 != 0) {
          loseData(run, random);
        } else {
          injector.execute(
              random.nextBoolean()
                  ? FaultRound.drawSimple(random)
                  : FaultRound.drawCompound(random));
        }
      }
    }
  }

  private static void loseData(CheckerRun run, Random random)
      throws IOException, InterruptedException {
    NamespaceGroup group = run.group();
    awaitRecovery(run);
    GroupProcess master = run.awaitMaster();
    GroupProcess victim =
        random.nextBoolean() ? master : FaultRound.pick(random, group.serversExcept(master));
    GroupProcess third =
        FaultRound.pick(random, NamespaceGroup.without(group.servers(), List.of(master, victim)));
    Damage damage = FaultRound.pick(random, List.of(Damage.values()));

    CheckerRun.requireInTime(
        () -> RespClient.text(victim.call("SAVE")).equals("OK"), victim + " does not save");
    Map<Path, Long> sizes = appendOnlySizes(victim);
    switch (random.nextInt(3)) {
      case 0 -> {
        group.isolate(List.of(third));
        run.report("isolate " + third);
      }
      case 1 -> {
        group.filter().partition(List.of(third), List.of(master));
        run.report("partition " + third + " from the master");
      }
      default -> {}
    }
    run.awaitWrites(WRITES_AT_RISK);
    victim.kill();
    switch (damage) {
      case WIPED_DISK -> victim.eraseDisk();
      case SHORT_APPEND_ONLY_FILE -> truncate(sizes);
      case OLD_SNAPSHOT -> victim.addDirective("appendonly no");
    }
    if (!victim.equals(master)) {
      group.isolate(List.of(master)); // It may now have the only copy of the last writes.
      run.report("isolate " + master);
    }
    victim.start();
    run.report("restart " + victim + " with " + damage + " (master was " + master + ")");
    run.awaitFailover(master, FaultInjector.failoverWait(run));
    run.heal();
    if (damage == Damage.OLD_SNAPSHOT) {
      awaitRecovery(run);
      CheckerRun.requireInTime(
          () -> RespClient.text(victim.call("CONFIG", "SET", "appendonly", "yes")).equals("OK"),
          victim + " keeps no append-only file");
      victim.addDirective("appendonly yes");
    }
  }

  /** A loss counts until the server has caught up. */
  private static void awaitRecovery(CheckerRun run) throws IOException, InterruptedException {
    run.awaitHealthy();
    long offset = offsetOf(run.awaitMaster());
    for (GroupProcess server : run.group().servers()) {
      CheckerRun.requireInTime(
          () ->
              offsetOf(server) >= offset
                  && server.info("aof_rewrite_scheduled").equals("0")
                  && server.info("aof_rewrite_in_progress").equals("0"),
          server + " has not caught up");
    }
  }

  private static long offsetOf(GroupProcess server) throws IOException {
    return Long.parseLong(server.info("master_repl_offset"));
  }

  private static Map<Path, Long> appendOnlySizes(GroupProcess server) throws IOException {
    try (Stream<Path> files = Files.list(server.directory().resolve("appendonlydir"))) {
      return files
          .filter(file -> file.toString().endsWith(".incr.aof"))
          .collect(Collectors.toMap(file -> file, file -> file.toFile().length()));
    }
  }

  private static void truncate(Map<Path, Long> sizes) throws IOException {
    for (Map.Entry<Path, Long> file : sizes.entrySet()) {
      if (Files.exists(file.getKey())) {
        try (FileChannel channel = FileChannel.open(file.getKey(), StandardOpenOption.WRITE)) {
          channel.truncate(file.getValue());
        }
      }
    }
  }
}
