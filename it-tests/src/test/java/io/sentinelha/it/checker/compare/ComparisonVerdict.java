package io.sentinelha.it.checker.compare;

import static io.sentinelha.it.checker.compare.IntendedDifference.DATA_BEATS_PRIORITY;
import static io.sentinelha.it.checker.compare.IntendedDifference.EMPTIED_MASTER_REPLACED;
import static io.sentinelha.it.checker.compare.IntendedDifference.ISOLATED_MASTER_REPLACED;
import static io.sentinelha.it.checker.compare.IntendedDifference.NODE_LEFT_ALONE;
import static io.sentinelha.it.checker.compare.IntendedDifference.PROTECTIVE_WAIT;

import io.sentinelha.it.checker.compare.ScenarioResult.Ending;
import io.sentinelha.it.checker.compare.ScenarioResult.MasterState;
import io.sentinelha.it.checker.compare.ScenarioResult.Outage;
import io.sentinelha.it.checker.compare.ScenarioResult.Writes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Judges a run of the product against a peer's run of the same scenario. The promises about
 * elections, outages and the final master hold always; those about data hold after one incident,
 * and throughout a procedure.
 */
final class ComparisonVerdict {

  /** The failover-timeout of both runs, and thus the deadline of the waits in an outage. */
  static final int DEADLINE_MILLIS = 8_000;

  /** Pings, INFO requests and reconnections each have a period of a second, in a random phase. */
  static final int MARGIN_MILLIS = 4_000;

  /** Supervisors learn of a role command only from INFO, at a random point of its period. */
  static final int INFO_PERIOD_MILLIS = 10_000;

  /** Whether the writes of a master's last 250 ms reach a replica is chance. */
  static final int IN_FLIGHT_WRITES = 250 / GroupKeys.WRITE_PERIOD_MILLIS;

  /** Where both runs lose writes, those timers also decide for how long: 2 s either way. */
  static final int WINDOW_WRITES = 2_000 / GroupKeys.WRITE_PERIOD_MILLIS;

  enum Grade {
    SAME,
    BETTER,
    INTENDED,
    /** The runs took different courses, so each was only judged on its own. */
    INCOMPARABLE,
    /** Worse after two incidents, in a way that is promised only after one. */
    TOLERATED,
    WORSE
  }

  final List<String> violations = new ArrayList<>();
  final List<String> tolerated = new ArrayList<>();
  final Set<IntendedDifference> intended = EnumSet.noneOf(IntendedDifference.class);

  private final ComparedScenario scenario;
  private final ScenarioResult product;
  private final ScenarioResult reference;
  private final String peer;

  ComparisonVerdict(
      ComparedScenario scenario, ScenarioResult product, String peer, ScenarioResult reference) {
    this.peer = peer;
    this.scenario = scenario;
    this.product = product;
    this.reference = reference;
    checkEnding();
    checkKeys();
    var exits = new ExitVerdict(scenario, product, peer, reference);
    violations.addAll(exits.violations);
    intended.addAll(exits.intended);
    if (product.hasTakenHeirs()) {
      violations.add("heirs: a deleted group adopted or changed another group's server");
    }
    if (product.votedTwice()) {
      violations.add("vote: a supervisor voted for two leaders in one epoch");
    }
    if (product.course().contains(ScenarioRun.COMMAND_REFUSED) && reference.course().isEmpty()) {
      violations.add("refusal: only " + peer + " accepts all SENTINEL commands");
    }
    if (product.erased()) {
      afterOneIncident("erased: a REPLICAOF erased an unrelated server or the only copy");
    } else if (reference.erased() || product.hasUndecidedMaster()) {
      intended.add(NODE_LEFT_ALONE);
    }
    if (isComparable()) {
      compareData();
      compareFailovers();
      compareSplits();
      compareLookups();
    }
    // A run that misses a stage because its group stays down must not pass as incomparable,
    // unless the peer has not met the step that caused the outage.
    if (isComparable()
        || (product.course().contains(ScenarioRun.STAGE_MISSED_IN_OUTAGE)
            && !reference.gaveUpBefore(product))) {
      compareOutages();
    }
  }

  Grade grade() {
    if (!violations.isEmpty()) {
      return Grade.WORSE;
    }
    if (!tolerated.isEmpty()) {
      return Grade.TOLERATED;
    }
    if (!isComparable()) {
      return Grade.INCOMPARABLE;
    }
    if (!intended.isEmpty()) {
      return Grade.INTENDED;
    }
    boolean isBetter =
        product.keys() > reference.keys()
            || product.lost() + WINDOW_WRITES < reference.lost()
            || product.ending().compareTo(reference.ending()) < 0
            || (product.ending() == Ending.WRITABLE
                && product.outageMillis() + MARGIN_MILLIS < reference.outageMillis());
    return isBetter ? Grade.BETTER : Grade.SAME;
  }

  /** The grade beside several peers: the least favorable of those that could be compared. */
  static Grade grade(List<ComparisonVerdict> verdicts) {
    return verdicts.stream()
        .map(ComparisonVerdict::grade)
        .filter(grade -> grade != Grade.INCOMPARABLE)
        .max(Comparator.naturalOrder())
        .orElse(Grade.INCOMPARABLE);
  }

  private boolean isComparable() {
    return product.course().equals(reference.course());
  }

  private void afterOneIncident(String finding) {
    (scenario.combinesFaults() ? tolerated : violations).add(finding);
  }

  private void checkEnding() {
    if (product.ending() != Ending.UNWRITABLE && !product.isUnited()) {
      violations.add("split: the group does not end with one master that all supervisors name");
    }
    if (product.ending() == Ending.UNWRITABLE && product.couldAcceptWrites()) {
      violations.add("override: SENTINEL FAILOVER does not end the outage of healthy servers");
    }
  }

  /** A replica with the data must keep it, and win, whatever happens under redis-sentinel. */
  private void checkKeys() {
    Incident incident = scenario.first();
    // Without a delay, a replica can copy an emptied master before any supervisor has seen it.
    boolean isRace =
        incident.length() == Incident.Length.BRIEF && !scenario.topology().delaysSync();
    if (!scenario.combinesFaults()
        && !incident.kind().stopsAllServers()
        && !scenario.has(step -> step.kind() == Incident.Kind.GROUP_REPLACED)
        && !isRace
        && product.keys() < GroupKeys.SIZE) {
      violations.add("keys: the group lost data that a running server had");
    }
  }

  private void compareSplits() {
    if (product.splitMillis() > reference.splitMillis() + INFO_PERIOD_MILLIS + MARGIN_MILLIS) {
      afterOneIncident(
          "masters: there are several for %d ms, and for %d ms under %s"
              .formatted(product.splitMillis(), reference.splitMillis(), peer));
    }
  }

  /** A client that gets no address cannot write, however well the master is. */
  private void compareLookups() {
    if (product.unnamedMillis() > reference.unnamedMillis() + MARGIN_MILLIS) {
      violations.add(
          "lookup: new clients get no address for %d ms, and for %d ms under %s"
              .formatted(product.unnamedMillis(), reference.unnamedMillis(), peer));
    }
  }

  private void compareData() {
    if (product.keys() < reference.keys()) {
      afterOneIncident(
          "keys: %d are left, and %d under %s".formatted(product.keys(), reference.keys(), peer));
    }
    for (int phase = 0; phase < product.writes().size(); phase++) {
      Writes own = product.writes().get(phase);
      Writes other = reference.writes().get(phase);
      boolean isReplaced = product.failoversOf(MasterState.RESTARTED_WITHOUT_DATA) > 0;
      int lost = own.lost() - (isReplaced ? own.lostOnEmptied() : 0);
      // A lost write counts only if the peer acknowledged and kept one in its place.
      int excess = Math.min(lost - other.lost(), other.kept());
      if (excess > (other.lost() > IN_FLIGHT_WRITES ? WINDOW_WRITES : IN_FLIGHT_WRITES)) {
        afterOneIncident(
            "writes: %d are lost in phase %d, and %d under %s"
                .formatted(lost, phase, other.lost(), peer));
      }
    }
  }

  private void compareFailovers() {
    allowMore(MasterState.RESTARTED_WITHOUT_DATA, EMPTIED_MASTER_REPLACED);
    allowMore(MasterState.REFUSING_WITHOUT_REPLICAS, ISOLATED_MASTER_REPLACED);

    if (reference.ending() == Ending.WRITABLE && hasMore(MasterState.ANSWERING)) {
      afterOneIncident("failover: a master that answered was replaced, and " + peer + " kept it");
    }
    if (scenario.topology().hasPreferredReplica()
        && !product.failovers().isEmpty()
        && !reference.failovers().isEmpty()
        && reference.failovers().get(0).isToPreferred()
        && !product.failovers().get(0).isToPreferred()) {
      intended.add(DATA_BEATS_PRIORITY);
    }
  }

  private void allowMore(MasterState state, IntendedDifference difference) {
    if (hasMore(state)) {
      intended.add(difference);
    }
  }

  private boolean hasMore(MasterState state) {
    return product.failoversOf(state) > reference.failoversOf(state);
  }

  private void compareOutages() {
    if (product.ending().compareTo(reference.ending()) > 0) {
      if (reference.erased() && !product.couldAcceptWrites()) {
        return; // The peer got its master or its replica by erasing a server.
      }
      if (reference.ending() == Ending.WRITABLE) {
        violations.add(
            "outage: writes do not resume"
                + (product.ending() == Ending.UNWRITABLE ? ", even on" : " until")
                + " SENTINEL FAILOVER, but do under "
                + peer);
      } else if (!product.couldAcceptWrites()) {
        violations.add("override: SENTINEL FAILOVER ends the outage only under " + peer);
      }
    } else if (reference.ending() == Ending.WRITABLE) {
      product.outages().forEach(this::compareOutage);
    }
  }

  /** One outage may span several of the peer's, so it is compared with their sum. */
  private void compareOutage(Outage outage) {
    boolean hasRoleCommand = scenario.has(incident -> incident.kind().isRoleCommand());
    long unnoticed = Math.min(INFO_PERIOD_MILLIS, outage.millis() - outage.absentMillis());
    long margin = MARGIN_MILLIS + (hasRoleCommand ? unnoticed : 0);
    long excess = outage.millis() - reference.outageMillis() - margin;
    if (excess > Math.min(DEADLINE_MILLIS, outage.absentMillis() + outage.transferMillis())) {
      String delay =
          "delay: writes resume after %d ms, and %d ms under %s; a server was absent for %d ms"
              .formatted(outage.millis(), reference.outageMillis(), peer, outage.absentMillis());
      if (excess > DEADLINE_MILLIS) {
        violations.add(delay);
      } else {
        afterOneIncident(delay);
      }
    } else if (excess > 0) {
      intended.add(PROTECTIVE_WAIT);
    }
  }
}
