package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.ZoneLoss;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** A running group whose servers and supervisors are in zones, for scripted scenarios. */
final class ZonedGroup {

  final SimulationRun world = new SimulationRun(11);

  /**
   * Starts the group.
   *
   * @param servers one letter for the zone of each server, the master first; '-' for none
   * @param supervisors the same for the supervisors
   */
  ZonedGroup(String servers, String supervisors, boolean isLossless) {
    PrimarySettings settings =
        isLossless
            ? LosslessGroup.SETTINGS
            : PrimarySettings.defaults(2)
                .withDownAfterMillis(1_000)
                .withFailoverTimeoutMillis(10_000);
    world.addGroup(MASTER, servers.length() - 1);
    for (int i = 0; i < servers.length(); i++) {
      server(i + 1).zone = zone(servers, i);
    }
    for (int i = 0; i < supervisors.length(); i++) {
      addSupervisor(zone(supervisors, i), settings);
    }
    if (isLossless) {
      new LosslessGroup(world).start();
    } else {
      world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
      world.run(3_000);
    }
  }

  private static String zone(String letters, int index) {
    return letters.substring(index, index + 1).replace("-", "");
  }

  private void addSupervisor(String zone, PrimarySettings settings) {
    var watched =
        new DurableState.Primary(
            MASTER, server(1).address, Epoch.ZERO, Epoch.ZERO, settings, List.of(), List.of());
    var identity = new DurableState.Identity("", 0, Credentials.NONE, false, false, zone);
    var disk = new DurableState(world.newId(), Epoch.ZERO, identity, List.of(watched));
    String name = "s" + (world.members().size() + 1);
    world.begin(
        new SimulatedSupervisor(world, name, world.nextMemberAddress(), disk, world.newRandom()));
  }

  SimulatedDataServer server(int n) {
    return world.data(n);
  }

  /** Sends SENTINEL SET to all running supervisors. */
  ZonedGroup set(String... options) {
    for (SimulatedSupervisor supervisor :
        world.supervisors().stream().filter(SimulatedHost::isRunning).toList()) {
      assertThat(ask(supervisor, id -> new Event.Set(id, MASTER, List.of(options))))
          .isEqualTo(EngineReply.OK);
    }
    return this;
  }

  EngineReply ask(SimulatedSupervisor supervisor, LongFunction<Event> request) {
    List<EngineReply> replies = new ArrayList<>();
    supervisor.ask(request, replies::add);
    world.runUntil("the request is answered", () -> !replies.isEmpty(), 20_000);
    return replies.get(0);
  }

  /** Changes a priority, and waits until all supervisors have seen it. */
  void setPriority(int server, int priority) {
    server(server).setPriority(priority);
    world.run(11_000);
  }

  /** Refreshes INFO and forecasts the loss of a zone, as SENTINEL WHATIF does. */
  Forecast forecast(SimulatedSupervisor by, String lostZone) {
    by.feed(new Event.Refresh(MASTER, 0));
    world.run(100);
    return new ZoneLoss(by.view(), by.master(MASTER), lostZone, world.scheduler.now()).forecast();
  }

  /** Stops all hosts of a zone; their connections get no answer and no reset. */
  void lose(String zone) {
    Stream.<SimulatedHost>concat(
            world.servers().stream().filter(server -> server.zone.equals(zone)),
            world.supervisors().stream().filter(s -> s.disk().identity().zone().equals(zone)))
        .forEach(SimulatedHost::pause);
  }

  void awaitMaster(int server, long millis) {
    world.runUntil(
        "server " + server + " is the master", () -> world.allAgreeOn(server(server)), millis);
  }

  /** How often the supervisors have logged an event, in total. */
  long count(String event) {
    return world.supervisors().stream()
        .flatMap(s -> s.notices.stream())
        .filter(notice -> notice.event().equals(event))
        .count();
  }
}
