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

  /**
   * One master's vote and address; see {@link Primary}.
   *
   * @param baseAddress its address in the earlier state
   * @param baseEpoch its configuration epoch in the earlier state
   */
  public record Master(
      String name,
      Endpoint baseAddress,
      Epoch baseEpoch,
      Endpoint address,
      Epoch configEpoch,
      Epoch leaderEpoch) {

    private static Master of(Primary was, Primary is) {
      return new Master(
          is.name(),
          was.address(),
          was.configEpoch(),
          is.address(),
          is.configEpoch(),
          is.leaderEpoch());
    }

    private Primary applyTo(Primary base) {
      // Another address without a later epoch is an operator's edit, which wins.
      boolean isEdited =
          !base.address().equals(baseAddress) && !base.configEpoch().isAfter(baseEpoch);
      boolean isNewer = !isEdited && configEpoch.isAfter(base.configEpoch());
      Endpoint to = isNewer ? address : base.address();
      List<Endpoint> replicas = new ArrayList<>(base.replicas());
      if (!to.equals(base.address())) {
        replicas.remove(to);
        replicas.add(base.address());
      }
      return with(
          base,
          to,
          isNewer ? configEpoch : base.configEpoch(),
          leaderEpoch.max(base.leaderEpoch()),
          replicas);
    }
  }

  /** Whether an epoch has decreased, as for a master that was removed and added again. */
  public static boolean lowersEpoch(DurableState before, DurableState after) {
    Map<String, Primary> byName = new HashMap<>();
    before.primaries().forEach(master -> byName.put(master.name(), master));
    return before.currentEpoch().isAfter(after.currentEpoch())
        || after.primaries().stream()
            .anyMatch(is -> {
              Primary was = byName.getOrDefault(is.name(), is);
              return was.configEpoch().isAfter(is.configEpoch())
                  || was.leaderEpoch().isAfter(is.leaderEpoch());
            });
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
        Master master = Master.of(was, is);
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
        base.removals(),
        base.view(),
        base.role(),
        base.lineChange(),
        base.stock(),
        base.copies());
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
}
