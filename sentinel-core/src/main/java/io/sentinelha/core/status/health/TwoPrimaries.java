package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.quorum.standby.Generations;
import io.sentinelha.quorum.standby.Generations.Newer;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.SourceFacts;
import java.util.Optional;

/** Finds a primary whose link sees that the other site takes writes too. */
final class TwoPrimaries {

  private TwoPrimaries() {}

  static Optional<Finding> of(MasterFacts facts) {
    PrimaryView master = facts.master();
    StandbyView standby = master.standby();
    Optional<SourceFacts> rival =
        standby.link().map(LinkStatus::source).filter(source -> takesWrites(source, master));
    if (rival.isEmpty() || !facts.confirmations().isPrimary() || !standby.record().isSettled()) {
      return Optional.empty();
    }
    Generations generations = standby.generations();
    Newer newer = generations.newer(standby.report());
    long keys = master.node().info().keys().orElse(0);
    // A new group is an empty primary until its first 'follow'.
    boolean isBeingSetUp =
        (generations.own() == 0 && keys == 0)
            || (newer == Newer.THIS_SITE && rival.get().keys() == 0);
    if (newer == Newer.NEITHER || isBeingSetUp) {
      return Optional.empty();
    }
    String text =
        "both sites take writes: this group has %s keys, and the other site's master %s has %s. "
            .formatted(keys, rival.get().address(), rival.get().keys());
    return Optional.of(
        FindingCode.STANDBY_TWO_PRIMARIES.critical(text + order(newer), remedy(facts, newer)));
  }

  /** A survey from before the last change of the role may not show the stop that preceded it. */
  private static boolean takesWrites(SourceFacts source, PrimaryView master) {
    return !source.runId().isEmpty()
        && !source.isReplica()
        && !source.isStopped()
        && source.roleEpoch() >= master.standby().record().chosen().since()
        && master.nodes().noneMatch(own -> own.info().runId().equals(source.runId()));
  }

  private static String order(Newer newer) {
    return switch (newer) {
      case THIS_SITE -> "This group became the primary later";
      case OTHER_SITE -> "The other site became the primary later";
      case NEITHER, UNKNOWN -> "This supervisor cannot tell which became the primary later";
    };
  }

  private static Remedy remedy(MasterFacts facts, Newer newer) {
    return switch (newer) {
      case THIS_SITE ->
          Remedy.of(
              "if this is a drill, keep the applications at the other site, and end it as the manual's second-site.md says. Otherwise move them to this group, and back up the other site. Then shut that down, or make it the standby");
      case OTHER_SITE ->
          Remedy.of(
                  "if the other site runs a drill, end it there. Otherwise move the applications to it, back up this group, and replace this group's data: ")
              .then(facts.commands().sentinel("standby follow", "--discard"));
      case NEITHER, UNKNOWN ->
          Remedy.of(
              "move the applications to the site with the right data. Back up the other one, and make it the standby; see the manual's second-site.md");
    };
  }
}
