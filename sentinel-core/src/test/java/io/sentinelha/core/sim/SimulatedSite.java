package io.sentinelha.core.sim;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A group of three servers with three supervisors of its own. */
final class SimulatedSite {

  final SimulationRun world;
  final String name;
  final Endpoint linkAddress;
  final List<SimulatedSupervisor> supervisors = new ArrayList<>();

  SimulatedSite(SimulationRun world, String name, PrimarySettings settings) {
    this.world = world;
    this.name = name;
    this.linkAddress = new Endpoint("10.0.3." + (1 + world.groups().size()), 6390);
    world.addGroup(name, 2);
    DurableState.Primary first =
        firstConfiguration(settings.withStandbyLink(Optional.of(linkAddress)));
    for (int i = 0; i < 3; i++) {
      supervisors.add(world.addSupervisor(world.newId(), List.of(first)));
      world.begin(supervisors.get(i));
    }
  }

  private DurableState.Primary firstConfiguration(PrimarySettings settings) {
    return new DurableState.Primary(
        name, servers().get(0).address, Epoch.ZERO, Epoch.ZERO, settings, List.of(), List.of());
  }

  /** What is left without the saved state, if standby-link was set by a command. */
  DurableState withoutLink(SimulatedSupervisor supervisor) {
    DurableState saved = supervisor.disk();
    return new DurableState(
        saved.myId(), Epoch.ZERO, saved.identity(), List.of(firstConfiguration(TwoSites.SETTINGS)));
  }

  List<SimulatedDataServer> servers() {
    return world.dataOf(name);
  }

  List<SimulatedHost> hosts() {
    return Stream.<SimulatedHost>concat(servers().stream(), supervisors.stream()).toList();
  }

  /** The master in the newest configuration that a supervisor has saved. */
  SimulatedDataServer master() {
    return supervisors.stream()
        .map(supervisor -> supervisor.disk().primaries().get(0))
        .max(Comparator.comparing(DurableState.Primary::configEpoch))
        .flatMap(saved -> world.server(saved.address()))
        .orElseThrow();
  }

  StandbyView roleAt(SimulatedSupervisor supervisor) {
    return supervisor.master(name).standby();
  }

  /** Whether every supervisor runs, has saved this role, and has no change under way. */
  boolean allReport(Kind kind) {
    return supervisors.stream()
        .allMatch(s ->
            s.isRunning()
                && !s.isFailingOver(name)
                && roleAt(s).record().isSettled()
                && roleAt(s).kind() == kind);
  }

  /** The version that the command line would read now. */
  long version() {
    return supervisors.stream().mapToLong(s -> roleAt(s).version()).max().orElseThrow();
  }

  /** Sends SENTINEL STANDBY ROLE, and ignores the reply. */
  void request(SimulatedSupervisor supervisor, Kind kind, long version) {
    world.journal.note(supervisor, "is asked for the role " + kind + " at version " + version);
    supervisor.ask(id -> new Event.ChangeGroupRole(id, name, kind, version), reply -> {});
  }

  /** Repeats the command until a new record has the role. */
  void changeRole(Kind kind) {
    long before = since();
    for (int tries = 0; !hasChangedSince(before, kind); tries++) {
      if (tries == 60) {
        throw new InvariantViolation(world, StandbyChecker.RECOVERS, name + " is not " + kind);
      }
      request(supervisors.get(tries % supervisors.size()), kind, version());
      world.run(500);
    }
  }

  /** Sends SENTINEL SWITCHOVER, and ignores the reply. */
  void switchOver(SimulatedSupervisor supervisor) {
    supervisor.ask(id -> new Event.Switchover(id, name, Optional.empty(), 5_000), reply -> {});
  }

  /** The writes that any of its servers has. */
  BitSet writes() {
    BitSet writes = new BitSet();
    servers().forEach(server -> server.data().mark(writes));
    return writes;
  }

  Map<String, String> publishedBy(SimulatedSupervisor supervisor) {
    return roleAt(supervisor).published();
  }

  long since() {
    return supervisors.stream()
        .mapToLong(s -> roleAt(s).record().chosen().since())
        .max()
        .orElseThrow();
  }

  private boolean hasChangedSince(long epoch, Kind kind) {
    return supervisors.stream()
        .map(s -> roleAt(s).record().chosen())
        .anyMatch(role -> role.since() > epoch && role.isStandby() == kind.followsSource());
  }

  /** What {@code status} asks of an operator after a master has started without its data. */
  void attachLeftAlone() {
    SimulatedDataServer master = master();
    for (SimulatedDataServer server : servers()) {
      if (server != master
          && !server.follows().equals(Optional.of(master.address))
          && supervisors.stream()
              .allMatch(
                  s -> s.isRunning() && s.master(name).leftAlone().containsKey(server.address))) {
        server.replicaOf(Optional.of(master.address));
      }
    }
  }

  /** Whether all supervisors name one master, and the other servers replicate from it. */
  boolean isHealthy() {
    SimulatedDataServer master = master();
    Optional<Endpoint> address = Optional.of(master.address);
    return master.isRunning()
        && supervisors.stream()
            .allMatch(s -> s.addressOf(name).equals(address) && !s.isFailingOver(name))
        && servers().stream()
            .allMatch(s -> s == master || (s.isLinked() && s.follows().equals(address)));
  }
}
