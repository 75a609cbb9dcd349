package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.quorum.standby.KeyLoss;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.SyncVerdict.Refused;
import java.util.Optional;

/**
 * Reports a link that refuses to sync until an operator decides. A mere doubt does not speak for a
 * promotion, which would give up the source's later writes, unless the source has far fewer keys.
 */
final class Divergence {

  private Divergence() {}

  static Optional<Finding> of(MasterFacts facts) {
    StandbyView standby = facts.master().standby();
    return standby
        .link()
        .filter(link -> link.state() == LinkStatus.State.DIVERGED)
        .filter(any -> standby.isStandby() && standby.record().isSettled() && !standby.isLinked())
        .map(link -> describe(facts, link, Refused.isDoubtIn(standby.report())));
  }

  private static Finding describe(MasterFacts facts, LinkStatus link, boolean isDoubt) {
    long own =
        facts.master().nodes().mapToLong(node -> node.info().keys().orElse(0)).max().orElse(0);
    long theirs = link.source().keys();
    boolean wouldLoseMost = KeyLoss.isLarge(own, theirs);
    String sides =
        "%s. The standby keeps its %s keys, and the source has %s"
            .formatted(link.reason(), own, theirs < 0 ? "an unknown number" : theirs);
    ShellCommand discard =
        wouldLoseMost
            ? facts.commands().sentinel("standby follow", "--discard", "--force")
            : facts.commands().sentinel("standby follow", "--discard");
    if (isDoubt && !wouldLoseMost) {
      return FindingCode.STANDBY_DIVERGED.critical(
          "the link cannot tell whether the source has the standby's data: " + sides,
          Remedy.of(
                  "check the source's data. If it is intact, as after a restart from append-only files, start a full sync: ")
              .then(discard)
              .then(". Otherwise see the manual's second-site.md"));
    }
    return FindingCode.STANDBY_DIVERGED.critical(
        "the link refuses to sync: " + sides,
        Remedy.of(
                "decide which site has the right data. To keep this group's, stop the applications at the source, and run: ")
            .then(facts.commands().sentinel("standby promote"))
            .then(". To erase it and copy the source: ")
            .then(discard));
  }
}
