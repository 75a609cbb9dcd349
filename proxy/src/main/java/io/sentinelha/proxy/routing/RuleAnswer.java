package io.sentinelha.proxy.routing;

import io.sentinelha.quorum.stock.AliasedRule;
import java.util.Optional;

/**
 * What one supervisor says about the replicas that count.
 *
 * @param supervisor its identity, because one can be known under two addresses
 * @param voters the number of supervisors of which it would need a majority
 * @param rule present if it is of the kind {@link Kind#RULE}
 */
public record RuleAnswer(
    String supervisor, boolean votes, int voters, Kind kind, Optional<AliasedRule> rule) {

  public enum Kind {
    RULE(""),
    NO_RULE("the supervisors do not run the group as a lossless group of Redis or Valkey"),
    /** A redis-sentinel, for example. The servers that it lists stand in for its rule. */
    NO_REPLICA_SET("the supervisors keep no replica set"),
    REFUSED("the supervisors refuse its SENTINEL PROXY REPORT"),
    /** It has a rule that this proxy cannot read, or may not ask for. */
    UNREADABLE("");

    /** Why the proxy counts every replica if most answers are of this kind. */
    final String consequence;

    Kind(String consequence) {
      this.consequence = consequence;
    }
  }

  /** From a supervisor that has said nothing on the matter. */
  public static RuleAnswer without(String supervisor, int voters, Kind kind) {
    return new RuleAnswer(supervisor, true, voters, kind, Optional.empty());
  }
}
