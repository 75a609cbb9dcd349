package io.sentinelha.core.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One supervisor's record of a failover attempt, its own or a peer's, as shown by {@code sentinel
 * explain}. It also records a master restart that lost data without a failover. Times are on the
 * engine's clock.
 *
 * @param epoch with the master's name, it identifies the attempt on every supervisor
 * @param supervisor the id of the recording supervisor
 * @param reason why the attempt failed, or what the outcome is based on; may be empty
 * @param from the former master
 * @param leader empty if unknown
 * @param quorum supervisors that must agree that the master is down
 * @param voters supervisors that may vote, including those that are down
 * @param needed votes that a leader needs
 * @param lastSignOfLife the master's last valid reply; -1 if there was none
 * @param timeline oldest first
 * @param omitted entries dropped because of the size limits
 * @param supervisors the peers' addresses by id
 * @param restart the master's new run ID if this records a restart; otherwise empty
 */
public record Account(
    String primary,
    long epoch,
    String supervisor,
    Standing standing,
    Cause cause,
    Outcome outcome,
    String reason,
    Endpoint from,
    Optional<Endpoint> to,
    Optional<String> leader,
    int quorum,
    int voters,
    int needed,
    long lastSignOfLife,
    List<Moment> timeline,
    int omitted,
    List<Vote> votes,
    List<Verdict> verdicts,
    Map<String, Endpoint> supervisors,
    Optional<Loss> loss,
    String restart) {

  private static final int SHORT_ID = 8;

  public Account {
    timeline = List.copyOf(timeline);
    votes = List.copyOf(votes);
    verdicts = List.copyOf(verdicts);
    supervisors = Collections.unmodifiableMap(new LinkedHashMap<>(supervisors));
  }

  /** The recording supervisor's role in the failover. */
  public enum Standing {
    /** It was elected, or an operator forced the failover on it. */
    LEADER,
    CANDIDATE,
    /** It voted for a peer. */
    VOTER,
    /** It learned of the failover afterwards. */
    OBSERVER
  }

  /** Why the recording supervisor considered a failover necessary. */
  public enum Cause {
    SILENCE("no valid reply to PING"),
    REFUSED("connections refused or reset"),
    ACTS_AS_REPLICA("reports that it is a replica"),
    RESTART_TOO_LONG("restarted and did not become ready in time"),
    CAME_BACK_EMPTY("came back without its data, which the replicas still have"),
    ORDERED("requested by an operator"),
    UNSEEN("not observed by this supervisor"),
    WENT_BACK("restarted and lost data"),
    NO_TERM("a lossless group must confirm its master"),
    ISOLATED("refuses writes, because none of its healthy replicas can replicate from it"),
    SUPERSEDED("the monitor line was changed to a node that has taken over from it");

    private final String text;

    Cause(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  public enum Outcome {
    UNDER_WAY,
    /** There is a new master. */
    SWITCHED,
    /** A later attempt has its own record. */
    ABORTED,
    /** The master restarted, and no failover took place. */
    STAYED,
    /** A view change of a lossless group confirmed the same master. */
    KEPT
  }

  /** The kind of a timeline entry. */
  public enum What {
    DOWN,
    UP_AGAIN,
    PEER_SAYS_DOWN,
    PEER_SAYS_UP,
    AGREED,
    NOT_AGREED,
    CANDIDATE,
    NEW_EPOCH,
    VOTED,
    ELECTED,
    LOST,
    SELECTED,
    PROMOTION_SENT,
    PROMOTION_REFUSED,
    PROMOTED,
    SAVED,
    FORMER_TOLD,
    REPLICA_TOLD,
    REPLICA_FOLLOWS,
    REPLICA_LINKED,
    REPLICA_TIMED_OUT,
    TIME_IS_UP,
    SWITCHED,
    ABORTED,
    FORMER_IS_BACK,
    HELD_BACK,
    /** The master has a new run ID. */
    RESTARTED,
    /** An operator changed a setting while the master was down. */
    SETTING_CHANGED,
    /** A replica reports the master role, though this supervisor did not promote it. */
    CLAIMS_ROLE,
    /** The state could not be saved, so this supervisor's vote was not given. */
    NOT_SAVED
  }

  /**
   * One entry of the timeline.
   *
   * @param subject the address of a data node or the id of a supervisor; may be empty
   * @param details text for operators; may be empty
   */
  public record Moment(long at, What what, String subject, String details) {}

  /**
   * One supervisor's vote in this epoch, as far as the recording supervisor knows it.
   *
   * @param candidate empty unless {@code state} is GIVEN
   * @param askedAt when the vote was requested; -1 if it was not
   * @param answeredAt when the vote was given or received; -1 if it was not
   */
  public record Vote(
      String voter, State state, Optional<String> candidate, long askedAt, long answeredAt) {

    public enum State {
      GIVEN,
      /** It answered, without a vote in this epoch. */
      REFUSED,
      NO_ANSWER,
      /** There was no connection to it. */
      NOT_REACHED
    }
  }

  /** The result of replica selection for one replica, with the reason. */
  public record Verdict(Endpoint replica, Judgement judgement, String reason) {

    public enum Judgement {
      CHOSEN,
      /** Eligible, but another replica is better. */
      PASSED_OVER,
      EXCLUDED
    }
  }

  /**
   * The part of the former master's replication stream that the new master lacks. Offsets count
   * bytes, including replication pings and hellos.
   *
   * @param formerOffset the highest known offset of the former master
   * @param knownFrom the source of that offset
   * @param knownAt when that offset was seen
   * @param keptOffset up to which offset the new master has that stream
   * @param bytes a lower bound of the loss; empty if unknown
   * @param isExact whether the former master wrote nothing after {@code formerOffset}
   * @param missingFrom all writes before this time were kept; -1 if unknown
   * @param missingUntil when the former master stopped accepting writes; -1 if unknown
   */
  public record Loss(
      OptionalLong formerOffset,
      Source knownFrom,
      long knownAt,
      OptionalLong keptOffset,
      OptionalLong bytes,
      boolean isExact,
      long missingFrom,
      long missingUntil) {

    /** How precise the number of lost bytes is. */
    public enum Certainty {
      EXACT,
      AT_LEAST,
      /** Anything from none to all of the writes in the window. */
      UNKNOWN
    }

    public Certainty certainty() {
      if (isExact && bytes.isPresent()) {
        return Certainty.EXACT;
      }
      return bytes.orElse(0) > 0 ? Certainty.AT_LEAST : Certainty.UNKNOWN;
    }

    /** The length of the period in which writes may be lost; empty if unknown. */
    public OptionalLong window() {
      return missingFrom < 0 || missingUntil < missingFrom
          ? OptionalLong.empty()
          : OptionalLong.of(missingUntil - missingFrom);
    }

    public enum Source {
      NOTHING("the former master never reported an offset"),
      LAST_REPORT("the former master's last INFO before the promotion"),
      OTHER_REPLICA("a replica that was ahead of the former master's last INFO"),
      REPORT_AFTERWARDS("the former master's INFO after the promotion");

      private final String text;

      Source(String text) {
        this.text = text;
      }

      public String text() {
        return text;
      }
    }
  }

  /** The phases of a failover whose duration is reported. */
  public enum Phase {
    DETECTION,
    AGREEMENT,
    CANDIDACY,
    ELECTION,
    SELECTION,
    PROMOTION,
    SAVING,
    RECONFIGURATION
  }

  /** Returns a copy with a newer loss estimate and an optional timeline entry. */
  public Account with(Optional<Moment> moment, Loss newLoss) {
    List<Moment> longer = new ArrayList<>(timeline);
    moment.ifPresent(longer::add);
    return new Account(
        primary,
        epoch,
        supervisor,
        standing,
        cause,
        outcome,
        reason,
        from,
        to,
        leader,
        quorum,
        voters,
        needed,
        lastSignOfLife,
        longer,
        omitted,
        votes,
        verdicts,
        supervisors,
        Optional.of(newLoss),
        restart);
  }

  /** An id that is the same on every supervisor. */
  public String id() {
    return restart.isEmpty()
        ? primary + ":" + epoch
        : primary + ":restart-" + restart.substring(0, Math.min(SHORT_ID, restart.length()));
  }

  /** The duration of each completed phase, in milliseconds. */
  public Map<Phase, Long> phases() {
    Map<Phase, Long> phases = new EnumMap<>(Phase.class);
    long down = last(What.DOWN);
    put(phases, Phase.DETECTION, down < 0 ? -1 : lastSignOfLife, down);
    put(phases, Phase.AGREEMENT, down, last(What.AGREED));
    put(phases, Phase.CANDIDACY, last(What.AGREED), first(What.CANDIDATE));
    put(phases, Phase.ELECTION, first(What.CANDIDATE), last(What.ELECTED));
    put(phases, Phase.SELECTION, last(What.ELECTED), last(What.SELECTED));
    put(phases, Phase.PROMOTION, last(What.SELECTED), last(What.PROMOTED));
    put(phases, Phase.SAVING, last(What.PROMOTED), last(What.SAVED));
    put(
        phases,
        Phase.RECONFIGURATION,
        last(What.SAVED),
        last(What.SAVED) < 0 ? -1 : last(What.SWITCHED));
    return Collections.unmodifiableMap(phases);
  }

  /** Milliseconds from the last valid reply, or the command, until the new master was saved. */
  public OptionalLong outage() {
    long start = cause == Cause.ORDERED ? first(What.CANDIDATE) : lastSignOfLife;
    long end = last(What.SAVED) >= 0 ? last(What.SAVED) : last(What.SWITCHED);
    return start < 0 || end < start ? OptionalLong.empty() : OptionalLong.of(end - start);
  }

  private static void put(Map<Phase, Long> phases, Phase phase, long start, long end) {
    if (start >= 0 && end >= start) {
      phases.put(phase, end - start);
    }
  }

  private long first(What what) {
    return timeline.stream().filter(m -> m.what() == what).findFirst().map(Moment::at).orElse(-1L);
  }

  private long last(What what) {
    return timeline.stream()
        .filter(m -> m.what() == what)
        .reduce((first, second) -> second)
        .map(Moment::at)
        .orElse(-1L);
  }
}
