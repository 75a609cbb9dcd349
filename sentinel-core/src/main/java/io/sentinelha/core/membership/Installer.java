package io.sentinelha.core.membership;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.roster.Roster;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies the roster's shared settings to the engine, so that it monitors the agreed masters. */
final class Installer {

  private final Membership.Host host;
  private SortedMap<String, String> applied;

  Installer(DurableState state, Membership.Host host) {
    this.host = host;
    this.applied = SharedPrimaries.of(state.primaries());
  }

  /** The shared settings last applied to the engine. */
  SortedMap<String, String> applied() {
    return applied;
  }

  void install(Roster roster, boolean anew) {
    SortedMap<String, String> shared = anew ? afterFailovers(roster.shared()) : roster.shared();
    SortedMap<String, String> before = anew ? SharedPrimaries.alike(applied, shared) : applied;
    List<Event> scripts = new ArrayList<>();
    if (anew) {
      host.primaries().stream()
          .filter(
              primary -> shared.containsKey(primary.name()) && !before.containsKey(primary.name()))
          .forEach(
              primary ->
                  scripts.addAll(SharedPrimaries.scripts(primary.name(), primary.settings())));
      SharedPrimaries.orders(applied, before).forEach(host::feed);
    }
    if (roster.exists()) {
      SharedPrimaries.orders(before, shared).forEach(host::feed);
      scripts.forEach(host::feed);
      applied = shared;
    } else if (anew) {
      applied = new TreeMap<>();
    }
  }

  private SortedMap<String, String> afterFailovers(SortedMap<String, String> listed) {
    SortedMap<String, String> shared = listed;
    for (PrimaryView own : host.primaries()) {
      if (!own.configEpoch().equals(Epoch.ZERO)) {
        List<Endpoint> replicas = own.replicas().stream().map(NodeView::address).toList();
        shared = SharedPrimaries.moved(shared, own.name(), own.node().address(), replicas);
        applied = SharedPrimaries.moved(applied, own.name(), own.node().address(), replicas);
      }
    }
    return shared;
  }
}
