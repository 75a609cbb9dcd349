package io.sentinelha.cli.standby;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The {@code standby} command: parent of the subcommands that change a group's role. */
@Command(
    name = "standby",
    mixinStandardHelpOptions = true,
    description = "Makes a group a standby of another, and lets it take over.",
    commandListHeading = "%nCommands:%n",
    footerHeading = "%nExamples:%n",
    footer = {
      "  sentinel standby follow mymaster          copy the source, and keep following it",
      "  sentinel standby switchover mymaster      take over without losing a write",
      "  sentinel standby promote mymaster         take over after the source is lost",
      "  sentinel standby cleanup mymaster         remove the link after moving in"
    },
    subcommands = {
      FollowCommand.class,
      TakeOverCommand.class,
      PromoteCommand.class,
      CleanupCommand.class,
      CommandLine.HelpCommand.class
    })
public final class StandbyCommand {}
