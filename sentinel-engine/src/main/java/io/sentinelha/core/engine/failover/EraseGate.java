package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.LeftAlone;

/**
 * Decides whether a node may be made a replica, which erases its data. That needs a reason, however
 * the master was chosen, so that a wrong choice costs time but not the better copy.
 */
public final class EraseGate {

  /** What shows whether a node is one of the group's. */
  public enum Membership {
    MEMBER,
    /** The server belongs to another application. */
    UNRELATED,
    /** An operator has taken it out of the group. */
    SPLIT_OFF,
    /** An operator's {@code monitor} line names it as the master. */
    IN_MONITOR_LINE
  }

  /** What a node's INFO shows of its data, beside the master's. */
  public enum Position {
    NO_KEYS,
    /** The master has all of it. */
    CONTAINED,
    /** It is ahead of the master, or cannot be compared. */
    NOT_CONTAINED
  }

  /**
   * Everything that the verdict depends on.
   *
   * @param isMasterCurrent whether the master was current when it took over, and has lost no data
   */
  public record Facts(
      Membership membership, Position position, CopyState copy, boolean isMasterCurrent) {}

  /** The reason for which a node may be erased, or for which it may not. */
  public sealed interface Verdict {}

  /** Why a node may be erased. */
  public enum Permit implements Verdict {
    NO_KEYS,
    /** The positions show that the master has all its data. */
    CONTAINED,
    /** It has at most the last writes of a replaced master, which is the price of the level. */
    LAST_WRITES,
    /** An operator has named the copy to keep. */
    OPERATOR
  }

  /** The node is left alone. */
  public record Refusal(LeftAlone reason) implements Verdict {}

  private EraseGate() {}

  public static Verdict judge(Facts facts) {
    return switch (facts.membership()) {
      case UNRELATED -> new Refusal(LeftAlone.UNRELATED);
      case SPLIT_OFF -> new Refusal(LeftAlone.SPLIT_OFF);
      case IN_MONITOR_LINE ->
          facts.copy() == CopyState.GIVEN_UP
              ? Permit.OPERATOR
              : new Refusal(LeftAlone.IN_MONITOR_LINE);
      case MEMBER ->
          switch (facts.position()) {
            case NO_KEYS -> Permit.NO_KEYS;
            case CONTAINED -> Permit.CONTAINED;
            case NOT_CONTAINED -> byRecord(facts);
          };
    };
  }

  private static Verdict byRecord(Facts facts) {
    Refusal refusal = new Refusal(LeftAlone.ONLY_COPY);
    return switch (facts.copy()) {
      case CURRENT, COVERED -> facts.isMasterCurrent() ? Permit.LAST_WRITES : refusal;
      case GIVEN_UP -> facts.isMasterCurrent() ? Permit.OPERATOR : refusal;
      case SPARED, UNKNOWN -> refusal;
    };
  }
}
