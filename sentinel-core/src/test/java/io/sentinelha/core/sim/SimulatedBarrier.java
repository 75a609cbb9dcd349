package io.sentinelha.core.sim;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.stock.ConfirmationRule;
import io.sentinelha.quorum.stock.ServerSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The barrier of a proxy that runs beside one stock server. It reaches the supervisors that this
 * server reaches, so it is cut off with it.
 */
final class SimulatedBarrier {

  private static final long POLL_MILLIS = 50;

  private final SimulationRun world;
  private final SimulatedDataServer server;
  private Optional<ConfirmationRule> last = Optional.empty();

  /** Of the present connection. */
  private Optional<ConfirmationRule> rule = Optional.empty();

  /** Whether it reaches no supervisor, although its server does. */
  boolean isCutOff;

  SimulatedBarrier(SimulationRun world, SimulatedDataServer server) {
    this.world = world;
    this.server = server;
    poll();
  }

  void connectionClosed() {
    rule = last.flatMap(ConfirmationRule::withoutSupervisors);
  }

  /** An address counts only if none of its connections is behind. */
  boolean confirms(List<Endpoint> replicas, List<Endpoint> behind) {
    List<String> names =
        replicas.stream().filter(at -> !behind.contains(at)).map(Endpoint::toString).toList();
    return rule.filter(present -> present.confirms(server.address.toString(), names)).isPresent();
  }

  private void poll() {
    List<ConfirmationRule> answers =
        world.supervisors().stream()
            .filter(s -> !isCutOff && s.isRunning() && !world.network.isCut(s, server))
            .flatMap(s -> s.disk().primaries().stream())
            .filter(
                saved -> saved.address().equals(server.address) && saved.settings().isLossless())
            .map(SimulatedBarrier::answer)
            .toList();
    ConfirmationRule.agreed(answers, world.supervisors().size())
        .ifPresent(agreed -> {
          last = Optional.of(agreed);
          rule = last;
        });
    world.scheduler.in(POLL_MILLIS, this::poll);
  }

  private static ConfirmationRule answer(DurableState.Primary saved) {
    List<String> known =
        Stream.concat(Stream.of(saved.address()), saved.replicas().stream())
            .map(Endpoint::toString)
            .toList();
    return ConfirmationRule.of(
        saved.stock().replicaSet(),
        new ServerSet(known, saved.settings().enforcedGuard().syncReplicas()));
  }
}
