package io.sentinelha.core.config;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Peer;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.view.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Changes to states, as a running supervisor makes them. */
public final class StateChanges {

  private StateChanges() {}

  static DurableState change(DurableState state, String name, UnaryOperator<Primary> change) {
    List<Primary> masters =
        state.primaries().stream().map(p -> p.name().equals(name) ? change.apply(p) : p).toList();
    return withMasters(state, masters);
  }

  static DurableState set(DurableState state, String name, UnaryOperator<PrimarySettings> change) {
    return change(
        state,
        name,
        p ->
            new Primary(
                p.name(),
                p.address(),
                p.configEpoch(),
                p.leaderEpoch(),
                change.apply(p.settings()),
                p.replicas(),
                p.peers()));
  }

  /** A vote and a switch: the master and a replica have swapped roles in an epoch. */
  static DurableState failOver(DurableState state, String name, Endpoint to, long epoch) {
    DurableState raised =
        new DurableState(state.myId(), new Epoch(epoch), state.identity(), state.primaries());
    return change(
        raised,
        name,
        p -> {
          List<Endpoint> replicas = new ArrayList<>(p.replicas());
          replicas.remove(to);
          replicas.add(p.address());
          return new Primary(
              p.name(), to, new Epoch(epoch), new Epoch(epoch), p.settings(), replicas, p.peers());
        });
  }

  static DurableState learn(DurableState state, String name, Endpoint replica, Peer peer) {
    return change(
        state,
        name,
        p -> {
          List<Endpoint> replicas = new ArrayList<>(p.replicas());
          replicas.add(replica);
          List<Peer> peers = new ArrayList<>(p.peers());
          peers.add(peer);
          return new Primary(
              p.name(),
              p.address(),
              p.configEpoch(),
              p.leaderEpoch(),
              p.settings(),
              replicas,
              peers);
        });
  }

  static DurableState pause(DurableState state, String name, Optional<DurableState.Pause> pause) {
    return change(
        state,
        name,
        p ->
            new Primary(
                p.name(),
                p.address(),
                p.configEpoch(),
                p.leaderEpoch(),
                p.settings(),
                p.replicas(),
                p.peers(),
                pause,
                List.of(),
                Optional.empty(),
                SavedRole.NONE,
                Optional.empty(),
                StockMemory.NONE,
                Map.of()));
  }

  static DurableState removals(DurableState state, String name, List<Removal> removals) {
    return change(
        state,
        name,
        p ->
            new Primary(
                p.name(),
                p.address(),
                p.configEpoch(),
                p.leaderEpoch(),
                p.settings(),
                p.replicas(),
                p.peers(),
                p.pause(),
                removals,
                Optional.empty(),
                SavedRole.NONE,
                Optional.empty(),
                StockMemory.NONE,
                Map.of()));
  }

  static DurableState view(DurableState state, String name, Optional<View> view) {
    return change(
        state,
        name,
        p ->
            new Primary(
                p.name(),
                p.address(),
                p.configEpoch(),
                p.leaderEpoch(),
                p.settings(),
                p.replicas(),
                p.peers(),
                p.pause(),
                p.removals(),
                view,
                SavedRole.NONE,
                Optional.empty(),
                StockMemory.NONE,
                Map.of()));
  }

  static DurableState remove(DurableState state, String name) {
    return withMasters(
        state, state.primaries().stream().filter(p -> !p.name().equals(name)).toList());
  }

  static DurableState add(DurableState state, String name, Endpoint address, int quorum) {
    List<Primary> masters = new ArrayList<>(state.primaries());
    masters.add(
        new Primary(
            name,
            address,
            Epoch.ZERO,
            Epoch.ZERO,
            PrimarySettings.defaults(quorum),
            List.of(),
            List.of()));
    return withMasters(state, masters);
  }

  static DurableState withMasters(DurableState state, List<Primary> masters) {
    return new DurableState(
        state.myId(), state.currentEpoch(), state.identity(), masters, state.addresses());
  }

  public static DurableState changeLine(DurableState state, String name, LineChange line) {
    return change(
        state,
        name,
        p ->
            new Primary(
                p.name(),
                p.address(),
                p.configEpoch(),
                p.leaderEpoch(),
                p.settings(),
                p.replicas(),
                p.peers(),
                p.pause(),
                p.removals(),
                p.view(),
                p.role(),
                Optional.of(line),
                p.stock(),
                p.copies()));
  }

  static DurableState copies(DurableState state, String name, Map<Endpoint, SavedCopy> copies) {
    return change(
        state,
        name,
        p ->
            new Primary(
                p.name(),
                p.address(),
                p.configEpoch(),
                p.leaderEpoch(),
                p.settings(),
                p.replicas(),
                p.peers(),
                p.pause(),
                p.removals(),
                p.view(),
                p.role(),
                p.lineChange(),
                p.stock(),
                copies));
  }
}
