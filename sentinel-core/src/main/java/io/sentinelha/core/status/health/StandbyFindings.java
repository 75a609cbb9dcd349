package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Finding.Impact;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RoughDuration;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.quorum.standby.LinkStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what keeps a standby from following its source, and reports a stopped source. A supervisor
 * cannot see the other site, so a command that changes a role is never offered for pasting.
 */
record StandbyFindings(MasterFacts facts, PrimaryView master, StandbyView standby) {

  private static final long BEHIND_MILLIS = 30_000;

  static List<Finding> of(MasterFacts facts) {
    StandbyFindings check = new StandbyFindings(facts, facts.master(), facts.master().standby());
    if (facts.confirmations().isStopped()) {
      return List.of(check.stopped());
    }
    if (!check.standby.isStandby()) {
      return List.of();
    }
    return Stream.of(
            check.noAddress().or(check::following), check.unfinishedSwitchover(), check.lossless())
        .flatMap(Optional::stream)
        .toList();
  }

  /** For a head that replicates from anything but the link. A promotion would be the wrong cure. */
  static Finding strayHead(MasterFacts facts) {
    NodeView head = facts.master().node();
    String text =
        "the standby's head %s replicates from %s, which is not its standby-link"
            .formatted(
                head.address(), head.follows().map(Endpoint::toString).orElse("another server"));
    Remedy correct =
        Remedy.of("if the link is at that address: ")
            .then(facts.commands().set("standby-link", "HOST:PORT"));
    return facts
        .master()
        .settings()
        .standbyLink()
        .map(link ->
            FindingCode.STANDBY_DETACHED.critical(
                text,
                correct
                    .then(". Otherwise attach the head to the link")
                    .withCommand(
                        facts
                            .commands()
                            .redis(head.address(), "REPLICAOF", link.host(), "" + link.port()))))
        .orElseGet(() -> FindingCode.STANDBY_DETACHED.critical(text, correct));
  }

  private Finding stopped() {
    return FindingCode.SOURCE_STOPPED.warning(
        "this group refuses writes, because a switchover to its standby has stopped it",
        Remedy.of(
                "run 'sentinel status' at the other site. If that is still a standby, run 'sentinel"
                    + " standby switchover' there again, or add --abort. If it is the primary, shut"
                    + " this group down, or replace this group's data with the other site's: ")
            .then(role("follow", "--discard")));
  }

  private Optional<Finding> noAddress() {
    if (master.settings().standbyLink().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.STANDBY_NO_LINK
            .critical(
                "this standby has no standby-link, so its head could not be replaced",
                Remedy.of("name the proxies' standby-port: ")
                    .then(facts.commands().set("standby-link", "HOST:PORT")))
            .causing(Impact.FAILOVER));
  }

  /** Other findings explain a head that is down, is being replaced or follows another server. */
  private Optional<Finding> following() {
    NodeView head = master.node();
    if (head.isDown()
        || head.info().receivedAt() < 0
        || head.reportedRole() != Role.PRIMARY
        || master.isFailingOver()
        || !standby.record().isSettled()) {
      return Optional.empty();
    }
    if (standby.feed().isEmpty()) {
      return Optional.of(writableHead());
    }
    StandbyView.Feed feed = standby.feed().get();
    if (standby.link().isEmpty()) {
      return Optional.of(noProxy(feed));
    }
    LinkStatus link = standby.link().get();
    if (!feed.isUp() && link.state() == LinkStatus.State.DIVERGED) {
      return Optional.empty(); // See Divergence.
    }
    return feed.isUp() ? behind(link) : Optional.of(notStreaming(feed, link));
  }

  private Finding writableHead() {
    return FindingCode.STANDBY_DETACHED.critical(
        "the standby's head " + master.node().address() + " runs as a master, and can take writes",
        "stop writing to it, and copy what you need. Within seconds, or when a pause ends, the"
            + " supervisors attach it to the link, which erases those writes");
  }

  private Finding noProxy(StandbyView.Feed feed) {
    return FindingCode.STANDBY_NO_LINK.warning(
        "no proxy with a link reports to this supervisor, so "
            + (feed.isUp() ? "the standby's lag is unknown" : "the standby receives nothing"),
        "start the proxies, and check that they have standby-port, a source and this supervisor");
  }

  private Finding notStreaming(StandbyView.Feed feed, LinkStatus link) {

    if (feed.isSyncing()
        || master.node().info().isLoading()
        || link.state() == LinkStatus.State.SYNCING) {
      return FindingCode.STANDBY_SYNCING.warning(
          "the standby's head is receiving or loading a snapshot",
          "wait; if it keeps starting over, check its log and the proxy's");
    }
    boolean isUnused = link.state() == LinkStatus.State.IDLE;
    String reason =
        link.state() == LinkStatus.State.STREAMING ? "the head is not connected" : link.reason();
    return FindingCode.STANDBY_LINK_DOWN
        .warning(
            "the standby's link is down: " + reason,
            isUnused
                ? "check in the head's log that it reaches %s, and that its masterauth is valid"
                    .formatted(master.settings().standbyLink().orElseThrow())
                : "repair that; the standby keeps its data, and then catches up. If the source is"
                    + " lost for good, see the manual's second-site.md")
        .from(
            feed.downSeconds() > 0
                ? master.node().info().receivedAt() - 1_000 * feed.downSeconds()
                : -1);
  }

  /** A connection to a source that has lost power stays open until it times out. */
  private Optional<Finding> behind(LinkStatus link) {
    String problem = link.source().problem();
    Optional<Long> lag = standby.lagMillis(facts.now());
    if (lag.map(millis -> millis < BEHIND_MILLIS).orElse(problem.isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.STANDBY_BEHIND.warning(
            lag.map(millis -> "the standby is " + RoughDuration.of(millis) + " behind its source")
                    .orElse("the standby's lag is unknown")
                + (problem.isEmpty() ? "" : ": " + problem),
            "check the source, the network between the sites, and the CPU of the head and the proxy"));
  }

  private Optional<Finding> unfinishedSwitchover() {
    return standby
        .link()
        .filter(link -> link.source().isStopped())
        .map(link ->
            FindingCode.STANDBY_UNFINISHED_SWITCHOVER.critical(
                "no site takes writes: the source is stopped, and this group is still a standby",
                Remedy.of("unless a switchover is running now, finish it: ")
                    .then(role("switchover"))
                    .then(
                        ". Add --source-profile FILE if the source needs a login or TLS. To let the source write again, add --abort")));
  }

  private Optional<Finding> lossless() {
    if (!master.settings().isLossless()) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.STANDBY_LOSSLESS
            .critical(
                "this standby is configured as lossless, which only a primary can be",
                Remedy.of("lower the level until the group is a primary")
                    .withCommand(facts.commands().set("write-safety", "guarded")))
            .causing(Impact.FAILOVER));
  }

  private ShellCommand role(String subcommand, String... options) {
    return facts.commands().sentinel("standby " + subcommand, options);
  }
}
