package io.sentinelha.core.sim;

import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.stock.DecisionProbe;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.stock.Facts;
import io.sentinelha.quorum.stock.Server;
import io.sentinelha.quorum.stock.Succession;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Compares each fact on which a leader of stock servers decides with the truth. A fact may be too
 * cautious, and never too bold. That finds a wrong fact in the run that produces it, and not only
 * in the rare one in which it also costs a write.
 */
final class StockTruth implements SimulationObserver {

  static final String WITNESS = "a witness has all that it confirmed";
  static final String FILE = "a complete file is complete";
  static final String REWRITE = "a file that needs a rewrite is awaited";
  static final String BLANK = "a blank server has no data";
  static final String GAP = "a server without a gap has skipped nothing";
  static final String RESTARTED = "a restarted server has restarted";
  static final String PROMOTED = "a promoted server has begun its own history";
  static final String STOPPED = "a stopped server has confirmed nothing beyond its stop";
  static final String CLOSED = "a closed history has confirmed nothing that its successor lacks";

  /**
   * A server at the moment of an INFO reply. It may have crashed since, which no leader can know.
   *
   * @param confirmed the acknowledged writes that any of its processes has had
   */
  private record Truth(
      BitSet writes,
      BitSet confirmed,
      long keys,
      boolean hasGap,
      boolean isFileOutdated,
      boolean wasRestarted,
      boolean hasBegunHistory) {}

  private final SimulationRun world;
  private final BitSet acknowledged = new BitSet();
  private final Map<SimulatedDataServer, BitSet> confirmed = new HashMap<>();
  private final IdentityHashMap<NodeInfo, Truth> truths = new IdentityHashMap<>();
  private final Map<SimulatedSupervisor, DecisionProbe> probes = new HashMap<>();

  /** By replication ID: the longest data set that has been reported with it. */
  private final Map<String, Dataset> histories = new HashMap<>();

  /** By replication ID: the server that has reported it as a master. */
  private final Map<String, SimulatedDataServer> masters = new HashMap<>();

  private StockTruth(SimulationRun world) {
    this.world = world;
  }

  /** From now on, a fact that is too bold ends the run with an {@link InvariantViolation}. */
  static void check(SimulationRun world, AcknowledgedWrites writes) {
    StockTruth truth = new StockTruth(world);
    world.observe(truth);
    writes.observe(truth);
  }

  @Override
  public void acknowledged(int write) {
    acknowledged.set(write);
    world.servers().stream()
        .filter(server -> server.data().contains(write))
        .forEach(server -> confirmedBy(server).set(write));
  }

  private BitSet confirmedBy(SimulatedDataServer server) {
    return confirmed.computeIfAbsent(server, _ -> new BitSet());
  }

  @Override
  public void reported(SimulatedDataServer server, NodeInfo info) {
    Dataset data = server.data();
    Dataset known = histories.get(data.stream());
    if ((known == null || known.offset() < data.offset()) && !data.hasGap()) {
      histories.put(data.stream(), data.copy());
    }
    if (server.isMaster()) {
      masters.put(data.stream(), server);
    }
    if (server.isLinked()) {
      return; // No decision rests on a server that still replicates.
    }
    server.aof.advanceTo(world.scheduler.now());
    truths.put(
        info,
        new Truth(
            data.writeIds(),
            (BitSet) confirmedBy(server).clone(),
            data.keys(),
            data.hasGap(),
            server.aof.outdatedContent().isPresent(),
            server.wasRestarted(),
            server.equals(masters.getOrDefault(data.stream(), server))));
  }

  @Override
  public void stepped(SimulatedSupervisor supervisor) {
    probes
        .computeIfAbsent(supervisor, _ -> new DecisionProbe(SimulationRun.MASTER))
        .afterStep(supervisor.engine())
        .ifPresent(facts -> facts.fenced().forEach(fact -> compare(supervisor, facts, fact)));
  }

  private void compare(SimulatedSupervisor leader, Facts facts, Server fact) {
    SimulatedDataServer server =
        world.servers().stream()
            .filter(s -> s.address.toString().equals(fact.address()))
            .findFirst()
            .orElseThrow();
    leader
        .lastInfoOf(server)
        .map(truths::get)
        .flatMap(truth -> brokenRule(facts, fact, server, truth))
        .ifPresent(rule -> {
          throw new InvariantViolation(world, rule, leader + " takes " + server + " for " + fact);
        });
  }

  private Optional<String> brokenRule(
      Facts facts, Server fact, SimulatedDataServer server, Truth truth) {
    // A server with a gap has no proof, and counts only by its position.
    boolean hasConfirmed = fact.hasSkippedWrites() || contains(truth.writes, truth.confirmed);
    boolean isBlank = fact.position().isEmpty() && fact.content() == Server.Content.BLANK;
    if (truth.hasGap && !fact.hasSkippedWrites()) {
      return Optional.of(GAP);
    } else if (fact.isWitness() && !hasConfirmed) {
      return Optional.of(WITNESS);
    } else if (fact.file() == Server.File.COMPLETE && !isFileComplete(facts, fact, server, truth)) {
      return Optional.of(FILE);
    } else if (fact.file() == Server.File.PARTIAL
        && server.syncsEveryWrite
        && truth.isFileOutdated) {
      return Optional.of(REWRITE);
    } else if ((isBlank && truth.writes.intersects(acknowledged)) || fact.keys() < truth.keys) {
      return Optional.of(BLANK);
    } else if (fact.progress() == Server.Progress.RESTARTED && !truth.wasRestarted) {
      return Optional.of(RESTARTED);
    } else if (fact.wasPromoted() && !truth.hasBegunHistory) {
      return Optional.of(PROMOTED);
    } else if (facts.isCertain()
        && facts.latestEpoch().isPresent()
        && fact.stoppedAt().filter(stop -> !includes(stop, truth.confirmed)).isPresent()) {
      return Optional.of(STOPPED);
    }
    return facts
        .succession()
        .filter(Succession::isCommitted)
        .filter(last -> fact.position().filter(at -> last.closed().contains(at.id())).isPresent())
        .filter(last -> !includes(last.start(), acknowledgedOf(truth.writes)))
        .map(_ -> CLOSED);
  }

  /**
   * Any server's file may soon be the master's. Only the last master is asked for its appendfsync,
   * and only its file can be a proof: after a restart, unless the disk was lost.
   */
  private boolean isFileComplete(
      Facts facts, Server fact, SimulatedDataServer server, Truth truth) {
    if (!fact.address().equals(facts.lastMaster())) {
      return !(server.syncsEveryWrite && truth.isFileOutdated);
    }
    boolean isProof = facts.isCertain() && fact.content() == Server.Content.DATA;
    return server.syncsEveryWrite
        && !truth.isFileOutdated
        && (!isProof || contains(truth.writes, truth.confirmed));
  }

  private BitSet acknowledgedOf(BitSet writes) {
    BitSet both = (BitSet) writes.clone();
    both.and(acknowledged);
    return both;
  }

  /** Whether a history had these writes at this position. */
  private boolean includes(ReplicationPosition position, BitSet writes) {
    Dataset history = histories.get(position.id());
    return history == null
        || history.offset() < position.offset()
        || contains(history.writesUpTo(position.offset()), writes);
  }

  private static boolean contains(BitSet all, BitSet some) {
    return some.stream().allMatch(all::get);
  }
}
