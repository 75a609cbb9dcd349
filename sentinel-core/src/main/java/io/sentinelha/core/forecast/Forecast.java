package io.sentinelha.core.forecast;

import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.failover.MemoryFit;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.NodeMemory;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The result of what-if: what would happen if a master failed now, as one supervisor sees it.
 *
 * @param master as it is before the failure
 * @param agreeing supervisors that would mark it as down, including this one
 * @param voters all voters, including those that are down
 * @param votes that this supervisor would get, including its own; 0 if it would start no election
 * @param needed votes needed to lead: the majority or the quorum, whichever is higher
 * @param tiltMillis the remaining time in tilt mode, which would delay the failover
 * @param obstacle what would hold back the failover; its time counts from now
 * @param peers the other supervisors, in the order of discovery
 * @param replicas the selection result for each, in the order of discovery
 * @param refusal why clients could not write afterwards; empty unless that is the outcome
 */
public record Forecast(
    PrimaryView master,
    Outcome outcome,
    int agreeing,
    int voters,
    int votes,
    int needed,
    long tiltMillis,
    Optional<Restraint> obstacle,
    List<PeerForecast> peers,
    List<ReplicaForecast> replicas,
    String refusal) {

  public Forecast {
    peers = List.copyOf(peers);
    replicas = List.copyOf(replicas);
  }

  public enum Outcome {
    PROMOTION("failover"),
    NO_AGREEMENT("no-agreement"),
    NO_LEADER("no-leader"),
    UNSAVED("unsaved"),
    NO_GOOD_REPLICA("no-good-replica"),
    NOT_IN_TIME("not-in-time"),
    PAUSED("paused"),
    UNDER_WAY("under-way"),
    UNSAFE("unsafe"),
    WRITES_REFUSED("writes-refused"),
    // Only after the loss of a zone:
    MASTER_STAYS("master-stays"),
    ZONE_UNKNOWN("zone-unknown");

    private final String wireName;

    Outcome(String wireName) {
      this.wireName = wireName;
    }

    /** The value in replies and JSON. */
    public String wireName() {
      return wireName;
    }
  }

  /**
   * How a peer would respond.
   *
   * @param agrees whether it would report the master as down
   * @param votes whether this supervisor would get its vote
   * @param text its state, for operators
   */
  public record PeerForecast(
      String runId, Endpoint address, boolean agrees, boolean votes, String text) {}

  /**
   * The selection result for one replica.
   *
   * @param priority as last reported; the lowest is preferred, and 0 is never promoted
   * @param offset its last reported replication offset
   */
  public record ReplicaForecast(
      Endpoint address, Judgement judgement, String reason, int priority, long offset) {}

  /** How long a protective wait would hold back the failover at most. */
  public long awaitedMillis() {
    return obstacle.filter(Restraint::isProtective).map(Restraint::until).orElse(0L);
  }

  /** Whether a replica would take over. */
  public boolean isFailover() {
    return outcome == Outcome.PROMOTION
        || (outcome == Outcome.WRITES_REFUSED && best().isPresent());
  }

  /**
   * The same forecast, unless the master that it ends with could not take writes.
   *
   * @param isLost which nodes fail
   */
  public Forecast checkingWrites(Confirmations group, Predicate<Endpoint> isLost) {
    Optional<Endpoint> writer =
        outcome == Outcome.MASTER_STAYS ? Optional.of(master.address()) : promoted();
    return master
        .nodes()
        .filter(node -> writer.equals(Optional.of(node.address())))
        .findFirst()
        .flatMap(node -> group.shortfall(node, isLost))
        .map(this::refusingWrites)
        .orElse(this);
  }

  /** The same forecast, unless the promoted replica would keep its data by refusing writes. */
  Forecast checkingMemory() {
    return master.replicas().stream()
        .filter(replica -> promoted().equals(Optional.of(replica.address())))
        .map(replica -> new NodeMemory(master, replica))
        .filter(NodeMemory::wouldRefuseWrites)
        .findFirst()
        .map(memory -> refusingWrites(MemoryFit.describe(memory.use())))
        .orElse(this);
  }

  private Forecast refusingWrites(String why) {
    return new Forecast(
        master,
        Outcome.WRITES_REFUSED,
        agreeing,
        voters,
        votes,
        needed,
        tiltMillis,
        obstacle,
        peers,
        replicas,
        why);
  }

  /** The replica that would take over; empty when none would. */
  public Optional<Endpoint> promoted() {
    return isFailover() ? best() : Optional.empty();
  }

  /** The replica that selection would choose, even without a leader; empty if none is eligible. */
  public Optional<Endpoint> best() {
    return replicas.stream()
        .filter(r -> r.judgement() == Judgement.CHOSEN)
        .map(ReplicaForecast::address)
        .findFirst();
  }

  /** The outcome in one sentence. */
  public String headline() {
    String no = "would NOT be failed over: ";
    int quorum = master.settings().quorum();
    return switch (outcome) {
      case PROMOTION ->
          "would be failed over to "
              + best().map(Endpoint::toString).orElse("?")
              + (awaitedMillis() > 0 ? ", after a wait" : "");
      case NO_AGREEMENT ->
          no + agreeing + " of " + voters + " supervisors would agree, the quorum is " + quorum;
      case NO_LEADER -> no + votes + " of " + voters + " votes, " + needed + " are needed";
      case UNSAVED -> no + "this supervisor cannot save its state, so it does not vote";
      case NO_GOOD_REPLICA ->
          no + (replicas.isEmpty() ? "no replica is known" : "no replica is eligible");
      case UNSAFE -> no + "no replica could prove that it has every acknowledged write";
      case NOT_IN_TIME -> no + "it would not finish within failover-timeout";
      case PAUSED -> no + "automatic failover is blocked";
      case UNDER_WAY -> "is being failed over now";
      case MASTER_STAYS -> "would stay the master";
      case WRITES_REFUSED ->
          best()
                  .map(to -> "would be failed over to " + to + ", which")
                  .orElse("would stay the master, but")
              + " would REFUSE writes: "
              + refusal;
      case ZONE_UNKNOWN -> "is in no known zone: set availability-zone on it, or node-zones";
    };
  }
}
