package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.sim.Dataset;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import io.sentinelha.quorum.view.Term;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks every write: which server accepted it, whether it was acknowledged, and whether it
 * survives the run. Each lost write is attributed to a cause.
 */
public final class WriteLedger implements SimulationObserver {

  /** The reason why an acknowledged write was lost. */
  public enum Cause {
    /** The master failed, or was marked down, before the promoted replica received the write. */
    ASYNCHRONOUS,
    /** A former master accepted the write after its successor had been promoted. */
    SPLIT_BRAIN,
    /** The master restarted without its data before it was failed over. */
    EMPTY_START,
    /** The master restarted from a stale file before it was failed over. */
    OLD_FILE,
    /** None of these: a bug in the simulation, or an unknown way to lose data. */
    UNEXPLAINED
  }

  /** A promotion and the writes that the node held then. A {@code stray} one was made by hand. */
  private record PromotionSnapshot(SimulatedDataServer node, long at, boolean stray, BitSet held) {
    boolean has(int write) {
      return held.get(write);
    }
  }

  /** A node's loss of data. */
  private record Loss(SimulatedDataServer node, boolean master, long at, Discard why, BitSet had) {}

  private record Configuration(String group, long epoch, Endpoint address) {}

  private final Set<Configuration> configurations = new HashSet<>();
  private final SimulationRun world;
  private SimulatedDataServer[] acceptors = new SimulatedDataServer[256];
  private long[] takenAt = new long[256];
  private boolean[] known = new boolean[256];
  private final List<PromotionSnapshot> promotions = new ArrayList<>();
  private final List<Loss> losses = new ArrayList<>();
  private final Map<String, Term> latestTerms = new HashMap<>();
  private int acknowledged;

  public WriteLedger(SimulationRun world) {
    this.world = world;
  }

  @Override
  public void accepted(int write, SimulatedDataServer by) {
    if (write >= acceptors.length) {
      int size = Math.max(2 * acceptors.length, write + 1);
      acceptors = Arrays.copyOf(acceptors, size);
      takenAt = Arrays.copyOf(takenAt, size);
      known = Arrays.copyOf(known, size);
    }
    acceptors[write] = by;
    takenAt[write] = world.scheduler.now();
  }

  @Override
  public void acknowledged(int write) {
    known[write] = true;
    acknowledged++;
  }

  @Override
  public void promoted(SimulatedDataServer node) {

    add(node, node.isPromotedByHand());
  }

  private void add(SimulatedDataServer node, boolean stray) {
    promotions.add(
        new PromotionSnapshot(node, world.scheduler.now(), stray, writesOf(node.data())));
  }

  /** A new configuration can make a former master the master again without any role change. */
  @Override
  public void saved(SimulatedSentinel who, DurableState before, DurableState after) {
    for (DurableState.Primary p : after.primaries()) {
      Configuration made = new Configuration(p.name(), p.configEpoch().value(), p.address());
      if (p.configEpoch().value() > 0 && configurations.add(made)) {
        world.server(p.address()).ifPresent(node -> add(node, false));
      }
    }
  }

  @Override
  public void replaced(SimulatedDataServer node, Dataset before, Discard why) {
    losses.add(new Loss(node, node.isMaster(), world.scheduler.now(), why, writesOf(before)));
  }

  /** Checks the lossless guarantee at each new term: the master has every acknowledged write. */
  @Override
  public void leads(SimulatedDataServer node, Term term) {
    if (!term.isAfter(latestTerms.getOrDefault(node.group, Term.NONE))) {
      return; // A late LEAD of a term that has been superseded; it can confirm nothing.
    }
    latestTerms.put(node.group, term);
    BitSet held = writesOf(node.data());
    for (int write = 1; write < known.length; write++) {
      if (known[write] && !held.get(write) && acceptors[write].group.equals(node.group)) {
        throw new InvariantViolation(
            world,
            "a new master has every acknowledged write",
            node.describe() + " lacks " + write);
      }
    }
  }

  private BitSet writesOf(Dataset data) {
    BitSet writes = new BitSet(world.writes() + 1);
    data.mark(writes);
    return writes;
  }

  public int acknowledged() {
    return acknowledged;
  }

  /** An acknowledged write that was lost. */
  public record Lost(int write, SimulatedDataServer takenBy, long at, Cause cause) {}

  /** Returns the acknowledged writes that the final masters lack. */
  public List<Lost> close() {
    List<Lost> lost = new ArrayList<>();
    for (String group : world.groups()) {
      Optional<SimulatedDataServer> last =
          world.dataOf(group).stream().filter(SimulatedDataServer::isMaster).findFirst();
      BitSet kept = last.map(node -> writesOf(node.data())).orElseGet(BitSet::new);
      for (int write = 1; write < known.length; write++) {
        boolean gone = known[write] && !kept.get(write);
        if (gone && acceptors[write].group.equals(group)) {
          lost.add(new Lost(write, acceptors[write], takenAt[write], causeOf(write)));
        }
      }
    }
    return lost;
  }

  private Cause causeOf(int write) {
    SimulatedDataServer taker = acceptors[write];
    long at = takenAt[write];
    Optional<PromotionSnapshot> lacking =
        promotions.stream()
            .filter(t -> t.node.group.equals(taker.group) && !t.has(write))
            .filter(t -> t.node != taker || t.at > at) // It may have lost it as a replica.
            .filter(t -> t.at <= at ? isStillIn(t, at) : true)
            .findFirst();
    Optional<Loss> restart =
        losses.stream()
            .filter(l -> l.node.group.equals(taker.group) && l.master)
            .filter(l -> l.at >= at && l.why != Discard.RESYNC)
            .filter(l -> l.had.get(write))
            .findFirst();
    if (restart.isPresent() && (lacking.isEmpty() || restart.get().at < lacking.get().at)) {
      return restart.get().why == Discard.OLD_FILE ? Cause.OLD_FILE : Cause.EMPTY_START;
    }
    return lacking
        .map(t -> t.at <= at ? Cause.SPLIT_BRAIN : Cause.ASYNCHRONOUS)
        .orElse(Cause.UNEXPLAINED);
  }

  /** Whether this promotion was still the group's current one at the given time. */
  private boolean isStillIn(PromotionSnapshot turn, long at) {
    return promotions.stream()
        .filter(t -> t.node.group.equals(turn.node.group))
        .filter(t -> !t.stray)
        .noneMatch(t -> t.at > turn.at && t.at <= at && t.node != turn.node);
  }
}
