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
final class SharedSettingsApplier {

  private final Membership.Host host;
  private SortedMap<String, String> applied;

  SharedSettingsApplier(DurableState state, Membership.Host host) {
    this.host = host;
    this.applied = SharedMasters.of(state.primaries());
  }

  /** The shared settings last applied to the engine. */
  SortedMap<String, String> applied() {
    return applied;
  }

  void install(Roster roster, boolean isReset) {
    SortedMap<String, String> shared = isReset ? afterFailovers(roster.shared()) : roster.shared();
    SortedMap<String, String> before = isReset ? SharedMasters.alike(applied, shared) : applied;
    List<Event> scripts = new ArrayList<>();
    if (isReset) {
      host.masters().stream()
          .filter(master -> shared.containsKey(master.name()) && !before.containsKey(master.name()))
          .forEach(
              master -> scripts.addAll(SharedMasters.scripts(master.name(), master.settings())));
      SharedMasters.events(applied, before).forEach(host::feed);
    }
    if (roster.exists()) {
      SharedMasters.events(before, shared).forEach(host::feed);
      scripts.forEach(host::feed);
      applied = shared;
    } else if (isReset) {
      applied = new TreeMap<>();
    }
  }

  private SortedMap<String, String> afterFailovers(SortedMap<String, String> listed) {
    SortedMap<String, String> shared = listed;
    for (PrimaryView own : host.masters()) {
      if (!own.configEpoch().equals(Epoch.ZERO)) {
        List<Endpoint> replicas = own.replicas().stream().map(NodeView::address).toList();
        shared = SharedMasters.moved(shared, own.name(), own.node().address(), replicas);
        applied = SharedMasters.moved(applied, own.name(), own.node().address(), replicas);
      }
    }
    return shared;
  }
}
