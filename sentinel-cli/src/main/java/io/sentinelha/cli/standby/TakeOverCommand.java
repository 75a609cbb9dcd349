package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.cli.client.InterruptHook;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.SourceFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code standby switchover} command. */
@Command(
    name = "switchover",
    description = {
      "Makes a standby the primary without losing a write, and stops the source's writes.",
      "The proxies hold their clients meanwhile. If the command is interrupted, the source may stay"
          + " stopped: run it again, or with --abort."
    },
    exitCodeList = {
      ClientCommand.NO_SUCH_MASTER,
      "6:interrupted, and the source may be stopped; run the command again, or with --abort",
      "8:the switchover has finished, but with --reverse the source is not a standby yet"
    },
    footer = {
      "  sentinel standby switchover mymaster --source-profile old.profile",
      "  sentinel standby switchover mymaster --source-profile a/profile --reverse",
      "  sentinel standby switchover mymaster --source-profile old.profile --abort"
    })
final class TakeOverCommand extends ClientCommand {

  private static final String UNFINISHED =
      "the source may be stopped, so that no group takes writes. Run the command again, or with --abort";

  private static final long MAX_LAG_MILLIS = 5_000;

  @Mixin private MasterName.Required master = new MasterName.Required();

  @Option(
      names = "--source-profile",
      paramLabel = "FILE",
      description =
          "A profile with an administrator's logins and the TLS files for the source (default: no login, and no TLS).")
  private Optional<Path> sourceProfile = Optional.empty();

  @Option(
      names = "--abort",
      description = "Let the source write again, unless this group was promoted.")
  private boolean aborts;

  @Option(
      names = "--force",
      description =
          "Go on although users, settings or the numbers of expiring keys differ, or a part of the source cannot be stopped.")
  private boolean isForced;

  @Option(
      names = SourceFiles.OPTION,
      description =
          "Do not save the stop in the files of the source's servers. A restart then ends it.")
  private boolean keepsFiles;

  @Option(
      names = "--reverse",
      description =
          "Then make the source a standby of this group, by a full sync. The source must be a group of Sentinel HA with a link to this one.")
  private boolean reverses;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Run the checks, but change nothing.")
  private boolean dryRun;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = Durations.Timeout.class,
      description = "How long the standby may take to receive the last writes (default: 10s).")
  private long timeoutMillis = 10_000;

  @Override
  public Integer call() {
    if (aborts && reverses) {
      throw usageError("give only one of --abort and --reverse");
    }
    ModeClient group = new ModeClient(target, master.get(), new Progress(err()));
    ModeStatus status = group.settled();
    if (status.role() == Kind.PRIMARY && hasStoppedSource(group, status)) {
      if (aborts) {
        throw finished();
      }
      return report(
          "done",
          group.name() + " is a primary already; its master is " + group.awaitMaster() + ".");
    }
    if (!status.role().followsSource()) {
      throw notAStandby(group.name(), status);
    }
    SourceFacts facts = group.link().source();
    try (Source source = Source.open(facts, sourceProfile, group.progress())) {
      source.requireSameAsLink();
      return aborts ? abort(group, source) : switchOver(group, source);
    }
  }

  /** Tells a finished switchover from a command that was given the profiles the wrong way round. */
  private boolean hasStoppedSource(ModeClient group, ModeStatus status) {
    Optional<SourceFacts> facts =
        status.link().map(LinkStatus::source).filter(source -> source.problem().isEmpty());
    if (facts.isEmpty()) {
      return false;
    }
    try (Source source = Source.open(facts.get(), sourceProfile, group.progress())) {
      boolean isStopped = source.isStopped();
      if (isStopped && !aborts && !dryRun) {
        files().saveAfterPromotion(source); // The earlier command may have ended before that.
        if (reverses) {
          new Reversal(source).run(this::warn);
        }
      }
      return isStopped;
    }
  }

  private SourceFiles files() {
    return new SourceFiles(!keepsFiles, this::warn);
  }

  private CommandFailedException finished() {
    return new CommandFailedException(
        "nothing was changed: the switchover has finished, and %s is a primary. To go back, make the source its standby, and switch over to it"
            .formatted(master.get()));
  }

  static CommandFailedException notAStandby(String name, ModeStatus status) {
    return new CommandFailedException(
        "nothing was changed: %s is %s, and not a standby. %s"
            .formatted(
                name,
                status.role().stopsWrites() ? "a stopped source" : "a primary",
                status.writableSource().isPresent()
                    ? "Nor is the other site a standby. The site whose data is to be replaced needs 'sentinel standby follow' first; see 'sentinel status'"
                    : "Run this command with the standby's profile, and give the source's as --source-profile"));
  }

  private int abort(ModeClient group, Source source) {
    if (dryRun) {
      return report(
          "dry-run", "The source " + source.master().address() + " would take writes again.");
    }
    if (!TakeOver.abort(group, source, files())) {
      throw finished();
    }
    warnMissed(source);
    return report(
        "aborted",
        "The source %s takes writes, and %s is its standby."
            .formatted(source.master().address(), group.name()));
  }

  private int switchOver(ModeClient group, Source source) {
    group.await(TakeOverCommand::whyNotCurrent);
    source.requireSupervisors();
    source.requireStoppable();
    if (reverses) {
      new Reversal(source).requirePossible();
    }
    try (Nodes own = Nodes.of(target, group.name())) {
      check(group, own, source);
    }
    String plan =
        "the source %s %s, and %s becomes the primary"
            .formatted(
                source.master().address(),
                reverses ? "becomes a standby" : "stops taking writes",
                group.name());
    if (dryRun) {
      return report("dry-run", "The checks have passed. In a switchover, " + plan + ".");
    }
    Consent.SCRIPTS_PROCEED.require(plan, yes);
    ServerStop.resumeScriptsOf(group, this::warn);
    ModeStatus from = group.await(TakeOverCommand::whyNotCurrent);
    InterruptHook hook = InterruptHook.install(() -> warn("interrupted: " + UNFINISHED));
    try (Nodes own = Nodes.of(target, group.name())) {
      takeOver(group, own, source, from);
    } finally {
      hook.remove();
    }
    files().saveAfterPromotion(source);
    String head = group.awaitMaster();
    if (reverses) {
      new Reversal(source).run(this::warn);
    }
    return report(
        "done",
        "%s is the primary; its master is %s. The source %s %s."
            .formatted(
                group.name(),
                head,
                source.master().address(),
                reverses ? "is its standby" : "refuses writes"));
  }

  private static String whyNotCurrent(ModeStatus status) {
    Optional<LinkStatus> link = status.link();
    if (status.role() != Kind.STANDBY
        || status.isChanging()
        || !status.isLinked()
        || link.isEmpty()) {
      return "the standby does not follow its source now";
    }
    boolean isCurrent = link.get().lagMillis() >= 0 && link.get().lagMillis() <= MAX_LAG_MILLIS;
    return isCurrent ? "" : "the standby has not caught up with its source";
  }

  private void check(ModeClient group, Nodes own, Source source) {
    NodeConnection head = own.master();
    new SkippedCommands(group).requireNone(own);
    if (!head.info()
        .history()
        .map(History::id)
        .equals(source.master().info().history().map(History::id))) {
      throw new CommandFailedException(
          "nothing was changed: the source has just failed over; try again");
    }
    KeyCounts.whileRunning(source.master(), head)
        .ifPresent(counts -> counts.requireEqual(group.name(), isForced));
    TakeOverChecks checks;
    try {
      checks = TakeOverChecks.of(source, head, !keepsFiles);
      AffectedClients.of(group)
          .bySwitchover(ListedClient.of(source.master()).orElse(List.of()))
          .forEach(this::warn);
    } catch (IOException e) {
      throw NodeConnection.failure("nothing was changed: the comparison with the source", e);
    }
    checks.warnings().forEach(this::warn);
    source.lossOfSafety(group).ifPresent(this::warn);
    if (!checks.objections().isEmpty() && !isForced) {
      throw new CommandFailedException(
          "nothing was changed:\n"
              + String.join("\n", checks.objections())
              + "\nCorrect that, or add --force");
    }
    checks.objections().forEach(this::warn);
  }

  private void takeOver(ModeClient group, Nodes own, Source source, ModeStatus from) {
    String why = "the standby has changed meanwhile, or no majority of its supervisors agreed";
    try {
      if (new TakeOver(group, own, source, files())
          .run(from, Duration.ofMillis(timeoutMillis), isForced)) {
        return;
      }
    } catch (CommandFailedException e) {
      why = e.text();
    }
    // The old connections may be what has failed.
    try (Source again = source.reopen(group.progress())) {
      if (!TakeOver.abort(group, again, files())) {
        return; // Only the answer was lost.
      }
      warnMissed(again);
    } catch (CommandFailedException e) {
      throw new CommandFailedException(
          CommandFailedException.IN_DOUBT,
          why + "\nThen the abort failed: " + e.text() + "\nNow " + UNFINISHED);
    }
    throw new CommandFailedException("aborted, and the source takes writes again: " + why);
  }

  private void warnMissed(Source source) {
    for (Endpoint replica : source.unreachedReplicas()) {
      warn(
          "the source's replica %s is down, and may return stopped: check its min-replicas-to-write then"
              .formatted(replica));
    }
  }

  private int report(String outcome, String line) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("master", master.get());
    fields.put("outcome", outcome);
    fields.put("message", line);
    printResult(line, "StandbySwitchover", fields);
    return 0;
  }
}
