package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.model.FailoverReason.Planned;
import io.sentinelha.core.engine.model.FailoverReason.SwitchoverRequest;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Term;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stage of this supervisor's own failover or switchover of one master. Each stage offers the
 * transitions to its legal successors, which {@link MonitoredMaster#advance} applies.
 *
 * <pre>
 * from               to                 when
 * Idle               Electing           a {@link FailoverReason} arises
 * Electing           Selecting          the votes suffice, and the master is down
 * Electing           Draining           the votes suffice, and the master may take writes
 * Draining           Selecting          a replica has all writes, or the reason does not need that
 * Selecting          SendingPromotion   a stock replica is chosen
 * Selecting          Promising          a lossless group begins a view change
 * Selecting          FencingServers     a lossless group has stock servers
 * FencingServers     SendingPromotion   a server has a proof
 * FencingServers     Committing         the same, but the commit must come first; or the master stays
 * SendingPromotion   AwaitingPromotion  the command is sent
 * Promising          AwaitingPromotion  a quorum has promised, and the winner has all writes
 * AwaitingPromotion  Reconfiguring      the winner reports the master role
 * AwaitingPromotion  Committing         the same, after FencingServers
 * Committing         Reconfiguring      a majority has saved the new master, or no longer can
 * Reconfiguring      Idle               the replicas follow, or failover-timeout passes
 * any but the last   Idle               the attempt fails, or has confirmed the same master
 * </pre>
 *
 * <p>An {@link Announced} stage cannot be aborted. A newer configuration or a reset interrupts any
 * stage.
 */
public sealed interface Failover permits Failover.Active, Failover.Idle {

  static Idle idle() {
    return new Idle(Optional.empty());
  }

  /** The name in the {@code failover-state} field. */
  String wireName();

  /** When this stage began. */
  long since();

  /** Present if this is a switchover. */
  default Optional<SwitchoverRequest> switchover() {
    return Optional.empty();
  }

  /** Present if this is a switchover or a re-election. */
  default Optional<Planned> planned() {
    return Optional.empty();
  }

  /**
   * What all stages of one failover share.
   *
   * @param epoch also the version of the configuration that the failover will produce
   */
  record Attempt(Epoch epoch, FailoverReason reason) {

    Attempt answered() {
      return new Attempt(epoch, reason.answered());
    }
  }

  /**
   * No failover is in progress.
   *
   * @param interrupted the reason of an attempt that was, until its failure has been reported
   */
  record Idle(Optional<FailoverReason> interrupted) implements Failover {
    @Override
    public String wireName() {
      return "none";
    }

    @Override
    public long since() {
      return EngineTime.NEVER;
    }

    public Transition<Electing> toElecting(Attempt attempt, long now, Ballot ballot, long ownVote) {
      return new Transition<>(this, new Electing(attempt, now, ballot, ownVote, EngineTime.NEVER));
    }

    public Transition<Idle> reported() {
      return new Transition<>(this, idle());
    }
  }

  /** A stage of a failover in progress. */
  sealed interface Active extends Failover permits Abortable, Announced {
    Attempt attempt();

    default Epoch epoch() {
      return attempt().epoch();
    }

    default FailoverReason reason() {
      return attempt().reason();
    }

    /** Whether the master need not be down. */
    default boolean forced() {
      return !(reason() instanceof FailoverReason.Automatic);
    }

    /** Whether an operator has accepted that writes may be lost. */
    default boolean acceptsLoss() {
      return reason() instanceof FailoverReason.Forced;
    }

    default boolean changesRole() {
      return reason() instanceof FailoverReason.Reelection again && again.mode().isPresent();
    }

    default boolean isReelection() {
      return reason() instanceof FailoverReason.Reelection;
    }

    @Override
    default Optional<Planned> planned() {
      return reason() instanceof Planned p ? Optional.of(p) : Optional.empty();
    }

    @Override
    default Optional<SwitchoverRequest> switchover() {
      return reason() instanceof SwitchoverRequest s ? Optional.of(s) : Optional.empty();
    }
  }

  /** A stage before the promotion is confirmed. */
  sealed interface Abortable extends Active
      permits Electing,
          Draining,
          Selecting,
          FencingServers,
          Promising,
          SendingPromotion,
          AwaitingPromotion {
    default Transition<Idle> abort() {
      return new Transition<>(this, idle());
    }
  }

  /** A stage in which the attempt's configuration is this supervisor's own. */
  sealed interface Announced extends Active permits Committing, Reconfiguring {

    /** The master in that configuration. */
    DataNode promoted();

    /** The durable version that names it. It is not published before that version is saved. */
    long moved();
  }

  /**
   * Requesting votes.
   *
   * @param ownVote the durable version that contains the candidate's own vote; no peer is asked
   *     before it is saved
   * @param asking since when votes are requested; NEVER until the own vote is saved
   */
  record Electing(Attempt attempt, long since, Ballot ballot, long ownVote, long asking)
      implements Abortable {
    @Override
    public String wireName() {
      return "wait_start";
    }

    public Transition<Electing> withBallot(Ballot counted) {
      return new Transition<>(this, new Electing(attempt, since, counted, ownVote, asking));
    }

    public Transition<Electing> askingSince(long now) {
      return new Transition<>(this, new Electing(attempt, since, ballot, ownVote, now));
    }

    /** Continues the candidacy in a later epoch. */
    public Transition<Electing> inEpoch(Epoch epoch, Ballot opened, long vote) {
      Attempt later = new Attempt(epoch, attempt.reason());
      return new Transition<>(this, new Electing(later, since, opened, vote, EngineTime.NEVER));
    }

    public Transition<Selecting> toSelecting(long now) {
      return new Transition<>(this, new Selecting(attempt, now, since));
    }

    public Transition<Draining> toDraining(long now) {
      return new Transition<>(
          this,
          new Draining(
              attempt, now, since, Draining.Step.PROXIES, Draining.UNKNOWN, Optional.empty()));
    }
  }

  /**
   * Elected, and stopping the writes of a working master, so that a replica can get them all. Its
   * pause outlasts this stage; see {@link DataNode#drainedAt}.
   *
   * @param since when the proxies were asked to hold, and then when the master was asked to pause
   * @param began when the failover began, which is when INFO was requested
   * @param finalOffset of the master, from its first INFO after the pause
   * @param trial present in the step of that name
   */
  record Draining(
      Attempt attempt, long since, long began, Step step, long finalOffset, Optional<Trial> trial)
      implements Abortable {

    public static final long UNKNOWN = Long.MAX_VALUE;

    /** What the stage waits for. */
    public enum Step {
      PROXIES,
      PAUSE,
      CONNECTION,
      REPLICA,
      TRIAL
    }

    /** A replica that was told to replicate from the one that is to be promoted. */
    public record Trial(DataNode follower, DataNode target) {}

    @Override
    public String wireName() {
      return "select_slave";
    }

    public Transition<Draining> pausing(long now) {
      return new Transition<>(this, new Draining(attempt, now, began, Step.PAUSE, UNKNOWN, trial));
    }

    public Transition<Draining> reconnecting() {
      return new Transition<>(
          this, new Draining(attempt, since, began, Step.CONNECTION, UNKNOWN, trial));
    }

    /** The master has confirmed the pause, which is the reply to a coordinated failover. */
    public Transition<Draining> paused() {
      Attempt next = reason() instanceof FailoverReason.Coordinated ? attempt.answered() : attempt;
      return new Transition<>(this, new Draining(next, since, began, Step.REPLICA, UNKNOWN, trial));
    }

    public Transition<Draining> trying(Trial begun, long now) {
      return new Transition<>(
          this, new Draining(attempt, now, began, Step.TRIAL, finalOffset, Optional.of(begun)));
    }

    public Transition<Draining> withFinalOffset(long offset) {
      return new Transition<>(this, new Draining(attempt, since, began, step, offset, trial));
    }

    public Transition<Selecting> toSelecting(long now) {
      return new Transition<>(this, new Selecting(attempt, now, began));
    }
  }

  /**
   * Elected, and waiting for fresh INFO replies before a replica is chosen.
   *
   * @param began when the failover began, which is when INFO was requested
   */
  record Selecting(Attempt attempt, long since, long began) implements Abortable {
    @Override
    public String wireName() {
      return "select_slave";
    }

    public Transition<SendingPromotion> toSendingPromotion(DataNode chosen, long now) {
      return new Transition<>(this, new SendingPromotion(attempt, now, chosen));
    }

    public Transition<FencingServers> toFencingServers(Optional<DataNode> target, long now) {
      return new Transition<>(this, new FencingServers(attempt, now, target));
    }

    public Transition<Promising> toPromising(
        long nonce, List<Member> known, Optional<DataNode> wanted, long now) {
      Term term = new Term(epoch().value(), nonce);
      return new Transition<>(
          this, new Promising(attempt, now, term, known, wanted, List.of(), Optional.empty()));
    }
  }

  /**
   * Stopping stock servers from confirming writes, so that their offsets are final.
   *
   * @param target the replica that is to replace a working master
   */
  record FencingServers(Attempt attempt, long since, Optional<DataNode> target)
      implements Abortable {
    @Override
    public String wireName() {
      return "select_slave";
    }

    public Transition<SendingPromotion> toSendingPromotion(DataNode chosen, long now) {
      return new Transition<>(this, new SendingPromotion(attempt, now, chosen));
    }

    public Transition<Committing> toCommitting(DataNode chosen, long moved, long now) {
      Committing.Promotion promotion =
          chosen.isFenced() ? Committing.Promotion.DUE : Committing.Promotion.DONE;
      return new Transition<>(this, new Committing(attempt, now, chosen, moved, promotion));
    }
  }

  /**
   * Collecting the promises of a view change.
   *
   * @param known the members of the views that were read before the first promise was requested
   * @param wanted the target of a switchover, or the master that is to stay
   * @param refused the servers that answered a request with an error
   * @param fetching the server that copies the last writes
   */
  record Promising(
      Attempt attempt,
      long since,
      Term term,
      List<Member> known,
      Optional<DataNode> wanted,
      List<DataNode> refused,
      Optional<DataNode> fetching)
      implements Abortable {
    @Override
    public String wireName() {
      return "select_slave";
    }

    public Transition<Promising> refusedBy(DataNode node) {
      List<DataNode> all = Stream.concat(refused.stream(), Stream.of(node)).distinct().toList();
      return new Transition<>(
          this, new Promising(attempt, since, term, known, wanted, all, fetching));
    }

    public Transition<Promising> fetchingBy(DataNode node) {
      return new Transition<>(
          this, new Promising(attempt, since, term, known, wanted, refused, Optional.of(node)));
    }

    public Transition<AwaitingPromotion> toAwaitingPromotion(
        DataNode chosen, Optional<LinkRequest.Lead> lead, long now) {
      return new Transition<>(
          this, new AwaitingPromotion(attempt, now, chosen, chosen.info().runId(), lead, false));
    }
  }

  /** A replica is chosen; the promotion command waits for a connection to it. */
  record SendingPromotion(Attempt attempt, long since, DataNode chosen) implements Abortable {
    @Override
    public String wireName() {
      return "send_slaveof_noone";
    }

    public Transition<AwaitingPromotion> toAwaitingPromotion(long now) {
      return new Transition<>(
          this,
          new AwaitingPromotion(
              attempt, now, chosen, chosen.info().runId(), Optional.empty(), false));
    }
  }

  /**
   * The command is sent; the replica has yet to report the master role.
   *
   * @param runId of the process that was chosen
   * @param lead present if the server must also start leading a view
   * @param plain whether the command was retried without its transaction
   */
  record AwaitingPromotion(
      Attempt attempt,
      long since,
      DataNode chosen,
      String runId,
      Optional<LinkRequest.Lead> lead,
      boolean plain)
      implements Abortable {
    @Override
    public String wireName() {
      return "wait_promotion";
    }

    /** Another process has neither received the command, nor the data for which it was chosen. */
    public boolean hasRestarted() {
      return !chosen.info().runId().equals(runId);
    }

    public Transition<AwaitingPromotion> retriedPlain() {
      return new Transition<>(
          this, new AwaitingPromotion(attempt, since, chosen, runId, lead, true));
    }

    public Transition<Committing> toCommitting(long moved, long now) {
      return new Transition<>(
          this, new Committing(attempt, now, chosen, moved, Committing.Promotion.DONE));
    }

    public Transition<Reconfiguring> toReconfiguring(long moved, long now) {
      return new Transition<>(this, new Reconfiguring(attempt, now, chosen, moved, false));
    }
  }

  /** Waiting until a majority has saved the configuration. No server is attached before that. */
  record Committing(Attempt attempt, long since, DataNode promoted, long moved, Promotion promotion)
      implements Announced {

    /** The promotion usually precedes this stage, but sometimes follows the commit. */
    public enum Promotion {
      DUE,
      SENT,
      /** It was sent again without its transaction. */
      REPEATED,
      DONE
    }

    @Override
    public String wireName() {
      return promotion == Promotion.DONE ? "reconf_slaves" : "wait_promotion";
    }

    public Transition<Committing> to(Promotion next) {
      return new Transition<>(this, new Committing(attempt, since, promoted, moved, next));
    }

    public Transition<Reconfiguring> toReconfiguring(long now) {
      return new Transition<>(this, new Reconfiguring(attempt, now, promoted, moved, false));
    }

    /** The master is the same as before. */
    public Transition<Idle> finish() {
      return new Transition<>(this, idle());
    }
  }

  /**
   * There is a new master, and the other nodes are being made its replicas.
   *
   * @param formerDemoted whether the former master was sent REPLICAOF, if it was reachable
   */
  record Reconfiguring(
      Attempt attempt, long since, DataNode promoted, long moved, boolean formerDemoted)
      implements Announced {
    @Override
    public String wireName() {
      return "reconf_slaves";
    }

    public Transition<Reconfiguring> withFormerDemoted() {
      return new Transition<>(this, new Reconfiguring(attempt, since, promoted, moved, true));
    }

    /** The client that requested the switchover has its reply. */
    public Transition<Reconfiguring> withSwitchoverAnswered() {
      return new Transition<>(
          this, new Reconfiguring(attempt.answered(), since, promoted, moved, formerDemoted));
    }

    public Transition<Idle> finish() {
      return new Transition<>(this, idle());
    }
  }
}
