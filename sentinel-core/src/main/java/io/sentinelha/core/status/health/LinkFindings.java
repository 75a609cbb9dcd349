package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.quorum.standby.LinkHealth;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.SourceFacts;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds a standby that is no true copy, and a link that works now but would fail its next sync. */
record LinkFindings(MasterFacts facts, PrimaryView master) {

  static List<Finding> of(MasterFacts facts) {
    if (!facts.master().standby().isStandby()) {
      return List.of();
    }
    LinkFindings check = new LinkFindings(facts, facts.master());
    return Stream.of(
            check.wrongSource(),
            check.skipped().or(check::incomplete),
            check.writable(),
            check.login(),
            check.fullSync())
        .flatMap(Optional::stream)
        .toList();
  }

  /** A proxy that cannot tell which source is right forwards its clients to its own. */
  private Optional<Finding> wrongSource() {
    List<SourceFacts> sources =
        master.standby().links().stream().map(link -> link.status().source()).toList();
    List<SourceFacts> usable =
        sources.stream().filter(source -> source.problem().isEmpty()).toList();
    Optional<LinkStatus> refusing =
        master.standby().links().stream()
            .map(StandbyView.Link::fields)
            .filter(report -> LinkHealth.of(report).filter(LinkHealth::isWrongSource).isPresent())
            .flatMap(report -> LinkStatus.of(report).stream())
            .findFirst();
    String text;
    if (sources.stream()
        .anyMatch(s -> s.isReplica() && s.runId().equals(master.node().info().runId()))) {
      text = "a proxy's source is this standby itself, so it receives and forwards nothing";
    } else if (refusing.isPresent()) {
      text =
          "a proxy's source %s is not the one that this standby has copied, so that proxy forwards no clients"
              .formatted(refusing.get().source().address());
    } else if (usable.stream().anyMatch(source -> source.isOtherThan(usable.get(0)))) {
      text =
          "the proxies name different sources, so some clients may write to the wrong one: "
              + String.join(", ", usable.stream().map(SourceFacts::address).distinct().toList());
    } else {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.STANDBY_WRONG_SOURCE.critical(
            text,
            "check source-server or source-sentinels in each proxy, and restart the one that is wrong"));
  }

  private Optional<Finding> skipped() {
    if (!master.standby().memory().copy().isIncomplete()) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.STANDBY_INCOMPLETE.critical(
            "a node of this standby has skipped a command of the source, so their data differs",
            master.standby().kind().mayDiscardData()
                ? Remedy.of("wait for the full sync that was ordered")
                : Remedy.of(
                        "find the command in the nodes' logs, and give them the source's release, modules and"
                            + " rename-command lines. Then start a full sync: ")
                    .then(facts.commands().sentinel("standby follow", "--discard"))));
  }

  /** A bundled server reports this itself, for as long as it lasts. */
  private Optional<Finding> incomplete() {
    if (master.node().isDown() || !master.node().info().isIncomplete()) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.STANDBY_INCOMPLETE.critical(
            "the standby's head could not run a command or function library of the source, so it"
                + " lacks data",
            "see its log for the command, and set the standby up with servers that support it."
                + " Only a full sync from the source brings the missing data"));
  }

  private Optional<Finding> writable() {
    return master
        .nodes()
        .filter(node -> !node.isDown() && node.info().upstream().isWritable())
        .findFirst()
        .map(node ->
            FindingCode.STANDBY_WRITABLE.note(
                node.address()
                    + " takes writes that the source never gets, so their data may differ",
                Remedy.of(
                        "make the nodes read-only, and then start a full sync if clients have written there: ")
                    .then(facts.commands().sentinel("set-server", "replica-read-only", "yes"))));
  }

  private Optional<Finding> login() {
    return reported(LinkHealth::loginFailure)
        .map(why ->
            FindingCode.STANDBY_LOGIN.warning(
                "a link's new connections to the source fail: " + why,
                "correct that in each proxy and reload it, or add the link's user again if the source has lost it. Otherwise the standby can stop following at the source's next restart or failover"));
  }

  /** While the link waits for this reason, standby-link-down has it. */
  private Optional<Finding> fullSync() {
    return reported(LinkHealth::fullSyncObstacle)
        .or(() -> reported(LinkHealth::repeatedSyncs))
        .filter(why -> !master.standby().link().map(LinkStatus::reason).equals(Optional.of(why)))
        .map(why ->
            FindingCode.STANDBY_FULL_SYNC.warning(
                why, "remove that cause; the link then syncs whenever it needs to"));
  }

  private Optional<String> reported(Function<LinkHealth, String> problem) {
    return master.standby().links().stream()
        .map(StandbyView.Link::fields)
        .flatMap(report -> LinkHealth.of(report).stream())
        .map(problem)
        .filter(text -> !text.isEmpty())
        .findFirst();
  }
}
