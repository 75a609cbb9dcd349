package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.ZoneSettings.Policy;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.SelectionContext;

/** The conditions with which {@link ReplicaSelection} applies zone-policy. */
public final class ZoneRules {

  private ZoneRules() {}

  /** Whether a policy is set and the replica is known to be in the master's zone. */
  static boolean isPreferred(NodeSnapshot r, SelectionContext c) {
    return c.settings().zones().policy() != Policy.NONE
        && !r.zone().isEmpty()
        && r.zone().equals(c.master().zone());
  }

  /**
   * A bundled server can copy the last writes from another one, so its rank need not be the best.
   */
  public static boolean mayCatchUp(NodeSnapshot r, SelectionContext c) {
    return c.byRank()
        && isPreferred(r, c)
        && !ReplicaData.isLagging(r, c)
        && !r.info().isIncomplete()
        && !r.refusedPromotion();
  }

  public static boolean isOutsideRequiredZone(NodeSnapshot r, SelectionContext c) {
    return isRequired(r, c) && !isPreferred(r, c);
  }

  static boolean isRequired(NodeSnapshot r, SelectionContext c) {
    return c.settings().zones().policy() == Policy.REQUIRE && !r.isRequested();
  }

  static String describe(NodeSnapshot r, SelectionContext c) {
    return "it is in " + name(r) + ", the master in " + name(c.master());
  }

  private static String name(NodeSnapshot node) {
    return node.zone().isEmpty() ? "no known zone" : "zone " + node.zone();
  }
}
