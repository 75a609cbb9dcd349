package io.sentinelha.core.state;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What elections and failovers have changed since an earlier state. Applying it only raises epochs,
 * so deltas may be applied in any order, twice, or to a state that already includes them.
 */
public record StateDelta(Epoch currentEpoch, List<Master> masters) {

  public static final StateDelta NONE = new StateDelta(Epoch.ZERO, List.of());

  public StateDelta {
    masters = List.copyOf(masters);
  }

  /** One master's vote and address; see {@link Primary}. */
  public record Master(String name, Endpoint address, Epoch configEpoch, Epoch leaderEpoch) {

    private static Master of(Primary is) {
      return new Master(is.name(), is.address(), is.configEpoch(), is.leaderEpoch());
    }

    private Primary applyTo(Primary base) {
      Endpoint to = configEpoch.isAfter(base.configEpoch()) ? address : base.address();
      List<Endpoint> replicas = new ArrayList<>(base.replicas());
      if (!to.equals(base.address())) {
        replicas.remove(to);
        replicas.add(base.address());
      }
      return with(
          base,
          to,
          configEpoch.max(base.configEpoch()),
          leaderEpoch.max(base.leaderEpoch()),
          replicas);
    }
  }

  /** All of a state's epochs and addresses. */
  public static StateDelta of(DurableState state) {
    return new StateDelta(
        state.currentEpoch(), state.primaries().stream().map(Master::of).toList());
  }

  /** The delta that turns the base into the state; empty if anything else has changed too. */
  public static Optional<StateDelta> between(DurableState base, DurableState state) {
    if (!base.myId().equals(state.myId())
        || base.currentEpoch().isAfter(state.currentEpoch())
        || !base.identity().equals(state.identity())
        || !base.addresses().equals(state.addresses())
        || base.primaries().size() != state.primaries().size()) {
      return Optional.empty();
    }
    List<Master> changed = new ArrayList<>();
    for (int i = 0; i < state.primaries().size(); i++) {
      Primary was = base.primaries().get(i);
      Primary is = state.primaries().get(i);
      if (!isSame(was, is)) {
        Master master = Master.of(is);
        if (!isSame(master.applyTo(was), is)) {
          return Optional.empty();
        }
        changed.add(master);
      }
    }
    boolean isSame = changed.isEmpty() && base.currentEpoch().equals(state.currentEpoch());
    return Optional.of(isSame ? NONE : new StateDelta(state.currentEpoch(), changed));
  }

  /** A failover changes the order of the replicas, which has no meaning. */
  @SuppressWarnings("ReferenceEquality") // The engine reuses the records of unchanged masters.
  private static boolean isSame(Primary one, Primary other) {
    return one == other
        || (new HashSet<>(one.replicas()).equals(new HashSet<>(other.replicas()))
            && other.equals(
                with(one, one.address(), one.configEpoch(), one.leaderEpoch(), other.replicas())));
  }

  private static Primary with(
      Primary base, Endpoint address, Epoch config, Epoch leader, List<Endpoint> replicas) {
    return new Primary(
        base.name(),
        address,
        config,
        leader,
        base.settings(),
        replicas,
        base.peers(),
        base.pause(),
        base.removals());
  }

  /** Masters that the base lacks are ignored. */
  public DurableState applyTo(DurableState base) {
    Map<String, Master> byName = new HashMap<>();
    masters.forEach(master -> byName.put(master.name, master));
    List<Primary> applied = new ArrayList<>();
    for (Primary primary : base.primaries()) {
      Master master = byName.get(primary.name());
      applied.add(master == null ? primary : master.applyTo(primary));
    }
    return new DurableState(
        base.myId(),
        currentEpoch.max(base.currentEpoch()),
        base.identity(),
        applied,
        base.addresses());
  }

  /** Whether applying it to this state would change nothing. */
  public boolean isIncludedIn(DurableState state) {
    return applyTo(state).equals(state);
  }
}
