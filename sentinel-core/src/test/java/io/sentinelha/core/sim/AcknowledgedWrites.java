package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes directly to data servers, as a pinned client does, and records each acknowledgement. */
final class AcknowledgedWrites {

  private final SimulationRun world;
  private final List<Integer> acknowledged = new ArrayList<>();
  private final List<SimulationObserver> observers = new ArrayList<>();

  AcknowledgedWrites(SimulationRun world) {
    this.world = world;
  }

  /** The observer learns of all acknowledgements, also the earlier ones. */
  void observe(SimulationObserver observer) {
    observers.add(observer);
    acknowledged.forEach(observer::acknowledged);
  }

  private void acknowledge(int id) {
    acknowledged.add(id);
    observers.forEach(observer -> observer.acknowledged(id));
  }

  /** Sends one write, which the server may reject or never acknowledge. */
  void write(SimulatedDataServer server) {
    int id = world.newWrite();
    if (server.isRunning() && server.write(id) == SimulatedDataServer.WriteResult.TAKEN) {
      server.whenConfirmed(() -> acknowledge(id));
    }
  }

  void writeUntilAcknowledged(SimulatedDataServer server) {
    int before = acknowledged.size();
    for (int i = 0; i < 100 && acknowledged.size() == before; i++) {
      write(server);
      world.run(100);
    }
    assertThat(acknowledged).as("acknowledged writes").hasSizeGreaterThan(before);
  }

  /** Waits for the group to settle; its master must be writable and have every recorded write. */
  void assertAllSurvive() {
    world.run(30_000);
    world.runUntil("the group settles on one master", () -> settledMaster().isPresent(), 60_000);
    SimulatedDataServer master = settledMaster().orElseThrow();
    writeUntilAcknowledged(master);
    assertAllAreOn(master);
  }

  void assertAllAreOn(SimulatedDataServer server) {
    assertThat(missingOn(server)).as("acknowledged writes that %s lacks", server).isEmpty();
  }

  List<Integer> missingOn(SimulatedDataServer server) {
    return acknowledged.stream().filter(id -> !server.data().contains(id)).toList();
  }

  /** Writes to every server for this long; none may acknowledge. */
  void assertNoneIsAcknowledgedFor(long millis) {
    int before = acknowledged.size();
    for (long left = millis; left > 0; left -= 100) {
      world.servers().forEach(this::write);
      world.run(100);
    }
    assertThat(acknowledged).as("acknowledged writes").hasSize(before);
  }

  int count() {
    return acknowledged.size();
  }

  Optional<SimulatedDataServer> settledMaster() {
    return world.servers().stream()
        .filter(master -> master.isMaster() && world.allAgreeOn(master))
        .filter(master -> world.servers().stream().allMatch(s -> s == master || follows(s, master)))
        .findFirst();
  }

  private static boolean follows(SimulatedDataServer replica, SimulatedDataServer master) {
    return replica.isLinked() && replica.follows().equals(Optional.of(master.address));
  }
}
