package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.settings.GroupChangeCommand;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.quorum.standby.SourceFacts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code standby follow} command. */
@Command(
    name = "follow",
    description = {
      "Makes the group a standby of the source that its proxies name, and waits for the sync.",
      "It first checks what the whole move needs. The group then takes no writes, unless the sync cannot begin. Nothing is changed at the source."
    },
    exitCodeList = {
      ClientCommand.NO_SUCH_MASTER,
      "6:the role may or may not have changed; run the command again",
      "8:the group is a standby, but has not finished its sync"
    },
    footer = {
      "  sentinel standby follow mymaster",
      "  sentinel standby follow mymaster --discard      give up the group's own data"
    })
final class FollowCommand extends ClientCommand {

  @Mixin private MasterName.Required master = new MasterName.Required();

  @Option(
      names = "--discard",
      description = "Replace the group's data with the source's, by a full sync.")
  private boolean discards;

  @Option(
      names = "--force",
      description =
          "Discard although the source has less than half the keys, clients are writing to this group, or it has taken writes since its promotion. Follow with nodes that have replica-read-only no.")
  private boolean isForced;

  @Option(
      names = "--source-profile",
      paramLabel = "FILE",
      description =
          "A profile with an administrator's logins and the TLS files for the source, to run the switchover's checks too.")
  private Optional<Path> sourceProfile = Optional.empty();

  @Option(
      names = "--copy-config",
      description = "Give the group the source's users and settings that it lacks, without asking.")
  private boolean copiesConfig;

  @Option(names = "--yes", description = "Do not ask before discarding data.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Check and print the plan, but change nothing.")
  private boolean dryRun;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = Durations.LongTimeout.class,
      description = "How long to wait for the sync (default: 1h).")
  private long timeoutMillis = Duration.ofHours(1).toMillis();

  @Override
  public Integer call() {
    ModeClient group = new ModeClient(target, master.get(), new Progress(err()));
    Follow.Result result =
        new Follow(
                group,
                new Follow.Options(discards, isForced, yes, dryRun, copiesConfig),
                new MoveSurvey(group, sourceProfile, this::warn),
                this::warn)
            .run(Duration.ofMillis(timeoutMillis));
    offer(result.copies());
    return report(
        group.name() + (dryRun ? " would follow" : " is a standby, and follows"), result.source());
  }

  private void offer(List<ConfigCopy> copies) {
    if (copies.isEmpty()) {
      return;
    }
    String subjects =
        TextValidator.visible(
            copies.stream().map(ConfigCopy::subject).collect(Collectors.joining(", ")));
    if (!dryRun
        && (copiesConfig || (!yes && Consent.isGiven("Copy " + subjects + " from the source?")))) {
      copies.forEach(this::copy);
    } else {
      err().println("note: --copy-config copies these from the source: " + subjects);
      err().flush();
    }
  }

  /** The group is a standby in any case, and the switchover checks again what it lacks. */
  private void copy(ConfigCopy copy) {
    List<String> arguments = new ArrayList<>(List.of("--yes", "--", master.get()));
    arguments.addAll(copy.arguments());
    GroupChangeCommand command = copy.command().get();
    prepare(command, arguments);
    try {
      var _ = command.call();
    } catch (CommandFailedException e) {
      warn(copy.subject() + " was not copied: " + e.text());
    }
  }

  private int report(String subject, SourceFacts source) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("master", master.get());
    fields.put("source", source.address());
    fields.put("keys", source.keys());
    fields.put("dryRun", dryRun);
    printResult(
        "%s %s (%s, %s)."
            .formatted(subject, source.address(), source.server(), Amounts.keys(source.keys())),
        "StandbyFollow",
        fields);
    return 0;
  }
}
