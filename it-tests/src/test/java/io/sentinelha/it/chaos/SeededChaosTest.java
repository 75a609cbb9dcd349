package io.sentinelha.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ContainerGroup;
import io.sentinelha.group.ContainerNode;
import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.testkit.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects a seeded sequence of faults into a lossless group under writes. CI injects each kind that
 * has no test of its own once, and {@code make chaos} all kinds for a given time. The seed
 * reproduces the faults, but not the timing of the processes.
 */
final class SeededChaosTest {

  private static final long SEED = Long.getLong("chaos.seed", 1);
  private static final Duration LENGTH = Duration.ofMinutes(Soak.count("chaos.minutes", 0, 20));
  private static final List<ContainerFaults.Kind> KINDS =
      LENGTH.isZero()
          ? List.of(
              ContainerFaults.Kind.ONE_WAY_PARTITION,
              ContainerFaults.Kind.FULL_DISK,
              ContainerFaults.Kind.CLOCK_STEP,
              ContainerFaults.Kind.LEADER_DIES_REPOINTING)
          : List.of(ContainerFaults.Kind.values());
  private static final GroupSettings SETTINGS =
      GroupSettings.DEFAULT
          .withDownAfterMillis(2_000)
          .withSupervisorLines("sentinel write-safety " + ContainerGroup.NAME + " lossless")
          .withServerLines("appendonly yes");

  @TempDir private Path directory;
  private final ElectionInvariants invariants = new ElectionInvariants();

  @Test
  void noFaultLosesAWriteOrMakesTwoLeaders() throws Exception {
    Images images = Images.make();
    SupervisorMounts machines = new SupervisorMounts(directory);
    try (ContainerGroup group =
        ContainerGroup.start(
            new ContainerGroup.Images(images.supervisor(), images.supervisor(), images.network()),
            SETTINGS,
            machines::equip)) {
      try {
        live(group, machines);
      } catch (Exception | AssertionError e) {
        for (ContainerNode node : group.nodes()) {
          Files.writeString(Path.of("target", "chaos-" + node.name + ".log"), node.output());
        }
        throw new AssertionError(
            "make chaos SEED=" + SEED + " failed; logs are in it-tests/target", e);
      }
    } finally {
      machines.unmount();
    }
  }

  private void live(ContainerGroup group, SupervisorMounts machines) throws Exception {
    Duration pause = Duration.ofMillis(20);
    SentinelWriter writer = new SentinelWriter(group, "chaos", pause, pause);
    try (writer) {
      strike(new ContainerFaults(group, machines, writer, new Random(SEED)));
    }
    assertThat(writer.missingOn(group.master())).isEmpty();
    for (ContainerNode supervisor : group.supervisors()) {
      supervisor.terminate();
      invariants.checkRecording(supervisor, machines.recording(supervisor));
    }
    assertThat(List.of("leader", "master", "vote")).allMatch(kind -> invariants.count(kind) > 0);
    System.out.printf(
        "chaos: %d failovers, %d votes, %d writes%n",
        invariants.count("master"), invariants.count("vote"), writer.acknowledged().size());
  }

  /** Injects every kind of fault once before repeating any. */
  private void strike(ContainerFaults faults) throws Exception {
    long began = System.nanoTime();
    do {
      List<ContainerFaults.Kind> deck = new ArrayList<>(KINDS);
      Collections.shuffle(deck, faults.random());
      for (ContainerFaults.Kind kind : deck) {
        System.out.printf(
            "chaos: %4d s %s%n", Duration.ofNanos(System.nanoTime() - began).toSeconds(), kind);
        strike(faults, kind);
      }
    } while (System.nanoTime() - began < LENGTH.toNanos());
  }

  private void strike(ContainerFaults faults, ContainerFaults.Kind kind) throws Exception {
    ContainerScenarios.shortenTilt(faults.group());
    faults.awaitWrite();
    faults.inject(kind);
    faults.group().heal();
    for (ContainerNode supervisor : faults.group().supervisors()) {
      invariants.checkHistory(supervisor);
    }
  }
}
